using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Demo;

/// <summary>The invented city as stored in <c>demo/city.json</c>; the simulator reads the same file.</summary>
internal sealed record CityFile(
    string About,
    string Division,
    IReadOnlyList<CityFile.OrganisationData> Organisations,
    IReadOnlyList<CityFile.PersonData> People,
    IReadOnlyList<CityFile.Firm> Enterprises,
    IReadOnlyDictionary<string, IReadOnlyList<CityFile.EntryData>> Entries,
    IReadOnlyList<CityFile.River> Rivers
)
{
    /// <summary>A reach, with the code of the one it flows into.</summary>
    internal sealed record River(string Code, string Water, string? Next, IReadOnlyList<double[]> Line);

    /// <summary>An entry for the files of an industry; under the empty key, for all industries. {name} and similar placeholders are replaced with the
    /// enterprise's values.</summary>
    internal sealed record EntryData(string Kind, IReadOnlyDictionary<string, string> Answers, string Origin = "bureau");

    internal sealed record OrganisationData(
        string Key,
        string Name,
        string ShortName,
        OrganisationKind Kind,
        string Division,
        string DocumentPrefix,
        string Address,
        string Phone,
        string? ReviewBody,
        string? Court,
        string? Bank
    );

    internal sealed record PersonData(
        string Key,
        string Name,
        string? Organisation,
        string JobTitle,
        Paper? Certificate,
        string? Account,
        IReadOnlyList<PostData> Posts,
        string? LegalCertificate = null
    );

    /// <param name="DaysLeft">The certificate has so many days at least, whenever the city is made.</param>
    internal sealed record Paper(string Number, DateOnly From, DateOnly To, int? DaysLeft = null)
    {
        public DateOnly LastDay(DateOnly today) => DaysLeft is { } days && today.AddDays(days) > To ? today.AddDays(days) : To;
    }

    internal sealed record PostData(string Title, Role Role, string? Organisation, string Division, string? Enterprise);

    internal sealed record Firm(
        string Key,
        string Name,
        string CreditCode,
        string PermitNo,
        string Division,
        string Industry,
        string Address,
        string LegalRepresentative,
        string ContactName,
        string ContactPhone,
        double Lon,
        double Lat,
        IReadOnlyList<string> Tags,
        IReadOnlyList<OutletData> Outlets,
        ElectricityData? Electricity = null,
        Intake? Inlet = null
    );

    /// <summary>A logger that measures what flows into the works; it reports for no outlet.</summary>
    internal sealed record Intake(Logger Logger, IReadOnlyList<FactorData> Factors);

    /// <summary>Electricity monitoring: the logger; its meters are seeded by the module that reads them.</summary>
    internal sealed record ElectricityData(Logger Logger, string Habit, IReadOnlyList<Device> Points, string Linkage);

    internal sealed record Device(string Code, string Name, string Kind, decimal RatedKw);

    internal sealed record OutletData(
        string Code,
        string Name,
        Medium Medium,
        decimal? ReferenceOxygen,
        DateOnly BuiltOn,
        double Lon,
        double Lat,
        Table Standard,
        IReadOnlyList<FactorData> Factors,
        Logger Monitor
    );

    internal sealed record Table(string No, string Category, UnitAge Units);

    internal sealed record FactorData(string Code, string Unit, int Decimals, double Level, double Spread, bool Converted, decimal? YearlyTonnes = null);

    internal sealed record Logger(string Mn, string Password, string Edition, string SystemType, int RtdInterval, int MinInterval, string Maker, string Model);
}
