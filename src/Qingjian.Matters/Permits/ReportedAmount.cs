namespace Qingjian.Matters.Permits;

/// <summary>One line of a permit report (执行报告): what the enterprise says it emitted of a pollutant in a period.</summary>
internal sealed class ReportedAmount : IDivisionScoped, IOfEnterprise, IVersioned
{
    public const string Plant = "全厂合计";

    public required string Id { get; init; }
    public required string EnterpriseId { get; init; }
    public required string Division { get; init; }

    /// <summary>The name of a <see cref="PermitPeriod"/>.</summary>
    public required string Period { get; init; }
    public int Year { get; init; }

    /// <summary>The code of an outlet, or the name of a sum.</summary>
    public required string Place { get; init; }

    /// <summary>HJ 212 code; the name of a pollutant that has none.</summary>
    public required string Factor { get; init; }
    public required string FactorName { get; init; }

    /// <summary>Null where the report gives no figure.</summary>
    public decimal? Tonnes { get; set; }
    public DateOnly? SubmittedOn { get; set; }
    public string EnteredBy { get; set; } = "";
    public DateTimeOffset EnteredAt { get; set; }
    public long Version { get; set; }

    /// <summary>Changes whenever a line of a report does.</summary>
    public static string ComputeStamp(IEnumerable<ReportedAmount> lines) =>
        PermitKey.Of(lines.Select(line => $"{line.Id} {line.Version} {line.FormatTonnes()}").Order(StringComparer.Ordinal));

    public string Key() => PermitKey.Of(EnterpriseId, Period, Place, Factor);

    public string FormatTonnes() => Tonnes is { } tonnes ? UserInput.TrimZeros(tonnes).ToString(CultureInfo.InvariantCulture) : "/";
}
