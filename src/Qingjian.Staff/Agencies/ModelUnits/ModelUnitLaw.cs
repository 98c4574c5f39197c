using Qingjian.Platform.Core.Law;

namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>The versions of <c>law/model-unit</c>.</summary>
internal sealed class ModelUnitLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<ModelUnitSheet> sheets = new(storage.Value, "model-unit");

    public LawVersion<ModelUnitSheet> On(DateOnly day) => sheets.On(day);
}

internal sealed record ModelUnitSheet(int PassPoints, IReadOnlyList<ModelUnitItem> Items);

/// <summary>What the program can count for an item.</summary>
internal enum UnitGauge
{
    Posts,
    Presence,
    Certificates,
    Training,
    Schooling,
    Majors,
    Equipment,
}

/// <param name="How">What the points are given for.</param>
/// <param name="Key">A key item: an agency with no points for it cannot be accepted.</param>
/// <param name="Percent">The percentage that the item's gauge has to reach for full points.</param>
internal sealed record ModelUnitItem(
    string Code,
    string Group,
    string Name,
    int Worth,
    string How,
    bool Key = false,
    UnitGauge? Measure = null,
    int? Percent = null
)
{
    /// <summary>Points in the ratio of the achieved percentage to the required one, rounded down.</summary>
    public int? SuggestPoints(int part, int whole) =>
        Percent is > 0 && whole > 0 ? (int)Math.Min(Worth, 100L * Worth * part / ((long)whole * Percent.Value)) : null;
}
