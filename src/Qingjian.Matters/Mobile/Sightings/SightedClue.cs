using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Mobile.Notebooks;

namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>The clue of a sighting. It is registered in the name of the person who was there, and its filing clock runs from that day.</summary>
internal sealed class SightedClue(MattersDb db, EnterClue entry, InformantMasks masks, Workflow<Clue> workflow)
{
    public const string FirstHistoryText = "登记线索，来源：现场发现";

    /// <summary>Makes the clue for the action that creates it.</summary>
    public async Task<Clue> Make(Sighting sighting, CancellationToken ct)
    {
        var clue = await entry.Make(
            new()
            {
                SourceCode = "routine_inspection",
                SourceSubcode = sighting.ByGridWorker ? "grid" : null,
                By = (sighting.PersonId, sighting.PersonName),
                FoundAt = sighting.FoundAt,
                EnterpriseId = sighting.EnterpriseId,
                Target = sighting.Target,
                Division = sighting.Division,
                Place = sighting.Place,
                Longitude = sighting.Longitude,
                Latitude = sighting.Latitude,
                Element = sighting.Element,
                Content = sighting.Matter,
            },
            ct
        );
        // The masked texts are copied back, because the clue has hidden anything that reveals an informant.
        if (sighting.PartyName == sighting.Target)
            sighting.PartyName = clue.Target;
        (sighting.ClueId, sighting.Target, sighting.Place, sighting.Matter) = (clue.Id, clue.Target, clue.Place, clue.Content);
        return clue;
    }

    /// <summary>Adds the files that have arrived since, in a commit of its own. The clue does not wait for a long film.</summary>
    public async Task AttachNewFiles(Sighting sighting, ParsedNotebook parsed, CancellationToken ct)
    {
        // A grid worker cannot read a clue that was registered while his account was joined to the wrong person.
        if (await db.Clues.EvenWithheld().FirstOrDefaultAsync(each => each.Id == sighting.ClueId, ct) is not { } clue)
            return;
        var newFiles = parsed
            .Exhibits.Where(note => parsed.FindCaption(note.Exhibit!.FileId)?.Left != true)
            .Select(note => (File: parsed.Files[note.Exhibit!.FileId], note.Exhibit.Size))
            .Where(each => each.File.StoredId is { } id && !clue.FileIds.Contains(id))
            .ToList();
        if (newFiles.Count == 0)
            return;
        db.Entry(clue).Property(each => each.FileIds).CurrentValue = [.. clue.FileIds, .. newFiles.Select(each => each.File.StoredId!)];
        var work = workflow.BeginChange(clue, "attach", $"收到现场的照片等 {newFiles.Count} 份", ct);
        foreach (var (file, size) in newFiles)
            work.Audit.AddEvidence("evidence.add", file.Sha256, size);
        await workflow.Commit(clue, work);
        await masks.SealFiles(clue, CancellationToken.None);
    }
}
