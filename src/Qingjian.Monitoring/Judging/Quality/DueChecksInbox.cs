using Qingjian.Judgement;
using Qingjian.Judgement.Instruments;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Registry.Contract;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>Outlets with a check that is nearly due, overdue or failed, in the inbox of all who may enter the next one. The line stays until they do,
/// because the data of an instrument out of control are not judged.</summary>
internal sealed class DueChecksInbox(MonitoringDb db, Rulebook book, ISources sources) : IInboxSource
{
    private const string Kind = "质控到期";

    // A line appears for the last seventh of the interval, which is one day for a weekly check.
    private const int NoticeDivisor = 7;

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !(db.Caller.May(Permission.ManageMonitors) || db.Caller.May(Permission.MarkData)))
            return InboxSlice.Empty;
        var since = db.Now.AddDays(-LayOutOfControl.HistoryDays);
        var entered = db.Set<QualityCheck>().AsNoTracking().Where(check => check.State != QualityState.Refused && check.MadeOn > since);
        var latest = await FilterPossiblyDue(entered)
            .Where(a => !entered.Any(b => b.OutletId == a.OutletId && b.Factor == a.Factor && b.Kind == a.Kind && b.MadeOn > a.MadeOn))
            .ToListAsync(ct);
        var due = latest.Select(ToInboxItem).OfType<InboxItem>().OrderBy(item => item.DueAt).ThenBy(item => item.Path, StringComparer.Ordinal).ToList();
        if (due.Count == 0)
            return InboxSlice.Empty;
        var outlets = await sources.LoadOutlets([.. due.Select(item => item.Id).Distinct()], ct);
        var firms = await sources.LoadEnterprises([.. outlets.Values.Select(outlet => outlet.EnterpriseId).Distinct()], ct);
        var items = due.GroupBy(item => item.Id)
            .Where(same =>
                outlets.GetValueOrDefault(same.Key) is { Closed: false } open && firms.GetValueOrDefault(open.EnterpriseId)?.State == EnterpriseState.Operating
            )
            .Select(same => same.First() with { Matter = string.Join('；', same.Select(item => item.Matter)) })
            .ToList();
        return new([.. items.Take(max)], items.Count);
    }

    // Filters out, in the database, the passed checks for which today's rule sets no interval, or whose line is not to appear yet.
    private IQueryable<QualityCheck> FilterPossiblyDue(IQueryable<QualityCheck> checks)
    {
        foreach (var medium in new[] { Medium.Water, Medium.Air })
        foreach (var kind in Enum.GetValues<InstrumentCheckKind>())
        {
            var water = medium == Medium.Water;
            var dues = book.InstrumentsOn(medium, db.Today)?.Dues.Where(due => due.Kind == kind).ToList() ?? [];
            var until = MadeOnCutoff(dues.Count == 0 ? null : dues.Min(due => due.Days));
            checks = checks.Where(c =>
                c.Result != InstrumentCheckResult.Passed || c.Kind != kind || EF.Functions.Like(c.Factor, "w%") != water || c.MadeOn <= until
            );
            foreach (var due in dues.Where(due => due.Factors.Count > 0))
            {
                var (factors, factorCutoff) = (due.Factors.ToList(), MadeOnCutoff(due.Days));
                checks = checks.Where(c =>
                    c.Result != InstrumentCheckResult.Passed || c.Kind != kind || !factors.Contains(c.Factor) || c.MadeOn <= factorCutoff
                );
            }
        }
        return checks;

        DateTimeOffset MadeOnCutoff(int? interval) =>
            interval is { } days ? db.Now.AddDays(-days) + TimeSpan.FromDays(days) / NoticeDivisor : DateTimeOffset.UnixEpoch;
    }

    private InboxItem? ToInboxItem(QualityCheck check)
    {
        var failed = check.Result != InstrumentCheckResult.Passed;
        if ((failed ? check.MadeOn : check.FindNextDue(book)) is not { } due)
            return null;
        var shownFrom = due - (due - check.MadeOn) / NoticeDivisor;
        if (db.Now < shownFrom)
            return null;
        var state =
            failed ? "不合格"
            : due < db.Now ? "已逾期"
            : "即将到期";
        var unjudged = check.State == QualityState.Standing && (check.Result == InstrumentCheckResult.Out || check.FindNextDue(book) < db.Now);
        var word = ListQualityChecks.DescribeKind(check.Kind, LayOutOfControl.MediumOf(check.Factor));
        var path = $"/quality-checks?q={Uri.EscapeDataString(check.EnterpriseName)}";
        return new(Kind, check.OutletId, $"{check.EnterpriseName} {check.OutletName}", "登记记录", "自动监测", shownFrom, due, state, path)
        {
            Group = WorkGroup.Monitoring,
            EnterpriseId = check.EnterpriseId,
            Matter = $"{check.FactorName}{word}{state}{(unjudged ? "，数据不参与判定" : "")}",
        };
    }
}
