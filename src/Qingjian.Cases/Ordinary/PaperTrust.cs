using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary;

/// <summary>Blocks a paper that relies on rules written from memory, until the legal office has confirmed them once. Also blocks a paper that names no violated
/// duty.</summary>
internal sealed class PaperTrust(Rulebook book, CaseLaw law, IRuleConfirmations confirmations, IOrders orders)
{
    /// <summary>The rules to check before a notice or decision.</summary>
    public Rule<Case>[] Rules(CancellationToken ct = default) =>
        [
            new(
                "no-duty",
                "违反的条款已经写明",
                "行政处罚法第五十九条",
                it => it.Violations().Any(one => law.RefreshBasis(one) is { Chosen.ViolatedLaw.Length: 0 }),
                "所选依据未写明违反的条款，不能制作文书。请退回调查，重新选定法律依据并填写违反的条款。"
            ),
            new("rule-unconfirmed", "待核对原文或默认设定的规则已经法制人员确认", "", async it =>
                await ListUnconfirmed(it, ct) is [_, ..] missing
                    ? $"本文书依据的规则{string.Join("、", missing.Select(rule => $"“{rule.Title}”（{rule.Document}）"))}尚未经法制人员确认（未核对原文或为系统默认值），暂不能制作文书。请法制审核人员在“法规和规则”中确认。"
                    : null
            ),
        ];

    /// <summary>The rules under this case that nobody has confirmed.</summary>
    public async Task<IReadOnlyList<UnconfirmedRule>> ListUnconfirmed(Case caseFile, CancellationToken ct)
    {
        var digests = caseFile.Violations().SelectMany(ListRuleDigests).ToHashSet(StringComparer.Ordinal);
        // A case that came from a supervision order rests on the rules of its verdicts: limits, validity.
        if (caseFile.OrderId is { Length: > 0 } order && await orders.Find(order, ct) is { } found)
            digests.UnionWith(found.RuleDigests);
        return await confirmations.ListUnconfirmed(digests, ct);
    }

    // The table of the amount (an example table is never a basis) and the catalogue of causes.
    private IEnumerable<string> ListRuleDigests(Violation one)
    {
        if (one.Assessment is { ExampleOnly: false, TableDigest.Length: > 0 } assessment)
            yield return assessment.TableDigest;
        if (one.Law is { Chosen.Trust: "memory" } && book.Causes(one.ActTo).ListRows(one.CauseCode).FirstOrDefault() is { } row)
            yield return row.Rule.Digest;
    }
}
