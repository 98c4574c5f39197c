using Qingjian.Matters.CrossChecks.Comparing;
using Qingjian.Matters.CrossChecks.Settings;
using Qingjian.Matters.CrossChecks.Tables;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.CrossChecks.Hits;

internal enum CrossRunState
{
    [Label("已比对", Tone.Good)]
    Ran,

    [Label("正在比对", Tone.Blue)]
    Running,

    [Label("比对失败", Tone.Bad)]
    Failed,

    [Label("数据过旧，暂停", Tone.Near)]
    Stale,

    [Label("缺表，未比对", Tone.Paused)]
    Missing,

    [Label("已停用", Tone.Paused)]
    Paused,
}

/// <summary>Each check with its tables, its open hits, and how many of its clues were confirmed.</summary>
internal static class ListCrossChecks
{
    private const int MaxListed = 30;

    /// <param name="Kind">Key of its import.</param>
    /// <param name="ExportedOn">Null where it was never imported.</param>
    /// <param name="Lacks">The check cannot run because neither this table nor an alternative to it is available.</param>
    internal sealed record Table(string Name, string Kind, DateOnly? ExportedOn, bool Lacks);

    internal sealed record Tolerance(string Name, decimal Value, decimal Shipped, string Unit);

    internal sealed record Hit(string Id, string Party, string Period, string Figure);

    /// <param name="Open">Open hits; null, which differs from zero, where the check did not run and has no earlier hits.</param>
    /// <param name="Hits">The first open ones, those with most rows first.</param>
    /// <param name="Unjudged">Rows of the whole installation that lack a cell or lie outside what the other table covers.</param>
    internal sealed record Check(
        string Code,
        string Title,
        string Rule,
        CrossRunState State,
        string? Failure,
        IReadOnlyList<Table> Tables,
        int? Open,
        IReadOnlyList<Hit> Hits,
        int Unjudged,
        int Clues,
        int Confirmed,
        IReadOnlyList<Tolerance> Tolerances,
        CheckPlan? Own
    );

    /// <param name="Parties">The number of parties with an open hit.</param>
    internal sealed record View(int Parties, int Usual, DateTimeOffset? RanAt, IReadOnlyList<Check> Checks);

    public static async Task<Ok<View>> Handle(MattersDb db, CrossLaw law, CancellationToken ct)
    {
        var (coverage, hits) = (await Coverage.Read(db, ct), db.Set<CrossHit>());
        var (ownCoverage, basisOf) = (coverage.ForArea(db.Caller.Division), await RunCrossChecks.LoadBasisLookup(db, coverage, ct));
        var runs = await db.Set<CrossRun>().AsNoTracking().ToDictionaryAsync(run => run.Id, ct);
        var open = (
            await hits.Where(hit => hit.State == CrossHitState.Open)
                .OrderByDescending(hit => hit.RowCount)
                .ThenBy(hit => hit.Id)
                .Select(hit => new { hit.CheckCode, Hit = new Hit(hit.Id, hit.Party, hit.Period, hit.Figure) })
                .ToListAsync(ct)
        ).ToLookup(each => each.CheckCode, each => each.Hit);
        var area = db.Caller.Division;
        var clues = (
            await db.QueryUnsealedInAllAreas<Clue>()
                .Where(clue => clue.Origin!.StartsWith(CrossHit.PagePrefix) && clue.Division.StartsWith(area))
                .Select(clue => new { clue.Origin, clue.State })
                .ToListAsync(ct)
        ).ToLookup(clue => clue.Origin![CrossHit.PagePrefix.Length..].Split('-')[0], clue => clue.State);
        return TypedResults.Ok(
            new View(
                open.SelectMany(same => same).DistinctBy(hit => CrossCells.IsMasked(hit.Party) ? hit.Id : hit.Party).Count(),
                await hits.CountAsync(hit => hit.State == CrossHitState.Usual, ct),
                ownCoverage.Batches.Count == 0 ? null : runs.Values.Max(run => (DateTimeOffset?)run.RanAt),
                (await law.LoadInForce(db, ct)).FindAll(IsSeen).ConvertAll(ToCheckView)
            )
        );

        // A check on the table of another county is that county's own.
        bool IsSeen(CheckInForce one) => one.Check.ListTableNames().All(name => coverage.Tables.FindByName(name)?.IsSeenIn(area) != false);

        Check ToCheckView(CheckInForce one)
        {
            var (check, run) = (one.Check, runs.GetValueOrDefault(one.Check.Id));
            var state =
                one.Paused ? CrossRunState.Paused
                : !ownCoverage.HasTables(check) ? CrossRunState.Missing
                : !ownCoverage.HasFreshTables(check) ? CrossRunState.Stale
                : run?.Basis != basisOf(one) ? CrossRunState.Running
                : run.Failure is null ? CrossRunState.Ran
                : CrossRunState.Failed;
            return new(
                check.Id,
                check.Title,
                HitWords.DescribeRule(check),
                state,
                state == CrossRunState.Failed ? run!.Failure : null,
                [
                    .. from some in check.Tables
                    let tables = some.Select(name => coverage.Tables.FindByName(name)!).ToList()
                    from table in tables
                    select new Table(table.Name, table.ImportKey, ownCoverage.ExportedOn(table), !tables.Exists(ownCoverage.IsFresh)),
                ],
                state == CrossRunState.Ran || open[check.Id].Any() ? open[check.Id].Count() : null,
                [.. open[check.Id].Take(MaxListed)],
                state == CrossRunState.Ran ? run!.Unjudged : 0,
                clues[check.Id].Count(),
                clues[check.Id].Count(each => each is ClueState.Confirmed or ClueState.Filed or ClueState.Punished),
                [.. check.Tolerances.Zip(one.Shipped?.Body.Tolerances ?? [], (now, shipped) => new Tolerance(now.Name, now.Value, shipped.Value, now.Unit))],
                one.Setting?.Own
            );
        }
    }
}
