using Qingjian.Cases.Ordinary.Choosing;
using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>制作事先告知书 (DOC18): the proposed penalty of the reviewed report; offers the hearing at and above the threshold of the area.</summary>
[Issues("DOC18", "DOC18H")]
internal sealed class IssueNotice(CaseOffice office, CaseLaw law, PaperTrust trust) : ActOnCase<Plain>(office)
{
    protected override async Task<bool> Useful(CaseWork work) =>
        work.Case.Notice is null && (work.Case.Report?.Proposed.Fine is null || await work.FineBarred() is null);

    protected override async Task<Refusal?> Not(CaseWork work)
    {
        var file = work.Case;
        return await work.Uncertified()
            ?? CaseGuards.Notice(file)
            ?? (work.Strict ? CaseGuards.Empty(file.Report?.Proposed) : null)
            ?? TypedBases.Unconfirmed(file)
            ?? (
                file.Notice is { ReceivedOn: null }
                    ? Refusal.Of("notice-open", "事先告知书已制作，尚未送达。请送达；需要重作的，请先作废原告知书（生态环境行政处罚办法第四十四条）。")
                    : null
            )
            ?? CaseGuards.Answered(file)
            ?? await trust.Unconfirmed(file, work.Stop);
    }

    protected override async Task<Refusal?> Do(CaseWork work, Plain request)
    {
        var file = work.Case;
        var penalty = OrderedPenalties.WithReferred(law, file, file.Report!.Proposed, work.Today);
        var threshold = law.Threshold(file.Division, work.Today);
        var (hearing, why) = threshold.Heavy(file.Party.CountsAs(), penalty) is { } heavy
            ? (true, $"应当告知听证权利（{heavy}）")
            : (false, $"未达到听证门槛（{threshold.Said(file.Party.CountsAs())}）");
        var evidence = await work.Evidence();
        var paper = await work.Issue(hearing ? "DOC18H" : "DOC18", _ =>
            [.. PriorNotice.Blocks(file, evidence, penalty, hearing, work.Limits, work.Today), .. file.Daily?.Annex() ?? []]
        );
        file.Notice = new Notice(paper.Id, penalty, hearing, why, work.Now);
        file.AwaitedRules = null;
        // A hearing asked for under an earlier notice need not be asked for again.
        file.Defence = hearing ? file.Defence?.Open(file.Hearing) : null;
        work.Say($"制作{paper.Title} {paper.Number}，拟{CaseText.PenaltyLine(penalty)}", why);
        return null;
    }
}
