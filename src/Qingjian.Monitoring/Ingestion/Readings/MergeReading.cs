namespace Qingjian.Monitoring.Ingestion.Readings;

internal enum MergeOutcome
{
    /// <summary>The reading was not there.</summary>
    New,

    /// <summary>Everything was there with the same values.</summary>
    Repeat,

    /// <summary>The same packet was applied before: after a restart the work since the last cursor is done again.</summary>
    Replay,

    /// <summary>Further factors of the same period, as in a split packet.</summary>
    Extended,

    /// <summary>Some value changed; the earlier one is kept as a revision.</summary>
    Revised,

    /// <summary>An older packet than the one that counts: kept as a revision, nothing current changed.</summary>
    Superseded,
}

/// <param name="Current">The parts that now count, null when the row stays as it is.</param>
/// <param name="Earlier">What goes to the revisions; empty when nothing does.</param>
/// <param name="ChangedCodes">Factors whose current value changed.</param>
internal sealed record MergeResult(MergeOutcome Outcome, IReadOnlyList<Part>? Current, IReadOnlyList<Part> Earlier, IReadOnlyList<string> ChangedCodes);

/// <summary>What a further packet of the same (logger, kind, period) does to a reading. Revisions are ordered by QN,
/// then by arrival; equal values only move the QN forward; a late old packet never becomes current.</summary>
internal static class MergeReading
{
    /// <param name="revisions">Earlier revisions of this reading, asked for only when an older packet disagrees.</param>
    public static MergeResult Merge(IReadOnlyList<Part> current, in Part incoming, Func<IReadOnlyList<Part>> revisions)
    {
        var cells = PackedParts.Unpack(current);
        var arriving = PackedParts.Unpack([incoming]);
        if (IsReplay(cells, arriving))
            return new(MergeOutcome.Replay, CompleteFlags(cells, arriving) ? Pack(cells) : null, [], []);

        var earlier = new List<Cell>();
        var changed = new List<string>();
        var (added, qnAdvanced) = (false, false);
        List<Cell>? superseded = null;
        foreach (var cell in arriving)
        {
            var at = cells.FindIndex(known => known.Code == cell.Code && known.Overlaps(cell));
            if (at < 0)
            {
                // A value of another field may stand under the same code; a factor without values adds nothing to one that has some.
                if (cell.Values.Length == 0 && cells.Exists(known => known.Code == cell.Code))
                    continue;
                cells.Add(cell);
                added = true;
            }
            else if (cells[at].IsSameAs(cell))
            {
                if (!cell.Origin.IsLaterThan(cells[at].Origin))
                    continue;
                cells[at] = cells[at] with { Origin = cells[at].Origin with { QnTime = cell.Origin.QnTime } };
                qnAdvanced = true;
            }
            else if (cell.Origin.IsLaterThan(cells[at].Origin))
            {
                earlier.Add(cells[at]);
                cells[at] = cell;
                changed.Add(cell.Code);
            }
            else
            {
                superseded ??= PackedParts.Unpack(revisions());
                if (superseded.Exists(old => old.Code == cell.Code && old.IsSameAs(cell) && cell.Origin.QnTime <= old.Origin.QnTime))
                    continue;
                earlier.Add(cell);
            }
        }

        var outcome =
            changed.Count > 0 ? MergeOutcome.Revised
            : added ? MergeOutcome.Extended
            : earlier.Count > 0 ? MergeOutcome.Superseded
            : MergeOutcome.Repeat;
        return new(outcome, added || qnAdvanced || changed.Count > 0 ? Pack(cells) : null, Pack(earlier), changed);
    }

    // Whether the same packet was applied before and brings nothing new. (The rest of a split packet arrives under the number of a part that is already stored,
    // but brings new factors.)
    private static bool IsReplay(List<Cell> cells, List<Cell> arriving) =>
        arriving.Count > 0
        && cells.Exists(known => known.Origin.Raw == arriving[0].Origin.Raw)
        && arriving.TrueForAll(cell => cells.Exists(known => known.Code == cell.Code && (cell.Values.Length == 0 || known.Overlaps(cell))));

    // Completes flags from a second reading of the same packet. This is no revision, because the logger has changed nothing.
    private static bool CompleteFlags(List<Cell> cells, List<Cell> arriving)
    {
        var any = false;
        for (var at = 0; at < cells.Count; at++)
        {
            var known = cells[at];
            if (
                known.FlagIsIncomplete
                && arriving.Find(cell => cell.Code == known.Code && cell.Origin.Raw == known.Origin.Raw)
                    is { HasFlag: true, FlagIsIncomplete: false } completeCell
            )
                (cells[at], any) = (known.WithFlagOf(completeCell), true);
        }
        return any;
    }

    /// <summary>One part for each packet that the cells came in.</summary>
    public static List<Part> Pack(IEnumerable<Cell> cells)
    {
        var parts = new List<Part>();
        var packer = new PartPacker();
        foreach (var group in cells.GroupBy(cell => (cell.Origin, cell.Late)))
        {
            packer.Begin();
            foreach (var cell in group)
                packer.AddCell(cell);
            parts.Add(packer.End(group.Key.Origin, group.Key.Late));
        }
        return parts;
    }
}
