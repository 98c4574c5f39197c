using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>Reads the part of a tracing's report that lies in the reader's area, with the results of its tasks.</summary>
internal static class ReadTrace
{
    /// <param name="Beyond">There are suspects outside the reader's area.</param>
    /// <param name="Responses">By id of the suspect.</param>
    internal sealed record View(TraceReport Report, bool Beyond, IReadOnlyDictionary<string, ResponseStanding> Responses);

    public static async Task<Outcome<View>> Handle([ById<AmbientDb>] SourceTrace trace, AmbientDb db, IQuickResponse response, CancellationToken ct)
    {
        var (all, caller) = (trace.Report, db.Caller);
        var mine = all with
        {
            Suspects = [.. Seen(all.Suspects, caller).Where((suspect, place) => place < TraceSources.MaxKept || trace.Visited.Contains(suspect.EnterpriseId))],
            Cleared = [.. Seen(all.Cleared, caller).Take(TraceSources.MaxKept)],
            Complaints = [.. all.Complaints.Where(complaint => Sees(caller, complaint.Division))],
        };
        var origins = mine.Suspects.Select(suspect => suspect.EnterpriseId).Intersect(trace.Visited).ToDictionary(trace.OriginOf);
        var standings = await response.Of(origins.Keys, ct);
        return new View(mine, all.Suspects.Any(suspect => !Sees(caller, suspect.Division)), standings.ToDictionary(each => origins[each.Key], each => each.Value));
    }

    public static bool Sees(Caller caller, string division) => division.StartsWith(caller.Division, StringComparison.Ordinal);

    public static List<TraceSuspect> Seen(IEnumerable<TraceSuspect> suspects, Caller caller) => [.. suspects.Where(suspect => Sees(caller, suspect.Division))];
}
