using Qingjian.Judgement.Incineration;
using Qingjian.Judgement.Substitution;

namespace Qingjian.Judgement.Marks;

/// <summary>A mark placed on a period of time at one outlet.</summary>
/// <param name="Id">The mark.</param>
/// <param name="Code">Code of a <see cref="MarkDefinition"/>.</param>
/// <param name="From">First minute, Beijing clock.</param>
/// <param name="To">Minute after the last.</param>
/// <param name="MadeAt">When it was made, Beijing clock: the later edit wins.</param>
public sealed record PlacedMark(string Id, string Code, DateTime From, DateTime To, DateTime MadeAt)
{
    /// <summary>Factor codes; empty means all.</summary>
    public IReadOnlyList<string> Factors { get; init; } = [];

    /// <summary>An officer has looked at it and accepted it.</summary>
    public bool Reviewed { get; init; }

    /// <summary>The order of storing, which takes precedence over <see cref="MadeAt"/>. Null for the mark of a logger, which is stored some time after it was
    /// made.</summary>
    public long? Position { get; init; }

    /// <summary>Whether the mark applies to a factor.</summary>
    public bool Covers(string factor) => Factors.Count == 0 || Factors.Contains(factor);
}

/// <summary>The effective marks of one outlet: one condition at a time, with later edits replacing earlier ones, and cut off at allowances and maximum event
/// lengths.</summary>
public static class MarksInForce
{
    /// <summary>Pieces in order of time. What a later condition covers is cut from an earlier one; device marks are left whole.
    /// The order in which marks are given does not matter.</summary>
    public static IReadOnlyList<PlacedMark> ResolveOverlaps(IEnumerable<PlacedMark> marks, MarkCatalogue catalogue)
    {
        var (coveredSpans, pieces) = (new List<(DateTime From, DateTime To)>(), new List<PlacedMark>());
        foreach (var mark in SortLatestFirst(marks.Where(mark => mark.To > mark.From)))
        {
            if (catalogue.Find(mark.Code) is not { Level: MarkLevel.Source })
            {
                pieces.Add(mark);
                continue;
            }
            foreach (var (from, to) in SubtractSpans(mark.From, mark.To, coveredSpans))
                pieces.Add(mark with { From = from, To = to });
            coveredSpans.Add((mark.From, mark.To));
        }
        return [.. pieces.OrderBy(piece => piece.From).ThenBy(piece => piece.To).ThenBy(piece => piece.Id, StringComparer.Ordinal)];
    }

    /// <summary>The pieces in order of time, without what exceeds an allowance or the maximum event length. Pass all marks from the beginning of the year, or
    /// the remaining allowances are overstated. Not for incinerators, whose accounts <see cref="FurnaceYear"/> maintains.</summary>
    public static IReadOnlyList<PlacedMark> ApplyAllowances(IReadOnlyList<PlacedMark> pieces, MarkCatalogue catalogue)
    {
        var usedTime = new Dictionary<(string, DateOnly), TimeSpan>();
        var eventStarts = new Dictionary<string, DateTime>();
        var granted = new List<PlacedMark>();
        foreach (var piece in pieces)
        {
            if (catalogue.Find(piece.Code) is not { } kind)
            {
                granted.Add(piece);
                continue;
            }
            // The pieces of one mark are one event, whose time runs on while another mark interrupts it.
            eventStarts.TryAdd(piece.Id, piece.From);
            var end = kind is { EndsAtEventHours: true, EventHours: { } longest } ? eventStarts[piece.Id].AddHours(longest) : piece.To;
            if (end <= piece.From)
                continue;
            var to = end < piece.To ? end : piece.To;
            if (kind.Quota is { } quota)
            {
                var key = (kind.Code, quota.Period == AccountPeriod.Year ? new DateOnly(piece.From.Year, 1, 1) : CaptureRate.QuarterOf(piece.From));
                var left = TimeSpan.FromHours(quota.Hours) - usedTime.GetValueOrDefault(key);
                if (to - piece.From > left)
                    to = piece.From + left;
                usedTime[key] = usedTime.GetValueOrDefault(key) + (to - piece.From);
            }
            if (to > piece.From)
                granted.Add(piece with { To = to });
        }
        return granted;
    }

    // A mark that was stored after another counts as made after it, even if the clock was set back in between.
    private static IEnumerable<PlacedMark> SortLatestFirst(IEnumerable<PlacedMark> marks)
    {
        var (timed, latest) = (new List<(PlacedMark Mark, DateTime At)>(), DateTime.MinValue);
        foreach (var mark in marks.OrderBy(mark => mark.Position).ThenBy(mark => mark.MadeAt))
        {
            if (mark.Position is not null && mark.MadeAt > latest)
                latest = mark.MadeAt;
            timed.Add((mark, mark.Position is null ? mark.MadeAt : latest));
        }
        return timed
            .OrderByDescending(each => each.At)
            .ThenByDescending(each => each.Mark.Position ?? 0)
            .ThenBy(each => each.Mark.Id, StringComparer.Ordinal)
            .Select(each => each.Mark);
    }

    private static IEnumerable<(DateTime From, DateTime To)> SubtractSpans(DateTime from, DateTime to, List<(DateTime From, DateTime To)> coveredSpans)
    {
        var at = from;
        foreach (var (begin, end) in coveredSpans.Where(each => each.From < to && each.To > from).OrderBy(each => each.From))
        {
            if (begin > at)
                yield return (at, begin);
            if (end > at)
                at = end;
        }
        if (at < to)
            yield return (at, to);
    }
}
