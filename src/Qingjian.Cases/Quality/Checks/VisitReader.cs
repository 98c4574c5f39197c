using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Recordings;
using Qingjian.Matters.Tracks;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Quality.Checks;

/// <summary>Compares sealed records with their videos and the officers' location tracks. The only thing revealed about a track is that it disagrees.</summary>
internal sealed class VisitReader(MattersDb db, RecordingLaw recordings, TrackLaw tracks, Fences fences, SecretBox box)
{
    public async Task<List<VisitOnFile>> LoadVisits(IReadOnlyList<Inspection> records, CancellationToken ct)
    {
        var visits = new List<VisitOnFile>();
        foreach (var record in records)
        {
            var recordingFiles = await db.Set<Recording>().AsNoTracking().Where(file => file.InspectionId == record.Id).ToListAsync(ct);
            var notes = await db.Set<RecordingNote>().AsNoTracking().Where(note => note.InspectionId == record.Id).ToListAsync(ct);
            var state = RecordsWithFiles.StateOf(record, recordingFiles, notes);
            visits.Add(
                new(
                    record,
                    state == FilmingState.Missing && record.StartedAt < recordings.Since ? null : state,
                    notes.Count > 0 ? [] : Coverage.Of(record, recordingFiles, recordings.GetVersionFor(record).Body).Mismatches,
                    await WasAbsent(record, ct)
                )
            );
        }
        return visits;
    }

    /// <summary>Whether there are trusted track points during the record's time, but none within the fence. A track without points proves nothing.</summary>
    public static bool WasAbsent(Inspection record, IEnumerable<TrackPoint> points, Fence fence, TrackRules rules) =>
        Presence.WasPresent(record, points, fence, rules) == false;

    private async Task<bool> WasAbsent(Inspection record, CancellationToken ct)
    {
        var (rules, crew) = (tracks.Rules, record.Crew.ConvertAll(member => member.PersonId));
        var stretches = await ReadTrack
            .QueryVisibleStretches(db, record.TaskId, watches: true, rules)
            .Where(each => crew.Contains(each.PersonId))
            .ToListAsync(ct);
        if (stretches.Count == 0)
            return false;
        var tasks = await db.Set<FieldTask>().AsNoTracking().Where(task => task.Id == record.TaskId).ToListAsync(ct);
        return (await fences.LoadFences(tasks, ct)).GetValueOrDefault(record.TaskId) is { } fence
            && stretches
                .GroupBy(each => each.PersonId)
                .Any(officerStretches => WasAbsent(record, officerStretches.SelectMany(each => each.DecryptPoints(box)), fence, rules));
    }
}
