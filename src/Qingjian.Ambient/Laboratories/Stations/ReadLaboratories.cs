using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Laboratories.Stations;

/// <summary>Lists the stations, and reads the details of one station.</summary>
internal static class ReadLaboratories
{
    /// <param name="Accredited">The names of the items whose accreditation is valid today.</param>
    internal sealed record Row(string Id, string Division, string Name, IReadOnlyList<CapabilityCheck> Checks, IReadOnlyList<string> Accredited);

    internal sealed record Named(string Id, string Name);

    /// <param name="HoldingHours">The item's own holding time. Without it, <paramref name="UsualHours"/> from the law table apply.</param>
    internal sealed record Item(
        string Id,
        SampleMatrix Matrix,
        string Name,
        string Method,
        string Unit,
        decimal? DetectionLimit,
        int? HoldingHours,
        int? UsualHours,
        DateOnly? ValidFrom,
        DateOnly ValidUntil,
        bool Holds
    );

    /// <param name="Digest">The hash of the law file that contains the station standard.</param>
    internal sealed record View(
        string Id,
        long Version,
        string Name,
        string Place,
        decimal? Area,
        string Certificate,
        IReadOnlyList<CapabilityCheck> Checks,
        string Digest,
        IReadOnlyList<Named> People,
        IReadOnlyList<RegisteredInstrument> Instruments,
        IReadOnlyList<Item> Items
    );

    public static void Map(RouteGroupBuilder stations)
    {
        stations.MapGet("/", ListStations).Requires(Permission.ReadReports).WithSummary("列出监测站");
        stations.MapGet("/organisations", ListUnregistered).Requires(Permission.ManageMonitors).WithSummary("可以登记为监测站的机构");
        stations.MapGet("/{id}", ReadStation).Requires(Permission.ReadReports).WithSummary("监测站详情");
    }

    private static async Task<Ok<List<Row>>> ListStations(AmbientDb db, StationCapability capability, CancellationToken ct)
    {
        var (rows, today) = (new List<Row>(), db.Today);
        foreach (var station in await db.Set<Laboratory>().AsNoTracking().OrderBy(each => each.Division).ThenBy(each => each.Name).ToListAsync(ct))
        {
            var found = await capability.Assess(station, ct);
            var accredited = found.Items.Where(item => item.IsValidOn(today)).Select(item => item.Name).Distinct();
            rows.Add(new(station.Id, station.Division, station.Name, found.Checks, [.. accredited]));
        }
        return TypedResults.Ok(rows);
    }

    private static async Task<Ok<List<Named>>> ListUnregistered(AmbientDb db, IPersonnel personnel, CancellationToken ct)
    {
        var registeredIds = await db.Set<Laboratory>().Select(each => each.Id).ToHashSetAsync(ct);
        var others = (await personnel.ListEmployers(ct)).Select(each => each.Card).Where(card => !registeredIds.Contains(card.Id));
        return TypedResults.Ok(others.Select(card => new Named(card.Id, card.Name)).ToList());
    }

    private static async Task<Outcome<View>> ReadStation(
        [ById<AmbientDb>] Laboratory station,
        AmbientDb db,
        StationCapability capability,
        LaboratoryLaw law,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        var (found, today) = (await capability.Assess(station, ct), db.Today);
        var controlLimits = law.Controls(today).Body;
        return new View(
            station.Id,
            station.Version,
            station.Name,
            divisions.NameOf(station.Division),
            station.Area,
            station.Certificate,
            found.Checks,
            law.Stations(today).Sha256,
            [.. found.People.Select(person => new Named(person.Id, person.Name))],
            found.Instruments,
            [
                .. found.Items.Select(i => new Item(
                    i.Id,
                    i.Matrix,
                    i.Name,
                    i.Method,
                    i.Unit,
                    i.DetectionLimit,
                    i.HoldingHours,
                    controlLimits.FindLimits(i.Matrix, i.Name)?.HoldingHours,
                    i.ValidFrom,
                    i.ValidUntil,
                    i.IsValidOn(today)
                )),
            ]
        );
    }
}
