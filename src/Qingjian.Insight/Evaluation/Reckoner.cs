using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Evaluation;

/// <summary>The result of one measure, in total and for any member of a dimension.</summary>
/// <param name="Head">Its key names dataset and measure.</param>
/// <param name="Members">The members that have rows; for a time dimension, all periods.</param>
/// <param name="Of">Returns the cell of a member, even one without rows.</param>
internal sealed record Reckoned(MeasureHead Head, CountedCell Total, IReadOnlyList<Member> Members, Func<Member, CountedCell> Of)
{
    /// <summary>Says which days are on record; null where all are.</summary>
    public string? Known { get; init; }

    /// <summary>Whether enough days are on record for a comparison with an earlier period.</summary>
    public bool IsCovered { get; init; }
}

/// <summary>Calculates measures named <c>dataset.measure</c>, and the one measure that spans two datasets: cases per head.</summary>
internal sealed class Reckoner(Counter counter)
{
    public const string PerHead = "decisions.per-head";
    private const string Decisions = "decisions.count",
        Heads = "head-count.average";

    /// <summary>Whether the caller may read the dataset of a measure.</summary>
    public bool Offers(string key) => counter.Models.Any(model => model.Key == Parts(key).Dataset);

    /// <summary>Registers that a measure will be requested by some dimensions. Call it before <see cref="Read"/>.</summary>
    public void Expect(string key, Extent extent, string? by)
    {
        foreach (var (dataset, measure) in (key == PerHead ? [Decisions, Heads] : new[] { key }).Select(Parts))
            counter.Expect(dataset, extent.Question(measure, by));
    }

    /// <summary>Loads the datasets of some measures, each once, or returns a refusal. Call it before <see cref="Of"/>.</summary>
    public async Task<Refusal?> Read(IEnumerable<string> asked, Extent extent, CancellationToken ct)
    {
        var keys = asked.ToList();
        foreach (var key in keys)
            Expect(key, extent, null);
        foreach (var dataset in keys.SelectMany(key => key == PerHead ? [Decisions, Heads] : new[] { key }).Select(key => Parts(key).Dataset).Distinct())
            if (!(await counter.Select(dataset, extent.Question(""), ct)).Try(out _, out var why))
                return why;
        return null;
    }

    public async Task<Reckoned> Of(string key, Extent extent, string? by, string? where, CancellationToken ct, bool baseline = false)
    {
        if (key == PerHead)
            return Divide(await Of(Decisions, extent, by, where, ct, baseline), await Of(Heads, extent, by, where, ct, baseline));
        var (dataset, measure) = Parts(key);
        var selection = await Select(dataset, extent.Question(measure, by, where), ct) with { IsBaseline = baseline };
        var parts = selection.Parts().ToDictionary(part => part.Members[0].Key);
        return new(
            MeasureHead.Of(selection.Measures[0]) with
            {
                Key = key,
            },
            selection.Cells(new([], [.. selection.Rows]))[0],
            [.. Periods.Has(by ?? "") ? Periods.Between(selection.By[0], extent.From, extent.To) : parts.Values.Select(part => part.Members[0])],
            member => selection.Cells(parts.GetValueOrDefault(member.Key) ?? new([member], []))[0]
        )
        {
            Known = selection.Brief(selection.Measures[0]),
            IsCovered = selection.IsCovered(selection.Measures[0], []),
        };
    }

    /// <summary>The rows of a dataset that has been read.</summary>
    public async Task<Selection> Select(string dataset, CountQuestion question, CancellationToken ct) =>
        (await counter.Select(dataset, question, ct)).Try(out var selection, out var why) ? selection : throw new InvalidOperationException(why.Message);

    private static (string Dataset, string Measure) Parts(string key) => key.Split('.', 2) is [var dataset, var measure] ? (dataset, measure) : (key, "");

    private static Reckoned Divide(Reckoned cases, Reckoned heads)
    {
        return new(
            new(PerHead, "人均办案量", "件", "作出决定的普通程序案件 ÷ 平均在岗人数", Aggregate.Mean),
            Each(cases.Total, heads.Total),
            [.. cases.Members.UnionBy(heads.Members, member => member.Key)],
            member => Each(cases.Of(member), heads.Of(member))
        )
        {
            Known = cases.Known ?? (heads.Known is { } said ? $"在岗人数{said}" : null),
            IsCovered = cases.IsCovered && heads.IsCovered,
        };

        static CountedCell Each(CountedCell done, CountedCell people) =>
            people is { Part: > 0, Value: not null } && done.Value is not null
                ? done with
                {
                    Value = Math.Round(done.Part / people.Part, 2, MidpointRounding.AwayFromZero),
                    Whole = people.Part,
                }
                : done with
                {
                    Value = null,
                    Whole = 0,
                    Rows = 0,
                };
    }
}
