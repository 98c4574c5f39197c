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
        var (fullReport, caller) = (trace.Report, db.Caller);
        var visibleReport = fullReport with
        {
            Suspects =
            [
                .. FilterVisible(fullReport.Suspects, caller)
                    .Where((suspect, place) => place < TraceSources.MaxSuspectsPerCounty || trace.Visited.Contains(suspect.EnterpriseId)),
            ],
            Cleared = [.. FilterVisible(fullReport.Cleared, caller).Take(TraceSources.MaxSuspectsPerCounty)],
            Complaints = [.. fullReport.Complaints.Where(complaint => CanSee(caller, complaint.Division))],
        };
        var origins = visibleReport.Suspects.Select(suspect => suspect.EnterpriseId).Intersect(trace.Visited).ToDictionary(trace.OriginOf);
        var standings = await response.FindStandings(origins.Keys, ct);
        return new View(
            visibleReport,
            fullReport.Suspects.Any(suspect => !CanSee(caller, suspect.Division)),
            standings.ToDictionary(each => origins[each.Key], each => each.Value)
        );
    }

    public static bool CanSee(Caller caller, string division) => division.StartsWith(caller.Division, StringComparison.Ordinal);

    public static List<TraceSuspect> FilterVisible(IEnumerable<TraceSuspect> suspects, Caller caller) =>
        [.. suspects.Where(suspect => CanSee(caller, suspect.Division))];
}
