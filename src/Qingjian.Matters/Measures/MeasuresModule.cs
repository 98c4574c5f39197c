namespace Qingjian.Matters.Measures;

/// <summary>联动措施 of other authorities: power, water or credit cut off, with their papers.</summary>
internal static class MeasuresModule
{
    internal sealed record Row(
        string Id,
        string Division,
        string EnterpriseId,
        string EnterpriseName,
        MeasureKind Kind,
        string By,
        string Basis,
        string AskedBy,
        DateTimeOffset AskedAt,
        DateOnly? From,
        DateOnly? Until,
        IReadOnlyList<string> FileIds,
        MeasureState State
    );

    private static readonly ListDefinition<LinkedMeasure, Row> Definition = new("联动措施", Permission.ReadCases, m => m.AskedAt)
    {
        ["enterpriseName"] = new("企业", 34),
        ["kind"] = new("措施", 14),
        ["state"] = new("状态"),
        ["by"] = new("执行单位", 26),
        ["basis"] = new("依据", 40) { Hidden = true },
        ["from"] = new("开始") { EmptyText = "未执行" },
        ["until"] = new("结束") { EmptyText = "无时限", IsRunning = row => row.State is MeasureState.InForce },
    };

    public static IServiceCollection AddMeasures(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddWorkflow<MattersDb, LinkedMeasure>(MeasureStateMachine.Table)
            .Corrects<LinkedMeasure>(it =>
                it.RequiresAny(Permission.ExecuteDecisions)
                    .EnterpriseField(x => x.EnterpriseId, x => x.EnterpriseName)
                    .OnlyWhile(x => x.State == MeasureState.Asked)
                    .Field(x => x.Kind)
                    .Field(x => x.By)
                    .Field(x => x.Basis)
                    .FieldOnceSet(x => x.From)
                    .FieldOnceSet(x => x.Until)
                    .MustMeet([new("correction-value", "结束不早于开始", "", x => x.Until < x.From ? "执行截止日期不能早于开始日期。" : null)])
                    .NeedsApprovalWhen(x => x.State != MeasureState.Asked, "对方已经答复")
                    .Withdraws()
                    .NotWithdrawnWhen(x => x.State == MeasureState.InForce, "正在执行的措施请先解除。")
            )
            .AddAttachments<MattersDb, LinkedMeasure>(nameof(LinkedMeasure.FileIds), Permission.ReadCases);

    public static void MapMeasures(this IEndpointRouteBuilder app)
    {
        var measures = app.MapGroup("/api/linked-measures").WithTags("measures");
        AskForMeasure.Map(measures);
        measures.MapWorkflow(MeasureStateMachine.Table, Definition);
    }

    private static void Map(ModelBuilder model) => model.Entity<LinkedMeasure>().Property(measure => measure.FileIds).AsJson();
}
