using Qingjian.Monitoring.Ingestion.Readings;

namespace Qingjian.Monitoring.Judging.Unjudged;

/// <summary>登记因子, 不需判定 and 恢复, each for many rows of 未判定的数据 at once.</summary>
internal static class MendUnjudged
{
    private const int MaxRows = 500;

    /// <param name="Ids">Rows of the list.</param>
    internal sealed record Chosen(IReadOnlyList<string> Ids);

    /// <param name="Ids">Rows of the list.</param>
    /// <param name="Reason">Why their values need no judging.</param>
    internal sealed record Waiver(
        IReadOnlyList<string> Ids,
        [FormField("理由", MaxLength = 500, Example = "例如：排污许可证对该因子未规定限值")] string Reason
    );

    /// <param name="Outlets">Rows that changed.</param>
    internal sealed record Mended(int Outlets);

    public static void Map(RouteGroupBuilder unjudged)
    {
        unjudged.MapPost("/factors", Register).Requires(Permission.EditSources).WithSummary("按报文登记排放口的因子");
        unjudged.MapPost("/waive", Waive).Requires(Permission.EditSources).WithSummary("确认数据不需判定");
        unjudged.MapPost("/resume", Resume).Requires(Permission.EditSources).WithSummary("恢复提醒没有判定的数据");
    }

    [Signals("verdicts")]
    private static async Task<Outcome<Mended>> Register(Chosen request, FindUnjudged find, TakeFactors take, CancellationToken ct)
    {
        if (!(await LoadSubjects(request.Ids, find, ct)).Try(out var subjects, out var why))
            return why;
        if (await take.Register(subjects, confirmed: true, ct) is not (> 0 and var outlets))
            return Refusal.Of("unjudged-no-factor", "所选排放口没有已有限值、等待登记的因子；请先指定执行标准或登记限值。");
        return new Mended(outlets);
    }

    [Signals("verdicts")]
    private static Task<Outcome<Mended>> Waive([Validated] Waiver request, FindUnjudged find, MonitoringDb db, CancellationToken ct) =>
        SetWaiver(request.Ids, request.Reason.Trim(), find, db, ct);

    [Signals("verdicts")]
    private static Task<Outcome<Mended>> Resume(Chosen request, FindUnjudged find, MonitoringDb db, CancellationToken ct) =>
        SetWaiver(request.Ids, reason: null, find, db, ct);

    // With a reason the factors that wait are waived; without one those that were waived wait again.
    private static async Task<Outcome<Mended>> SetWaiver(IReadOnlyList<string> ids, string? reason, FindUnjudged find, MonitoringDb db, CancellationToken ct)
    {
        if (!(await LoadSubjects(ids, find, ct)).Try(out var subjects, out var why))
            return why;
        var rows = await db.Set<UnjudgedFactor>().Where(row => ids.Contains(row.SubjectId)).ToDictionaryAsync(row => (row.SubjectId, row.Code), ct);
        List<AuditRecord> audits = [];
        foreach (var one in subjects)
        {
            var changedFactors = one
                .Factors.Where(each => (each.Row.WaivedBy is null) == (reason is not null) && rows.ContainsKey((one.Id, each.Row.Code)))
                .ToList();
            foreach (var (shown, cause) in changedFactors)
            {
                var row = rows[(one.Id, shown.Code)];
                (row.WaivedBy, row.WaivedWhy) = (reason is null ? null : db.Caller.Name, reason);
                row.PastOnly = reason is not null && (cause == UnjudgedReason.StartsLater || row.LastDay < db.Today.AddDays(-1));
            }
            if (changedFactors.Count == 0)
                continue;
            var description = $"{one.Name}的{string.Join('、', changedFactors.Select(each => ReadSource.NameOf(each.Row.Code)))}";
            var type = one.Reason == UnjudgedReason.NoOutlet ? "monitor" : "outlet";
            audits.Add(
                reason is null
                    ? new AuditRecord("outlet.resume", type, one.Id, $"恢复提醒：{description}没有判定")
                    : new AuditRecord("outlet.waive", type, one.Id, $"确认{description}不需判定") { Reason = reason }
            );
        }
        if (audits.Count == 0)
            return Refusal.Of("unjudged-done", "所选的行已作此处理，请刷新页面。");
        await db.CommitAll(audits, ct);
        return new Mended(audits.Count);
    }

    private static async Task<Outcome<List<UnjudgedSubject>>> LoadSubjects(IReadOnlyList<string> ids, FindUnjudged find, CancellationToken ct) =>
        ids.Count is 0 or > MaxRows ? Refusal.OfField("unjudged-count", "ids", $"请选择1至{MaxRows}行。")
        : await find.ListSubjects(ids, ct) is [_, ..] found ? found
        : Refusal.Of("unjudged-gone", "所选的行已经不在未判定的数据中，请刷新页面。");
}
