using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>登记流量基准: in what state a gas outlet's flow is given, from a day on. Amounts from that day are counted anew; earlier results are kept.</summary>
internal static class SetFlowBasis
{
    /// <param name="OutletId">Gas outlet.</param>
    internal sealed record Request(
        string OutletId,
        [FormField("数采仪上报的流量", Hint = "见验收报告或数采仪的设置。")] FlowState State,
        [FormField("起始日期", Optional = true, Hint = "一直如此时无需填写。")] DateOnly? FromOn = null,
        [FormField("当地平均大气压（Pa）", Optional = true, Min = 50_000, Max = 110_000, Code = "basis-pressure", Hint = "数采仪未上报时使用，例如 101325。")]
            decimal? AtmosphericPa = null,
        [FormField("依据", Optional = true, Code = "basis-note", Example = "验收报告、数采仪设置")] string? Note = null
    );

    internal sealed record Line(
        string Id,
        DateOnly FromOn,
        FlowState State,
        string Word,
        decimal? AtmosphericPa,
        string Note,
        string SetBy,
        DateTimeOffset SetAt,
        DateTimeOffset? SupersededAt
    );

    public static void Map(RouteGroupBuilder amounts)
    {
        amounts.MapGet("/flow-basis", List).Requires(Permission.ReadReadings).WithSummary("废气排放口的流量基准");
        amounts.MapPost("/flow-basis", Handle).Requires(Permission.EditSources).WithSummary("登记流量基准");
    }

    private static async Task<Ok<IReadOnlyList<Line>>> List(string outletId, MonitoringDb db, CancellationToken ct) =>
        TypedResults.Ok<IReadOnlyList<Line>>([
            .. (
                await db.Set<FlowBasis>()
                    .AsNoTracking()
                    .Where(each => each.OutletId == outletId)
                    .OrderByDescending(each => each.FromOn)
                    .ThenByDescending(each => each.SetAt)
                    .ToListAsync(ct)
            ).Select(each => new Line(
                each.Id,
                each.FromOn,
                each.State,
                FlowBasis.DescribeState(each.State),
                each.AtmosphericPa,
                each.Note,
                each.SetBy,
                each.SetAt,
                each.SupersededAt
            )),
        ]);

    [Signals("amounts", "inbox")]
    private static async Task<Refusal?> Handle(Request request, MonitoringDb db, ISources sources, CancellationToken ct)
    {
        if (await sources.FindOutlet(request.OutletId, ct) is not { } outlet)
            return Refusal.NotFound;
        if (Validate(request, outlet, db.Today) is { } fault)
            return fault;
        await Record(request, outlet, db, ct);
        return null;
    }

    /// <summary>Stores a request that has no fault.</summary>
    internal static async Task Record(Request request, SourceOutlet outlet, MonitoringDb db, CancellationToken ct)
    {
        var from = request.FromOn ?? FlowBasis.Earliest;
        if (
            await db.Set<FlowBasis>().FirstOrDefaultAsync(each => each.OutletId == outlet.Id && each.FromOn == from && each.SupersededAt == null, ct) is
            { } before
        )
            before.SupersededAt = db.Now;
        var basis = new FlowBasis
        {
            Id = NewId.Make(),
            OutletId = outlet.Id,
            EnterpriseId = outlet.EnterpriseId,
            Division = outlet.Division,
            FromOn = from,
            State = request.State,
            AtmosphericPa = request.AtmosphericPa,
            Note = request.Note?.Trim() ?? "",
            SetBy = db.Caller.Name,
            SetAt = db.Now,
        };
        db.Add(basis);
        var since = request.FromOn is null ? "" : $"自{from:yyyy-MM-dd}起";
        db.States.Add(new() { Key = $"{JudgementState.FlowRecount} {outlet.Id} {basis.Id}" });
        await db.Commit(
            new AuditRecord(
                "flow-basis.set",
                "outlet",
                outlet.Id,
                $"登记流量基准：{outlet.EnterpriseName} {outlet.Code} {since}为{FlowBasis.DescribeState(request.State)}"
            ).AddEvidence(
                "config",
                new
                {
                    basis.Id,
                    basis.OutletId,
                    basis.FromOn,
                    basis.State,
                    basis.AtmosphericPa,
                    basis.Note,
                }
            ),
            ct
        );
    }

    /// <summary>Validates the request without side effects. Returns null when it is valid.</summary>
    internal static Refusal? Validate(Request request, SourceOutlet outlet, DateOnly today)
    {
        if (outlet.Medium != Medium.Air)
            return Refusal.OfField("basis-medium", "outletId", "只有废气排放口的流量有状态之分。");
        if (!Enum.IsDefined(request.State))
            return Refusal.OfField("basis-state", "state", "请选择标准状态干基、标准状态湿基或工况湿基。");
        if (request.FromOn < FlowBasis.Earliest || request.FromOn > today.AddDays(366))
            return Refusal.OfField("basis-day", "fromOn", "起始日期应在2017年以后、一年之内。");
        return FormFields.Validate(request);
    }
}
