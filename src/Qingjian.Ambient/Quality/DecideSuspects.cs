using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;

namespace Qingjian.Ambient.Quality;

/// <summary>确认有效, 判为无效 and 撤销: reviews (审核数据) exactly the values that are pending in one suspect matter.</summary>
internal static class DecideSuspects
{
    /// <param name="From">Together with <paramref name="To"/>, limits the decision to a range of days.</param>
    /// <param name="Codes">Factors; none means all.</param>
    /// <param name="SeenAt">When the reviewer read the matter. Values that arrived later stay pending.</param>
    internal sealed record Request(
        bool Valid,
        [FormField("理由", MaxLength = 500)] string Reason,
        DateOnly? From = null,
        DateOnly? To = null,
        IReadOnlyList<string>? Codes = null,
        DateTimeOffset? SeenAt = null
    );

    /// <param name="Id">The id of the decision.</param>
    internal sealed record Decided(string Id, int Hours);

    internal sealed record UndoRequest(string DecisionId, [FormField("理由", MaxLength = 500)] string Reason);

    [Signals(Site.Topic)]
    public static async Task<Outcome<Decided>> Handle(string id, [Validated] Request request, SuspectMatters matters, AmbientDb db, CancellationToken ct)
    {
        var seenAt = request.SeenAt ?? db.Now;
        if (await matters.Find(id, ct) is not { Site: var site } matter)
            return Refusal.NotFound;
        if (site.CheckMayManage(db.Caller) is { } fault)
            return fault;
        var codesByHour = (
            from day in matter.Days
            where !(day.Day < request.From) && !(day.Day > request.To)
            from suspect in day.Suspects
            where request.Codes is not { Count: > 0 } codes || codes.Contains(suspect.Code)
            from hour in suspect.Hours
            select (At: BeijingTime.StartOf(day.Day).AddHours(hour), suspect.Code)
        ).ToLookup(each => each.At, each => each.Code);
        var rows =
            codesByHour.Count == 0 ? [] : await LoadHours(db, site.Id, codesByHour.Min(hour => hour.Key), codesByHour.Max(hour => hour.Key).AddHours(1), ct);
        var reviewed = (
            from row in rows
            let codes = codesByHour[row.At]
                .Where(code => row.CurrentValue(code) is { Flaw: null, Confirmed: false } && row.SourceOf(code)?.At <= seenAt)
                .ToList()
            where codes.Count > 0
            select (Row: row, Codes: codes)
        ).ToList();
        if (reviewed.Count == 0)
            return Refusal.Of("suspect-none", "所选日期和因子没有待核实的数值，可能已经有人核实，请刷新页面。");
        var decision = new SuspectDecision
        {
            Id = NewId.Make(),
            SiteId = site.Id,
            Division = site.Division,
            Cause = matter.Cause,
            Valid = request.Valid,
            FirstDay = BeijingTime.DayOf(reviewed.Min(each => each.Row.At)),
            LastDay = BeijingTime.DayOf(reviewed.Max(each => each.Row.At)),
            Hours = reviewed.Count,
            Factors = matters.FormatFactorNames(reviewed.SelectMany(each => each.Codes)),
            Reason = UserInput.Text(request.Reason),
            ByName = db.Caller.Name,
            At = db.Now,
        };
        db.Add(decision);
        foreach (var (row, codes) in reviewed)
            row.Review(codes, decision.Valid, decision.ByName, decision.At, decision.Reason, decision.Id);
        await db.Commit(
            new AuditRecord(decision.Valid ? "site.confirm" : "site.void", "site", site.Id, DescribeDecision(site, decision)) { Reason = decision.Reason },
            ct
        );
        return new Decided(decision.Id, decision.Hours);
    }

    /// <summary>Values that were replaced or reviewed since stay as they are.</summary>
    [Signals(Site.Topic)]
    public static async Task<Refusal?> Undo(string id, [Validated] UndoRequest request, SuspectMatters matters, AmbientDb db, CancellationToken ct)
    {
        if (await matters.Find(id, ct) is not { Site: var site } matter)
            return Refusal.NotFound;
        if (site.CheckMayManage(db.Caller) is { } fault)
            return fault;
        if (matter.Decisions.FirstOrDefault(each => each.Id == request.DecisionId) is not { Undone: null } decision)
            return Refusal.Of("suspect-undone", "未找到该核实记录，或已被撤销，请刷新页面。");
        var (reason, days) = (UserInput.Text(request.Reason), new DaySpan(decision.FirstDay, decision.LastDay));
        db.Attach(decision);
        decision.Undone = $"{db.Caller.Name}于{BeijingTime.InChinese(db.Today)}撤销：{reason}";
        foreach (var row in await LoadHours(db, site.Id, days.Since, days.Until, ct))
        {
            var since = row.Entries.SkipWhile(entry => entry.DecisionId != decision.Id).ToList();
            if (since is [var decided, .. var later])
                row.Review(
                    [.. decided.Values.Keys.Except(later.SelectMany(entry => entry.Values.Keys))],
                    valid: null,
                    db.Caller.Name,
                    db.Now,
                    $"撤销核实：{reason}"
                );
        }
        await db.Commit(new AuditRecord("site.undo-review", "site", site.Id, $"撤销：{DescribeDecision(site, decision)}") { Reason = reason }, ct);
        return null;
    }

    private static Task<List<SiteValues>> LoadHours(AmbientDb db, string siteId, DateTimeOffset from, DateTimeOffset until, CancellationToken ct) =>
        db.Values.Where(row => row.SiteId == siteId && row.Period == SitePeriod.Hour && row.At >= from && row.At < until).ToListAsync(ct);

    private static string DescribeDecision(Site site, SuspectDecision decision) =>
        $"{site.Name}{decision.Cause.InChinese()}的{decision.Hours}个小时{(decision.Valid ? "确认有效" : "判为无效")}";
}
