using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Insight.Yearly;

/// <summary>Reminds those who publish that last year's report is not begun, from New Year to a month after it is due. An installation that did not run
/// last year has nothing to count.</summary>
internal sealed class YearlyInbox(InsightDb db, YearlyLaw law) : IInboxSource
{
    public IReadOnlyList<string> Kinds { get; } = [YearlyReport.KindName];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        var (year, division) = (db.Today.Year - 1, db.Caller.DivisionCode);
        var (since, due) = (BeijingTime.StartOf(new DateOnly(year + 1, 1, 1)), law.DueOn(year));
        if (
            box != InboxBox.Todo
            || !db.Caller.May(Permission.Publish)
            || db.Today > due.AddMonths(1)
            || await db.Set<YearlyReport>().AnyAsync(one => one.Division == division && one.Year == year, ct)
            || !((await db.FindFirstDay(ct))?.Year <= year)
        )
            return InboxSlice.Empty;
        var item = new InboxItem(
            YearlyReport.KindName,
            $"{YearlyReport.Type}-{year}",
            $"{year}年度行政执法统计年报",
            "编制年报",
            Caller.System.Name,
            since,
            BeijingTime.EndOf(due),
            "未编制",
            "/yearly-reports"
        );
        return new(max > 0 ? [item] : [], 1);
    }
}
