using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>The notebooks of an area, and all that one of them says.</summary>
internal static class ListNotebooks
{
    internal sealed record Row(
        string Id,
        string Division,
        string TaskId,
        string Target,
        string PersonName,
        string PhoneId,
        bool Writes,
        int Count,
        string Head,
        DateTimeOffset HeardAt,
        DateTimeOffset? CompleteAt,
        string? Obstacle,
        NotebookState State
    );

    /// <param name="Sheet">What was read for signing; null when nothing was.</param>
    /// <param name="Notes">Without the long texts of checklist and sheet.</param>
    internal sealed record Contents(string? RecordId, string? RecordNumber, SignedSheet? Sheet, IReadOnlyList<FieldNote> Notes, string? SightingId);

    public static readonly ListDefinition<Notebook, Row> Definition = new("现场记录", Permission.ReadClues, b => b.HeardAt)
    {
        ["target"] = new("检查对象", 34),
        ["personName"] = new("记录人", 21),
        ["state"] = new("状态"),
        ["count"] = new("记录（条）", 10),
        ["heardAt"] = new("最近传来"),
        ["completeAt"] = new("传完") { EmptyText = "未传完" },
        ["obstacle"] = new("未入卷的原因", 34),
    };

    // The notes contain unmasked personal numbers, so only those who handle the matter may read them.
    public static void Map(RouteGroupBuilder books) => books.MapGet("/{id}/notes", Read).Requires(Permission.HandleTasks).WithSummary("现场记录的全部内容");

    private static async Task<Outcome<Contents>> Read([ById<MattersDb>] Notebook found, MattersDb db, Intake intake, CancellationToken ct)
    {
        var (parsed, record) = (await ParsedNotebook.Load(db, found, ct), await intake.FindRecord(found, ct));
        var briefNotes = parsed.Notes.Select(note => note with { Arrival = note.Arrival is null ? null : new(null), Read = note.Read is null ? null : "" });
        var sighting = await db.Set<Sighting>().AsNoTracking().FirstOrDefaultAsync(each => each.NotebookId == found.Id, ct);
        // The text of a report may reveal an informant. It is read in its clue instead, where the informant is hidden.
        if (found.IsSighting() && sighting?.SecondId is null)
            briefNotes = briefNotes.Where(note => note.Sighted is null && note.Write is null);
        return new Contents(record?.Id, record?.Number, parsed.Sheet, [.. briefNotes], sighting?.Id);
    }
}
