using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.CauseSelection;

/// <summary>The kinds and the range of penalty that a typed article provides for.</summary>
/// <param name="FineMin">Yuan; null where the article names no lowest fine.</param>
/// <param name="FineMax">Yuan; null where the article has no fine.</param>
/// <param name="Shall">Further penalties that it orders, of <see cref="FurtherPenalty.Known"/>.</param>
/// <param name="May">Further penalties that the article allows.</param>
internal sealed record TypedPenalty(Money? FineMin = null, Money? FineMax = null, IReadOnlyList<string>? Shall = null, IReadOnlyList<string>? May = null)
{
    private const decimal MaxFine = 1_000_000_000;

    /// <summary>It as a tier. Its faults are named below the field that holds it.</summary>
    public FineTier ToTier(List<Refusal> faults, string field)
    {
        List<FurtherPenalty> further =
        [
            .. (Shall ?? []).Distinct().Select(kind => new FurtherPenalty([kind], Ordered.Shall)),
            .. (May ?? []).Except(Shall ?? []).Select(kind => new FurtherPenalty([kind], Ordered.May)),
        ];
        if (further.Exists(each => !FurtherPenalty.Known.Contains(each.Kinds[0])))
            faults.Add($"{field}.shall", "其他处罚请从列出的种类中选择。");
        if (FineMax is null ? FineMin is not null || further.Count == 0 : FineMax is { Yuan: <= 0 or > MaxFine } || FineMin < Money.Zero || FineMin > FineMax)
            faults.Add($"{field}.fineMax", "请按条文填写罚款的最高额（元），最低额不能高于最高额；如条文未规定罚款，请选择其规定的其他处罚。");
        return new() { Fine = ToStatutoryFine(), Further = further };
    }

    /// <summary>Describes the penalty for the history, which records what a penalty was checked against.</summary>
    public string InWords() => string.Join('、', (Shall ?? []).Union(May ?? []).Prepend(ToStatutoryFine() is { } fine ? $"罚款{fine.InWords()}" : "不罚款"));

    private StatutoryFine? ToStatutoryFine() => FineMax is null ? null : new() { Min = FineMin > Money.Zero ? FineMin?.Yuan : null, Max = FineMax?.Yuan };
}
