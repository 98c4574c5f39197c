namespace Qingjian.Cases.Ordinary.Law;

/// <summary>Checks tiers that are divided at an amount (违法所得50万元以上). Papers print that condition beside the amount of the case, so the two must agree. Only a
/// condition that consists of such a boundary alone is parsed.</summary>
internal static partial class TierAmounts
{
    public const string Gains = "违法所得";

    [GeneratedRegex(
        "^(?:没有违法所得或者)?(?<of>违法所得|货值金额)(?<side>不足|超过)?(?:(?<figure>[0-9]{1,9})(?<wan>万)?|(?<words>[一二三四五六七八九十百千万]+))元(?<up>以上)?$"
    )]
    private static partial Regex Parting { get; }

    /// <summary>Why the amount of a case lies outside the chosen tier, or null.</summary>
    /// <param name="basis">The choice, with the base of its fine.</param>
    /// <param name="confiscated">The gains that are confiscated for this violation, yuan; null where that is not known.</param>
    public static string? Outside(LawChoice basis, Money? confiscated)
    {
        var tier = basis.Chosen.Terms();
        var found = Parting.Match(tier.When ?? "").Groups;
        var (of, side) = (found["of"].Value, found["side"].Value + found["up"].Value);
        if (side.Length == 0)
            return null;
        var limit = found["figure"].Success
            ? decimal.Parse(found["figure"].Value, CultureInfo.InvariantCulture) * (found["wan"].Success ? 10_000 : 1)
            : ChineseNumber.Read(found["words"].Value);
        var amount =
            tier.Fine?.BaseName() == of ? basis.Counted
            : of == Gains ? confiscated?.Yuan
            : null;
        return amount is { } yuan && (side == "不足" ? yuan >= limit : yuan < limit)
            ? $"本案{of}为 {new Money(yuan)} 元，不属于“{tier.When}”一档。请核对金额，或者在“选定法律依据”中改选档次。"
            : null;
    }
}
