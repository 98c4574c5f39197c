using Microsoft.EntityFrameworkCore;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Weighing.Likeness;
using Qingjian.Cases.Weighing.Tables;
using Qingjian.Judgement;
using Qingjian.Platform.Access;
using Qingjian.Vocabulary;

namespace Qingjian.Cases.Weighing;

/// <summary>Answers the ordinary procedure: which table holds for a case, what is known of it, how its fine stands among others.</summary>
internal sealed class Scales(MattersDb db, Rulebook book, CaseLaw law, GatherKnown known, LikeCases like) : IWeighing
{
    public async Task<IReadOnlyList<DiscretionTable>> Tables(Case file, Violation one, CancellationToken stop)
    {
        DateOnly[] days = [one.ActTo, db.Today];
        string[] causes = [one.CauseCode, one.Law?.Chosen.Code ?? one.CauseCode];
        var around = Enumerable.Range(0, 4).Select(levels => file.Division[..(2 * levels)].PadRight(6, '0')).ToList();
        // The place of the act decides, whoever asks.
        var own = await db.Set<OwnTable>()
            .AsNoTracking()
            .IgnoreQueryFilters()
            .Where(each => around.Contains(each.Division) && each.State == OwnTableState.Confirmed)
            .ToListAsync(stop);
        var element = await ElementOf(file, one, stop);
        var tables = days.SelectMany(day => Nearest(own, causes, day).Concat(causes.SelectMany(cause => book.DiscretionFor(cause, day))))
            .Where(table =>
                file.Division.StartsWith(table.Province, StringComparison.Ordinal) && (table.Element is null || element is null || table.Element == element)
            )
            .DistinctBy(table => table.Rule.Id)
            .ToList();
        if (tables.Exists(table => !table.ExampleOnly))
            tables.RemoveAll(table => table.ExampleOnly);
        return [.. tables.OrderBy(table => !table.NationalFactors).ThenBy(table => table.AllCauses).Select(table => Fitted(table, one))];
    }

    public async Task<Outcome<DiscretionTable>> Table(Case file, Violation one, string id, CancellationToken stop)
    {
        var tables = await Tables(file, one, stop);
        if (tables.FirstOrDefault(table => table.Rule.Id == id) is { } found)
            return found;
        // An example binds nobody, so any may be tried; but none takes the place of a table that does.
        return tables.All(table => table.ExampleOnly) && book.Discretion(id, db.Today) is { ExampleOnly: true } example
            ? Fitted(example, one)
            : Refusal.OfField("no-table", "tableId", "没有找到适用于本案的这张裁量表，请刷新后再选。");
    }

    public Task<IReadOnlyList<Known>> Known(Case file, Violation one, bool fromAct, CancellationToken stop) => known.Of(file, one, fromAct, stop);

    public async Task<string?> Outlier(Case file, Violation one, decimal yuan, CancellationToken stop) =>
        (await like.Of(file, one, stop)).Spread?.Outlier(yuan);

    private static DiscretionTable Fitted(DiscretionTable table, Violation one) => one.Law?.Range() is { } range ? table.Within(range) : table;

    // The nearest bureau's table, in its version of the day; one that names the cause goes before one for all causes.
    private static IEnumerable<DiscretionTable> Nearest(List<OwnTable> own, string[] causes, DateOnly day) =>
        own.Where(each => each.FirstDay <= day && (each.Causes.Length == 0 || each.Causes.Split('、').Intersect(causes).Any()))
            .OrderBy(each => each.ExampleOnly)
            .ThenByDescending(each => DivisionScope.Prefix(each.Division).Length)
            .ThenBy(each => each.Causes.Length == 0)
            .ThenByDescending(each => each.FirstDay)
            .ThenByDescending(each => each.ImportedAt)
            .Take(1)
            .Select(each => each.Read());

    private async Task<string?> ElementOf(Case file, Violation one, CancellationToken stop)
    {
        string?[] said =
        [
            law.Cause(one.CauseCode, one.ActTo)?.Element,
            one.Number > 1 ? null : await db.Clues.Where(each => each.Id == file.ClueId).Select(each => each.Element).FirstOrDefaultAsync(stop),
        ];
        return said.FirstOrDefault(each => each is "water" or "air");
    }
}
