using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Hints;

/// <summary>认定不涉嫌犯罪: an officer says why the hints that show point to no crime.</summary>
internal sealed class DismissCrimeHints(CaseOffice office, HintsOfCase hints) : ActOnCase<Reasoned>(office)
{
    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.Handler with
            {
                OfCaller = true,
            },
            new("no-crime-hint", "有待认定的涉嫌犯罪提示", "", async it => (await hints.Of(it.Case, it.Stop)).Open.Count == 0, "没有待认定的涉嫌犯罪提示。")
            {
                Hides = true,
            },
        ];

    protected override async Task<Refusal?> Do(CaseWork work, Reasoned request)
    {
        var reached = (await hints.Of(work.Case, work.Stop)).Hints.Where(hint => hint.Reached).ToList();
        (await hints.Check(work.Case, work.Stop)).Dismissal = new([.. reached.Select(hint => hint.Code)], request.Reason.Trim(), work.Caller.Name, work.Today);
        work.Say($"认定不涉嫌犯罪（提示：{string.Join("；", reached.Select(hint => hint.Working))}）");
        return null;
    }
}
