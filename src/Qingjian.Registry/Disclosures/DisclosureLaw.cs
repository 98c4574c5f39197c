using Qingjian.Platform.Core.Law;

namespace Qingjian.Registry.Disclosures;

/// <summary>What key units must publish, as <c>law/disclosure-items</c> says.</summary>
internal sealed class DisclosureLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<DisclosureTable> tables = new(storage.Value, "disclosure-items");

    /// <summary>The items of a report year.</summary>
    public DisclosureTable GetTable(int year) => tables.On(new DateOnly(year, 12, 31)).Body;
}

/// <param name="DueMonth">Month of the following year by which the report is out.</param>
/// <param name="DueDay">Last day in it.</param>
/// <param name="Items">Parts of the report.</param>
internal sealed record DisclosureTable(int DueMonth, int DueDay, IReadOnlyList<DisclosureItem> Items)
{
    /// <summary>Last Beijing day for the report of a year.</summary>
    public DateOnly GetDueDate(int year) => new(year + 1, DueMonth, DueDay);
}

internal sealed record DisclosureItem(string Code, string Name);
