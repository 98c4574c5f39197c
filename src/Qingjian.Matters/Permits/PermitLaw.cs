using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Permits;

/// <summary>The law files on permits.</summary>
internal sealed class PermitLaw(IOptions<StorageOptions> storage)
{
    public LawTable<PermitDutyRules> Duties { get; } = new(storage.Value, "permit-duties");
    public LawTable<PermitClasses> Classes { get; } = new(storage.Value, "permit-classes");
    public LawTable<PermitChecks> Checks { get; } = new(storage.Value, "permit-checks");
}

/// <summary>The default obligations, which apply if a source's file does not say what its permit requires.</summary>
internal sealed record PermitDutyRules(
    int RemindDays,
    int RenewalRemindDays,
    IReadOnlyList<PermitDutyRules.Report> Reports,
    IReadOnlyList<PermitDutyRules.Kind> Kinds
)
{
    /// <param name="UsualFor">The classes of permit that usually require this report.</param>
    /// <param name="LeastHeldMonths">Together with the days, the minimum time for which the permit must have been held in a period for a report to be
    /// due.</param>
    internal sealed record Report(string Name, int Months, int DueAfterDays, IReadOnlyList<string> UsualFor, int LeastHeldMonths, int LeastHeldDays);

    /// <param name="StandingDuty">What every holder has to do all the time.</param>
    internal sealed record Kind(string Name, string Article, string? StandingDuty = null);

    public string ArticleOf(string kind) => Kinds.FirstOrDefault(each => each.Name == kind)?.Article ?? "";
}

/// <summary>分类管理名录: the industries that need a permit.</summary>
/// <param name="KeyUnits">When a key unit of any other industry needs a permit.</param>
internal sealed record PermitClasses(string KeyUnits, IReadOnlyList<PermitClasses.Item> Items)
{
    /// <param name="Condition">Null if the whole industry needs a permit.</param>
    internal sealed record Item(int Number, IReadOnlyList<string> Industries, string? Condition = null);

    /// <summary>The item that names an industry most narrowly.</summary>
    public Item? FindItem(string industry) =>
        (
            from item in Items
            from code in item.Industries
            where industry.StartsWith(code, StringComparison.Ordinal)
            orderby code.Length descending
            select item
        ).FirstOrDefault() ?? FindInSubclasses(industry);

    // Yearly lists give only the broad class, of which some parts may need a permit.
    private Item? FindInSubclasses(string industry) =>
        industry.Length > 0 && Items.FirstOrDefault(item => item.Industries.Any(code => code.StartsWith(industry, StringComparison.Ordinal))) is { } part
            ? part with
            {
                Condition = "视行业小类而定，档案中的行业尚未登记到小类",
            }
            : null;
}

/// <summary>When a report differs from the measured totals, and what is asked on a visit.</summary>
internal sealed record PermitChecks(decimal TolerancePercent, decimal LeastGapTonnes, decimal EnoughValidPercent, IReadOnlyList<PermitChecks.Item> Items)
{
    /// <param name="AskedFor">The entries of the permit file for each of which the question is asked. The entry's name takes the place of 〔〕.</param>
    internal sealed record Item(
        string AskedFor,
        string Group,
        string Question,
        string How,
        string Article,
        IReadOnlyList<string> ViolationCodes,
        IReadOnlyList<string> SameAs,
        IReadOnlyList<Fact> Facts
    );

    internal sealed record Fact(string Button, string Sentence);
}
