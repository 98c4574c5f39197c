using System.Runtime.InteropServices;

namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>Tracks the latest time that one writer has seen of each series, and the longest gap before it, which a logger fills after a lost connection while
/// its live packets go on. A time after the latest or inside the gap is almost surely not stored, so it is written without a check. This is a guess: the
/// primary key refuses a wrong one, and the batch is then written again with the check. For one thread only.</summary>
internal sealed class HighWater<TSeries>
    where TSeries : notnull
{
    private readonly Dictionary<TSeries, (long Earliest, long Latest, long GapFrom, long GapUntil)> marksBySeries = [];

    /// <summary>Notes a time; true when the series is known and the time is surely not among those noted.</summary>
    public bool IsNew(TSeries series, long time)
    {
        ref var marks = ref CollectionsMarshal.GetValueRefOrAddDefault(marksBySeries, series, out var known);
        if (!known)
            marks = (time, time, time, time);
        else if (time > marks.Latest)
        {
            // An old gap that is never filled is replaced in the end: it counts for less the further back it is.
            if (time - marks.Latest > marks.GapUntil - marks.GapFrom - (marks.Latest - marks.GapUntil))
                (marks.GapFrom, marks.GapUntil) = (marks.Latest, time);
            marks.Latest = time;
            return true;
        }
        else if (time > marks.GapFrom && time < marks.GapUntil)
        {
            marks.GapFrom = time;
            return true;
        }
        else if (time < marks.Earliest)
            marks = (time, marks.Latest, time, marks.Earliest);
        return false;
    }

    public void Forget() => marksBySeries.Clear();
}
