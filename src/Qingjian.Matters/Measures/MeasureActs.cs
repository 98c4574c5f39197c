using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Measures;

internal static class MeasureStateMachine
{
    public static readonly StateMachine<LinkedMeasure, MeasureState> Table = new StateMachine<LinkedMeasure, MeasureState>("linked-measure", "联动措施")
        .UserAction<EnforceMeasure, EnforceMeasure.Request>(
            "enforce",
            "登记执行",
            Permission.ExecuteDecisions,
            From(MeasureState.Asked).To(MeasureState.InForce)
        )
        .UserAction<ReasonRequest>("decline", "对方未同意", Permission.ExecuteDecisions, From(MeasureState.Asked).To(MeasureState.Declined))
        .UserAction<ReasonRequest>("lift", "解除", Permission.ExecuteDecisions, From(MeasureState.InForce).To(MeasureState.Lifted));
}

/// <summary>提请联动: the request names the decision that it is based on, and attaches that decision's paper as proof.</summary>
internal static class AskForMeasure
{
    internal sealed record Request(
        [FormField<LinkedMeasure>] string EnterpriseId,
        [FormField<LinkedMeasure>] MeasureKind Kind,
        [FormField<LinkedMeasure>(Example = "例如：国网商州供电公司")] string By,
        [FormField<LinkedMeasure>(Example = "例如：停产整治决定书文号和条款")] string Basis,
        [FormField("提请文书")] IReadOnlyList<string> FileIds
    );

    internal sealed record Asked(string Id);

    public static void Map(RouteGroupBuilder measures) => measures.MapPost("/", Handle).Requires(Permission.ExecuteDecisions).WithSummary("提请联动措施");

    private static async Task<Outcome<Asked>> Handle(
        [Validated] Request request,
        MattersDb db,
        ISources sources,
        Workflow<LinkedMeasure> workflow,
        FileStore files,
        CancellationToken ct
    )
    {
        if (await files.CheckFileIds(request.FileIds, ct) is { } lacking)
            return lacking;
        if (await sources.FindEnterprise(request.EnterpriseId, ct) is not { } firm)
            return Refusal.OfField("measure-firm", "enterpriseId", "未找到该企业，或不在您的管辖范围内。");
        var measure = new LinkedMeasure
        {
            Id = NewId.Make(),
            Division = firm.Division,
            EnterpriseId = firm.Id,
            EnterpriseName = firm.Name,
            Kind = request.Kind,
            By = request.By.Trim(),
            Basis = request.Basis.Trim(),
            AskedBy = db.Caller.Name,
            AskedAt = db.Now,
            FileIds = request.FileIds,
        };
        await workflow.Commit(measure, workflow.BeginCreate(measure, "ask", $"提请{measure.By}{measure.Kind.InChinese()}", ct));
        return new Asked(measure.Id);
    }
}

/// <summary>登记执行 with the answer of whoever carried it out.</summary>
internal sealed class EnforceMeasure(FileStore files) : EntityAction<LinkedMeasure, EnforceMeasure.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<LinkedMeasure>] DateOnly From,
        [FormField<LinkedMeasure>(Optional = true, Hint = "未确定日期的留空，届时手动解除")] DateOnly? Until = null,
        [FormField("回函", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(LinkedMeasure entity, Request request, UnitOfWork work)
    {
        if (await files.CheckFileIds(request.FileIds, work.Cancellation) is { } lacking)
            return lacking;
        if (request.From > work.Today || request.Until < request.From)
            return Refusal.OfField(
                "measure-days",
                request.From > work.Today ? "from" : "until",
                request.From > work.Today ? "开始日期不能晚于今天。" : "结束日期不能早于开始日期。"
            );
        (entity.From, entity.Until, entity.FileIds) = (request.From, request.Until, [.. entity.FileIds, .. request.FileIds ?? []]);
        work.AddHistory($"{entity.By}自{request.From:yyyy-MM-dd}起{entity.Kind.InChinese()}");
        return null;
    }
}
