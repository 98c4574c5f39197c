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

    internal sealed record MakeupView(string Title, string Unit, IReadOnlyList<Part> Parts);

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
        IReadOnlyList<MakeupView> Makeups
    );

    public static async Task<Outcome<Portrait>> Handle(
        string kind,
        string key,
        [AsParameters] AskedExtent asked,
        InsightDb db,
        IDivisions divisions,
        ListSubjects gather,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        if (PortraitKind.Find(kind) is not { } portraitKind)
            return Refusal.NotFound;
        if (
            !asked.Resolve(db, divisions).Try(out var requestedExtent, out var why)
            || !(await gather.ListAll(portraitKind, requestedExtent, ct)).Try(out var visibleSubjects, out why)
        )
            return why;
        if (portraitKind == PortraitKind.Agency && requestedExtent.To < await db.FindFirstDay(ct))
            return Refusal.OfField("portrait-early", "from", "启用本系统以前的在岗人数不详，不能为机构画像。请改选启用以后的时间。");
        if (visibleSubjects.Find(each => each.Key == key) is not { } found)
            return Refusal.NotFound;
        var extent = requestedExtent with { Division = found.Area };
        await using var area = new PeerArea(scopes, extent);
        if (!(await area.Gather.ListAll(portraitKind, extent, ct)).Try(out var subjects, out why))
            return why;
        if (subjects.Find(each => each.Key == key) is not { } subject)
            return Refusal.NotFound;
        var earlier = extent.GetPrevious();
        if (
            !(await area.Measure.CountTraits(portraitKind, extent, ct)).Try(out var traits, out why)
            || !(await area.Measure.CountTraits(portraitKind, earlier, ct)).Try(out var pastTraits, out why)
            || !(portraitKind == PortraitKind.Agency ? await area.Gather.ListAll(portraitKind, earlier, ct) : subjects).Try(out var pastSubjects, out why)
        )
            return why;

        var field = new PeerGroup(subjects.FindAll(each => each.Peers == subject.Peers), traits);
        var (words, pastSubject) = (new PortraitWords(portraitKind, traits, field), pastSubjects.Find(each => each.Key == key));
        var sides = traits
            .Select(
                (trait, at) =>
                    new Side(
                        portraitKind.TitleOf(trait.Trait),
                        MeasureHead.Of(trait.Measure),
                        trait.Trait.Better,
                        trait.GetValue(subject),
                        trait.GetCell(subject),
                        pastSubject is null || pastTraits[at].IsEmpty ? null : pastTraits[at].GetValue(pastSubject),
                        pastTraits[at].GetCell(subject),
                        field.GetRanks(subject)[at],
                        field.SampleValues(at, MaxDots),
                        trait.Known
                    )
            )
            .ToList();
        // Peers outside the requested area count in the figures but are not named.
        var visibleKeys = visibleSubjects.Select(each => each.Key).ToHashSet();
        var nearest =
            from near in field.ListNearest(subject).Where(each => visibleKeys.Contains(each.Peer.Key)).Take(MaxNear)
            select new Near(ListPortraits.BuildCard(near.Peer, field, words), (int)Math.Round(100 - near.Distance), words.DescribeLikeness(subject, near.Peer));
        var makeups = new List<MakeupView>();
        foreach (var makeup in portraitKind.Makeups)
        {
            var question = extent.ToQuestion(makeup.Of.Measure, makeup.Dimension).WithCondition(portraitKind.DimensionOf(makeup.Of), key);
            if (!(await area.Counter.Table(makeup.Of.Dataset, question, ct)).Try(out var table, out why))
                return why;
            var parts = table.Groups.Where(group => group.Cells[0].Rows > 0).Take(MaxParts).Select(group => new Part(group.Members[0].Name, group.Cells[0]));
            makeups.Add(new(makeup.Title, table.Measures[0].Unit, [.. parts]));
        }
        return new Portrait(
            ListPortraits.BuildCard(subject, field, words),
            extent,
            earlier,
            extent.AreaName(divisions),
            subject.Peers,
            field.Sitters.Count,
            sides,
            [.. words.ListOutstanding(subject).Select(at => words.DescribeStanding(subject, at))],
            [
                .. sides
                    .Select((side, at) => side.Known is null ? words.DescribeChange(subject, at, side.Before, side.CellBefore) : null)
                    .OfType<PortraitSentence>(),
            ],
            [.. nearest],
            makeups
        );
    }
}
