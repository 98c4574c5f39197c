using Qingjian.Judgement.Causes;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Mobile.Notebooks;

namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>The sightings of an area, and what a head reads before he decides on one.</summary>
internal static class ListSightings
{
    // A plant is registered by one point, and its fence may be far from that.
    private const int NearMetres = 500;

    internal sealed record Filter([Offered("尚未建档的")] bool Unregistered = false, string? ClueId = null);

    internal sealed record Row(
        string Id,
        string Division,
        string Target,
        string Place,
        string Matter,
        string PersonName,
        DateTimeOffset FoundAt,
        DateTimeOffset? DueAt,
        string? EnterpriseId,
        SightingState State
    );

    internal sealed record Details(
        string Target,
        string Place,
        double? Longitude,
        double? Latitude,
        string Matter,
        string PersonName,
        string? SecondName,
        string? Urgency,
        DateTimeOffset FoundAt,
        DateTimeOffset? BegunAt,
        DateTimeOffset ReportedAt,
        DateTimeOffset? DueAt,
        DateTimeOffset? DecidedAt,
        string? RefusedFor,
        PartyForm? PartyForm,
        string PartyName,
        string CreditCode,
        string Representative,
        string Address,
        string NotebookId,
        string? ClueId,
        string? EnterpriseId,
        SightingState State
    );

    /// <param name="Awaited">Files that are still on the phone.</param>
    /// <param name="Text">What was signed, for those who decide on it; else empty.</param>
    /// <param name="Alike">The registered sources that the sighting may be about.</param>
    internal sealed record Material(
        IReadOnlyList<Shot> Files,
        int Awaited,
        IReadOnlyList<SignedSheet.Part> Text,
        string? RecordId,
        string? Obstacle,
        IReadOnlyList<Candidate> Alike
    );

    /// <param name="ShownId">The copy of a photo that is marked with time and place.</param>
    internal sealed record Shot(string Id, string? ShownId, string Name);

    internal sealed record Candidate(string Id, string Name, string Why);

    private static readonly ListDefinition<Sighting, Row> Definition = new(
        "现场发现",
        Permission.ReadClues,
        ("sighting.export", "sighting", "list"),
        (MattersDb db, Filter filter) =>
            db.Set<Sighting>()
                .AsNoTracking()
                .WhereEquals(each => each.ClueId, filter.ClueId)
                .Where(each => !filter.Unregistered || (each.EnterpriseId == null && !each.NeedsNoFile))
    )
    {
        Topic = "sightings",
        At = each => each.FoundAt,
        Tabs = new Tabs<Sighting, SightingState>(each => each.State),
        ["target"] = new("对象", 28),
        ["state"] = new("状态"),
        ["dueAt"] = new("补办审批期限") { IsRunning = row => row.State == SightingState.Unapproved, EmptyText = "不需审批" },
        ["matter"] = new("现场情况", 34),
        ["place"] = new("地点", 24),
        ["personName"] = new("发现人", 12),
        ["foundAt"] = new("发现时间"),
    };

    public static void Map(RouteGroupBuilder sightings)
    {
        Definition.Map<Filter>(sightings).WithSummary("列出现场发现");
        sightings.MapDetails(Permission.ReadClues, (Sighting s) =>
            new Details(
                s.Target,
                s.Place,
                s.Longitude,
                s.Latitude,
                s.Matter,
                s.PersonName,
                s.SecondName,
                s.Urgency,
                s.FoundAt,
                s.BegunAt,
                s.ReportedAt,
                s.DueAt,
                s.DecidedAt,
                s.RefusedFor,
                s.PartyForm,
                s.PartyName,
                s.CreditCode,
                s.Representative,
                s.Address,
                s.NotebookId,
                s.ClueId,
                s.EnterpriseId,
                s.State
            )
        );
        sightings.MapGet("/{id}/material", ShowMaterial).Requires(Permission.ReadClues).WithSummary("现场发现的照片、笔录和可能是同一处的污染源");
    }

    private static async Task<Outcome<Material>> ShowMaterial(string id, MattersDb db, Intake intake, ISources sources, CancellationToken ct)
    {
        if (
            await db.Set<Sighting>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } sighting
            || await db.Set<Notebook>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == sighting.NotebookId, ct) is not { } book
        )
            return Refusal.NotFound;
        var parsed = await ParsedNotebook.Load(db, book, ct);
        var files = (
            from note in parsed.Exhibits
            let caption = parsed.FindCaption(note.Exhibit!.FileId)
            where caption?.Left != true
            select (File: parsed.Files[note.Exhibit!.FileId], Name: caption?.Subject ?? note.Exhibit.Medium.InChinese())
        ).ToList();
        return new Material(
            [.. files.Where(each => each.File.StoredId is not null).Select(each => new Shot(each.File.StoredId!, each.File.ShownId, each.Name))],
            files.Count(each => each.File.StoredId is null),
            parsed.Signatures.Any() && parsed.Abandoned is null && db.Caller.SeesPlannedVisits ? parsed.Sheet?.Parts ?? [] : [],
            (await intake.FindRecord(book, ct))?.Id,
            book.Obstacle,
            sighting.EnterpriseId is null ? await FindCandidates(sighting, sources, ct) : []
        );
    }

    private static async Task<List<Candidate>> FindCandidates(Sighting sighting, ISources sources, CancellationToken ct)
    {
        var candidates = (await sources.PlantsOf(sighting.CreditCode, ct)).Select(each => new Candidate(each.Id, each.Name, "信用代码相同")).ToList();
        if (sighting is { Longitude: { } east, Latitude: { } north })
            candidates.AddRange(
                from each in await sources.EnterprisesAround(new(east, north), NearMetres, ct)
                let metres = new Coordinates(east, north).MetresTo(new(each.Longitude!.Value, each.Latitude!.Value))
                where metres <= NearMetres
                orderby metres
                select new Candidate(each.Id, each.Name, $"相距 {metres:0} 米")
            );
        return [.. candidates.DistinctBy(each => each.Id).Take(8)];
    }
}
