namespace Qingjian.Exchange.OutsideEntries;

/// <summary>A higher-level system into which a bureau has to enter its matters. A city's setting applies to its counties unless they have their own, so it has
/// an area and no division.</summary>
internal sealed class OutsideSystem
{
    public required string Id { get; init; }

    /// <summary>Division code of the bureau.</summary>
    public required string Area { get; init; }

    /// <summary>The form that defines the system's fields and gives it its name.</summary>
    public required string FormName { get; init; }

    /// <summary>The date field of a matter from which the time to enter it is counted.</summary>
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
    public static OutsideSystem? FindNearest(IEnumerable<OutsideSystem> formSystems, string division) =>
        formSystems
            .Where(one => division.StartsWith(DivisionScope.Prefix(one.Area), StringComparison.Ordinal))
            .MaxBy(one => DivisionScope.Prefix(one.Area).Length)
            is { Stopped: false } nearest
            ? nearest
            : null;
}
