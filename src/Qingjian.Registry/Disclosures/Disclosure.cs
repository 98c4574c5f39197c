namespace Qingjian.Registry.Disclosures;

/// <summary>One part of the yearly report that an enterprise has published.</summary>
internal sealed class Disclosure : IDivisionScoped, IOfEnterprise
{
    public required string Id { get; init; }
    public string? EnterpriseId { get; init; }
    public required string Division { get; set; }
    public int Year { get; init; }

    /// <summary>Code of the part.</summary>
    public required string Item { get; init; }

    /// <summary>Beijing day on which it was published.</summary>
    public DateOnly PublishedOn { get; set; }

    /// <summary>Where anybody can read it.</summary>
    public required string Address { get; set; }
    public required string By { get; set; }
    public DateTimeOffset At { get; set; }
}
