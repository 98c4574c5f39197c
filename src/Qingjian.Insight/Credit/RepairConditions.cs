using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;
using static System.FormattableString;

namespace Qingjian.Insight.Credit;

/// <summary>One condition of credit repair, checked against the case file.</summary>
/// <param name="Name">What the condition requires.</param>
/// <param name="Met">Whether the condition is met today.</param>
/// <param name="Found">What the file says.</param>
internal sealed record RepairCondition(string Name, bool Met, string Found);

/// <summary>Decides whether a decision may be taken down early. Nobody ticks a condition by hand: each is read from the case file, when the party applies and
/// again when the bureau grants the repair.</summary>
internal sealed class RepairConditions(InsightDb db, ICasePublicity cases, ShowingTerms terms, IEnumerable<IComplianceHistory> conduct)
{
    public async Task<IReadOnlyList<RepairCondition>> EvaluateConditions(Publication publication, CancellationToken ct)
    {
        var (performance, penalisedOn) = (await cases.FindPerformance(publication.CaseId, ct), publication.PenalisedOn());
        var laterPenaltyOn = publication.PartyId is { } party ? await FindLaterPenaltyDay(party, penalisedOn, ct) : null;
        return
        [
            publication.RepairFrom is { } from
                ? new("最短公示期届满", db.Today >= from, $"{BeijingTime.InChinese(from)}起可以申请")
                : new("最短公示期届满", Met: false, "公示期尚未确定，请稍后查看"),
            new("履行处罚决定", performance is { Served: true, Owed.Yuan: <= 0, Open.Count: 0 }, DescribePerformance(performance)),
            new(
                "改正违法行为",
                performance is { Corrected: not false },
                performance?.Corrected switch
                {
                    true => "复查确认已改正",
                    false => "责令改正的事项尚未经复查确认改正",
                    null => "本案没有责令改正的事项",
                }
            ),
            new("没有再受处罚", laterPenaltyOn is null, laterPenaltyOn is { } day ? $"{BeijingTime.InChinese(day)}再次受到处罚" : "本系统中没有此后的处罚记录"),
        ];
    }

    /// <summary>Why credit cannot be repaired now; null when it can.</summary>
    public async Task<Refusal?> CheckConditions(Publication publication, CancellationToken ct)
    {
        if (publication is not { State: PublicationState.Published, NoPenalty: false })
            return Refusal.Of("repair-not-shown", "只有正在公示的处罚决定需要信用修复。");
        var unmet = (await EvaluateConditions(publication, ct)).Where(each => !each.Met).Select(each => $"{each.Name}（{each.Found}）").ToList();
        return unmet.Count == 0
            ? null
            : Refusal.Of("repair-unmet", $"尚不符合信用修复的条件：{string.Join('；', unmet)}。依据：{terms.On(publication.PenalisedOn()).Document}。");
    }

    // A new penalty counts wherever it was decided. An imported penalty has no publication, so the record of conduct is searched too.
    private async Task<DateOnly?> FindLaterPenaltyDay(string party, DateOnly after, CancellationToken ct)
    {
        var publications = db.Publications.IgnoreQueryFilters().Where(p => p.PartyId == party && !p.NoPenalty);
        var days = await publications.Where(p => p.FellOn == null).Select(p => (DateOnly?)(p.FirstDecidedOn ?? p.DecidedOn)).ToListAsync(ct);
        var revokedNumbers = await publications.Where(p => p.FellOn != null).Select(p => p.Number).ToListAsync(ct);
        foreach (var source in conduct)
        {
            var deeds = await source.ListComplianceRecords("penalty", [party], after, db.Today, ct);
            days.AddRange(deeds.Where(deed => !revokedNumbers.Contains(deed.What)).Select(deed => (DateOnly?)deed.On));
        }
        return days.Where(on => on > after).Min();
    }

    private static string DescribePerformance(Performance? performance) =>
        performance switch
        {
            null => "未找到案卷",
            { Served: false } => "决定书尚未送达",
            { Owed.Yuan: > 0 } => Invariant($"还有{performance.Owed.Yuan:0.##}元待缴，缴清后方为履行完毕"),
            { Open: [var first, ..] } => $"还须{first}",
            _ => "没有欠缴的款项",
        };
}
