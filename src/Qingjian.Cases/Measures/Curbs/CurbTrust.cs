using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>The papers on production curbs cite a ministry order that may have been repealed (<c>law/trust</c>), so the legal desk must confirm it once before
/// they are issued.</summary>
internal sealed class CurbTrust(MeasureLaw law, IRuleConfirmations confirmations)
{
    public Rule<CaseWork> Confirmed => new("rule-unconfirmed", "法制人员已经确认限产、停产的规章仍然有效", "", CheckConfirmed);

    private async Task<Refusal?> CheckConfirmed(CaseWork work) =>
        await confirmations.ListUnconfirmed([law.Digest(work.Today)], work.Cancellation) is [var rule, ..]
            ? Refusal.Of(
                "rule-unconfirmed",
                $"本文书引用的《{CurbPapers.Rules}》可能已被废止，尚未经法制人员核实。请法制审核人员在“法规和规则”中核对并确认“{rule.Title}”。"
            ) with
            {
                Path = $"/rules/{rule.Digest}",
            }
            : null;
}
