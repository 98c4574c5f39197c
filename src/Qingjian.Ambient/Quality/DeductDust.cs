using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;

namespace Qingjian.Ambient.Quality;

/// <summary>登记沙尘天气, as determined by the national or provincial monitoring centre.</summary>
internal static class DeductDust
{
    // A longer period is most likely a mistyped month or year.
    private const int MaxDays = 15;

    /// <param name="Division">The area that it affected; the caller's own unless given.</param>
    internal sealed record Request(
        [FormField("开始日期", NotFuture = true)] DateOnly FirstDay,
        [FormField("结束日期", NotFuture = true)] DateOnly LastDay,
        [FormField("认定依据", Hint = "总站或省级监测机构的认定文件，随通报公开。")] string Basis,
        [FormField("影响范围", Optional = true, Hint = "不选表示整个辖区。")] string? Division = null
    );

    internal sealed record Entered(string Id);

    public static async Task<Outcome<Entered>> Handle(
        [Validated] Request request,
        AmbientDb db,
        Workflow<DustPeriod> workflow,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        if (!DaySpan.Of(request.FirstDay, request.LastDay, 1, MaxDays).Try(out var days, out var why))
            return Refusal.OfField("dust-days", "lastDay", why.Message);
        var code = string.IsNullOrEmpty(request.Division) ? db.Caller.DivisionCode : request.Division;
        if (code.Length != 6 || divisions.Find(code) is not { } area || !code.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("dust-area", "division", "请选择本辖区或其中的市、区县。");
        var stations = await db.Sites.AsNoTracking().Where(site => site.Kind == SiteKind.Air).ToListAsync(ct);
        if (
            stations
                .Where(site => site.ToPurposeHistory().IsEvaluated(days.From, days.To))
                .Select(site => site.CheckMayManage(db.Caller))
                .FirstOrDefault(bar => bar is not null) is
            { } refusal
        )
            return refusal;
        var activePeriods = await db.Set<DustPeriod>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(each => each.State == DustPeriodState.Deducted)
            .ToListAsync(ct);
        if (
            activePeriods.Find(each =>
                each.FirstDay <= days.To && each.LastDay >= days.From && code.StartsWith(DivisionScope.Prefix(each.Division), StringComparison.Ordinal)
            ) is
            { } overlapping
        )
            return Refusal.OfField("dust-known", "firstDay", $"{overlapping.Describe()}已经扣除，请只登记其余的日期，或先撤销原记录。");
        var period = new DustPeriod
        {
            Id = NewId.Make(),
            Division = code,
            Area = area.Name,
            FirstDay = days.From,
            LastDay = days.To,
            Basis = UserInput.Line(request.Basis),
            EnteredAt = db.Now,
        };
        await workflow.Commit(period, workflow.BeginCreate(period, "deduct", "登记并扣除", ct));
        return new Entered(period.Id);
    }
}
