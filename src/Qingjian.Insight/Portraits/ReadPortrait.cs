using Qingjian.Insight.Counting;
using Qingjian.Insight.Evaluation;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Portraits;

/// <summary>One portrait: the subject's traits compared with its peers and with the previous period, in numbers and words, and its most similar
/// peers.</summary>
internal static class ReadPortrait
{
    private const int MaxDots = 60,
        MaxNear = 3,
        MaxParts = 6;

    /// <param name="Better">1 where more is better, −1 where less is, 0 where neither.</param>
    /// <param name="Value">The value used for comparison; null if unknown.</param>
    /// <param name="Cell">The raw count.</param>
    /// <param name="Spread">The values of its peers, thinned where they are many.</param>
    /// <param name="Known">Says which days are on record, if they are too few for a comparison with the previous period.</param>
    internal sealed record Side(
        string Title,
        MeasureHead Measure,
        int Better,
        decimal? Value,
        CountedCell Cell,
        decimal? Before,
        CountedCell CellBefore,
        PeerRank? Rank,
        IReadOnlyList<decimal> Spread,
        string? Known
    );

    /// <param name="Likeness">100 less the mean distance of their percentiles.</param>
    internal sealed record Near(ListPortraits.Card Card, int Likeness, string Why);

    internal sealed record Part(string Name, CountedCell Cell);

    internal sealed record Parted(string Title, string Unit, IReadOnlyList<Part> Parts);

    /// <param name="Peers">Whom it is compared with.</param>
    /// <param name="PeerCount">The size of the peer group, including the subject.</param>
    internal sealed record Portrait(
        ListPortraits.Card Card,
        Extent Extent,
        Extent Before,
        string Area,
        string Peers,
        int PeerCount,
        IReadOnlyList<Side> Sides,
        IReadOnlyList<PortraitSentence> Standing,
        IReadOnlyList<PortraitSentence> Changes,
        IReadOnlyList<Near> Nearest,
        IReadOnlyList<Parted> Makeups
    );

    public static async Task<Outcome<Portrait>> Handle(
        string kind,
        string key,
        [AsParameters] AskedExtent asked,
        InsightDb db,
        IDivisions divisions,
        GatherSitters gather,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        if (PortraitKind.Find(kind) is not { } of)
            return Refusal.NotFound;
        if (!asked.Settle(db, divisions).Try(out var own, out var why) || !(await gather.Of(of, own, ct)).Try(out var shown, out why))
            return why;
        if (of == PortraitKind.Agency && own.To < await db.FirstDay(ct))
            return Refusal.OfField("portrait-early", "from", "启用本系统以前的在岗人数不详，不能为机构画像。请改选启用以后的时间。");
        if (shown.Find(each => each.Key == key) is not { } found)
            return Refusal.NotFound;
        var extent = own with { Division = found.Area };
        await using var area = new PeerArea(scopes, extent);
        if (!(await area.Gather.Of(of, extent, ct)).Try(out var sitters, out why))
            return why;
        if (sitters.Find(each => each.Key == key) is not { } sitter)
            return Refusal.NotFound;
        var earlier = extent.Before();
        if (
            !(await area.Measure.Of(of, extent, ct)).Try(out var traits, out why)
            || !(await area.Measure.Of(of, earlier, ct)).Try(out var past, out why)
            || !(of == PortraitKind.Agency ? await area.Gather.Of(of, earlier, ct) : sitters).Try(out var then, out why)
        )
            return why;

        var field = new PeerField(sitters.FindAll(each => each.Peers == sitter.Peers), traits);
        var (words, was) = (new PortraitWords(of, traits, field), then.Find(each => each.Key == key));
        var sides = traits
            .Select(
                (trait, at) =>
                    new Side(
                        of.TitleOf(trait.Trait),
                        MeasureHead.Of(trait.Measure),
                        trait.Trait.Better,
                        trait.Of(sitter),
                        trait.Cell(sitter),
                        was is null || past[at].IsEmpty ? null : past[at].Of(was),
                        past[at].Cell(sitter),
                        field.Ranks(sitter)[at],
                        field.Spread(at, MaxDots),
                        trait.Known
                    )
            )
            .ToList();
        // Peers outside the requested area count in the figures but are not named.
        var named = shown.Select(each => each.Key).ToHashSet();
        var nearest =
            from near in field.Nearest(sitter).Where(each => named.Contains(each.Peer.Key)).Take(MaxNear)
            select new Near(ListPortraits.CardOf(near.Peer, field, words), (int)Math.Round(100 - near.Distance), words.Likeness(sitter, near.Peer));
        var makeups = new List<Parted>();
        foreach (var makeup in of.Makeups)
        {
            var question = extent.Question(makeup.Of.Measure, makeup.Dimension).Narrowed(of.DimensionOf(makeup.Of), key);
            if (!(await area.Counter.Table(makeup.Of.Dataset, question, ct)).Try(out var table, out why))
                return why;
            var parts = table.Groups.Where(group => group.Cells[0].Rows > 0).Take(MaxParts).Select(group => new Part(group.Members[0].Name, group.Cells[0]));
            makeups.Add(new(makeup.Title, table.Measures[0].Unit, [.. parts]));
        }
        return new Portrait(
                ListPortraits.CardOf(sitter, field, words),
                extent,
                earlier,
                extent.AreaName(divisions),
                sitter.Peers,
                field.Sitters.Count,
                sides,
                [.. words.Outstanding(sitter).Select(at => words.Standing(sitter, at))],
                [.. sides.Select((side, at) => side.Known is null ? words.Change(sitter, at, side.Before, side.CellBefore) : null).OfType<PortraitSentence>()],
                [.. nearest],
                makeups
            );
    }
}
