namespace Qingjian.Exchange.OutsideEntries;

/// <summary>A system from above into which a bureau has to enter its matters. What a city says holds for its counties unless they say otherwise, so it has
/// an area and no division.</summary>
internal sealed class OutsideSystem
{
    public required string Id { get; init; }

    /// <summary>Division code of the bureau.</summary>
    public required string Area { get; init; }

    /// <summary>The form that has its fields, and whose name it goes by.</summary>
    public required string FormName { get; init; }

    /// <summary>The field of a matter from whose day on it has to be entered.</summary>
    public required string DayField { get; set; }
    public int WorkingDays { get; set; }

    /// <summary>Matters before this Beijing day are not listed.</summary>
    public DateOnly Since { get; set; }

    /// <summary>Who enters all matters; null where each is entered by its own officers.</summary>
    public string? PersonId { get; set; }
    public string? PersonName { get; set; }
    public bool TakesFile { get; set; }
    public bool Stopped { get; set; }

    /// <summary>The setting that holds for a matter of a division: that of the nearest bureau. Null where there is none, or it is stopped.</summary>
    public static OutsideSystem? For(IEnumerable<OutsideSystem> ofForm, string division) =>
        ofForm.Where(one => division.StartsWith(DivisionScope.Prefix(one.Area), StringComparison.Ordinal)).MaxBy(one => DivisionScope.Prefix(one.Area).Length)
            is { Stopped: false } nearest
            ? nearest
            : null;
}
