namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>What an enterprise had published of its own monitoring for one year, as of the day on which somebody checked.</summary>
internal sealed class PublicationCheck : IDivisionScoped, IOfEnterprise, IVersioned
{
    /// <summary>Made of the enterprise and the year, so that two people checking at once cannot both add a row.</summary>
    public required string Id { get; init; }
    public required string? EnterpriseId { get; init; }
    public required string Division { get; init; }
    public int Year { get; init; }
    public DateOnly CheckedOn { get; set; }

    /// <summary>Where it was published.</summary>
    public string Address { get; set; } = "";
    public IReadOnlyList<PublishedValue> Lines { get; set; } = [];
    public string CheckedBy { get; set; } = "";
    public long Version { get; set; }
}

/// <summary>One published result.</summary>
/// <param name="Outlet">Number of the outlet.</param>
/// <param name="Factor">Code of the factor.</param>
/// <param name="Day">Of the sample.</param>
/// <param name="Value">As it was published, with its unit where it had one.</param>
internal sealed record PublishedValue(string Outlet, string Factor, string FactorName, DateOnly Day, string Value);

/// <summary>The ways in which plan, results and publication can differ.</summary>
internal enum MonitoringGap
{
    [Label("公开值不符", Tone.Bad)]
    Differs,

    [Label("已公开但无监测结果", Tone.Bad)]
    Unfounded,

    [Label("已监测未公开", Tone.Orange)]
    Unpublished,

    [Label("未按方案监测", Tone.Near)]
    Unmeasured,
}

/// <param name="When">The day of the sample, or the spans without one.</param>
/// <param name="Measured">The result; empty where there is none.</param>
/// <param name="Published">The published value; empty where there is none.</param>
internal sealed record MonitoringDifference(MonitoringGap Kind, string Outlet, string Factor, string When, string Measured, string Published);
