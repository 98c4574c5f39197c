using Qingjian.Matters.Deadlines;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Recalculates the filing deadline of every clue that no case has taken over.</summary>
internal sealed class RecountFiling(MattersDb db) : IRunningDeadlines
{
    public async Task<IReadOnlyList<MovedDeadline>> Recount(Rulebook book, string because, CancellationToken ct)
    {
        var filing = new FilingClock(book);
        var moved = new List<MovedDeadline>();
        foreach (
            var clue in await db.Clues.IgnoreQueryFilters().Where(c => c.FilingDone == null && c.CaseId == null).OrderBy(c => c.RegisteredAt).ToListAsync(ct)
        )
        {
            var answer = filing.ComputeDeadline(clue.FilingFrom, clue.FilingExtendedOn);
            var (warn, due) = FilingClock.ToWarnAndDue(answer);
            if (due == clue.FilingDue && warn == clue.FilingWarn)
                continue;
            var (was, now) = (DescribeDue(clue.FilingDue, clue.FilingWarn), DescribeDue(due, warn));
            (clue.FilingWarn, clue.FilingDue) = (warn, due);
            db.Note(new AuditRecord("clue.recount", "clue", clue.Id, $"{because}，立案期限由{was}重算为{now}"));
            moved.Add(new("clue", clue.Id, clue.Number, "立案", was, now));
        }
        return moved;

        static string DescribeDue(DateOnly? due, DateOnly? notBefore) =>
            due is { } day ? BeijingTime.InChinese(day)
            : notBefore is { } earliest ? $"不早于{BeijingTime.InChinese(earliest)}（暂定）"
            : "不能确定";
    }
}
