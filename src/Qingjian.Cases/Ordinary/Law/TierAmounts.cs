namespace Qingjian.Cases.Ordinary.Law;

/// <summary>Checks tiers that are divided at an amount (违法所得50万元以上). Papers print that condition beside the amount of the case, so the two must agree. Only a
/// condition that consists of such a boundary alone is parsed.</summary>
internal static partial class TierAmounts
{
    public const string Gains = "违法所得";

    [GeneratedRegex(
        "^(?:没有违法所得或者)?(?<of>违法所得|货值金额)(?<side>不足|超过)?(?:(?<figure>[0-9]{1,9})(?<wan>万)?|(?<words>[一二三四五六七八九十百千万]+))元(?<up>以上)?$"
    )]
    private static partial Regex BoundaryPattern { get; }

    /// <summary>Why the amount of a case lies outside the chosen tier, or null.</summary>
    /// <param name="basis">The choice, with the base of its fine.</param>
    /// <param name="confiscated">The gains that are confiscated for this violation, yuan; null where that is not known.</param>
    public static string? CheckAmountInTier(LawChoice basis, Money? confiscated)
    {
        var tier = basis.Chosen.GetTier();
        var groups = BoundaryPattern.Match(tier.When ?? "").Groups;
        var (baseName, side) = (groups["of"].Value, groups["side"].Value + groups["up"].Value);
        if (side.Length == 0)
            return null;
        var limit = groups["figure"].Success
            ? decimal.Parse(groups["figure"].Value, CultureInfo.InvariantCulture) * (groups["wan"].Success ? 10_000 : 1)
            : ChineseNumber.Read(groups["words"].Value);
        var amount =
            tier.Fine?.BaseName() == baseName ? basis.Counted
            : baseName == Gains ? confiscated?.Yuan
            : null;
        return amount is { } yuan && (side == "不足" ? yuan >= limit : yuan < limit)
            ? $"本案{baseName}为 {new Money(yuan)} 元，不属于“{tier.When}”一档。请核对金额，或在“选定法律依据”中改选档次。"
            : null;
    }
}
