using Qingjian.Hj212;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Finds the hour of a water analysis, which is the hour in which its sample was taken, although the value arrives with a later hour (HJ 356-2019). A
/// logger that repeats the last value until the next analysis sends the same sample for several hours; these are placed one after another as they were sent.
/// Used only by the thread that fills readings.</summary>
internal sealed class PlaceAnalyses(IReadingStore store)
{
    private const int Hour = 3600;

    // A sampling time further back comes from a clock that was never set.
    private const int MaxHours = 24;

    // The last sample of each factor with the hour it was first sent for: it may not be stored yet.
    private readonly Dictionary<(string Mn, string Code), (long Sampled, long Sent)> last = [];

    /// <summary>The hour a value belongs to; all times are seconds of Beijing time since 1970.</summary>
    /// <param name="sent">Start of the hour the logger sent it for.</param>
    /// <param name="sampled">Its sampling time.</param>
    public long HourOf(string mn, string code, long sent, long sampled)
    {
        var (own, hour) = (sampled - sampled % Hour, sent - sent % Hour);
        if (own > hour || hour - own > MaxHours * Hour)
            return sent;
        if (!last.TryGetValue((mn, code), out var known) || known.Sampled != sampled)
            known = (sampled, own == hour ? hour : FirstSent(mn, code, own, sampled) ?? hour);
        last[(mn, code)] = known;
        var place = own + Math.Max(0, hour - known.Sent);
        return place == hour ? sent : place;
    }

    private long? FirstSent(string mn, string code, long own, long sampled)
    {
        foreach (var cell in store.Latest(mn, PeriodKind.Hour, own, own + 1)?.Cells() ?? [])
            if (cell.Code == code && cell.Values.Any(value => value.Field == nameof(Suffix.SampleTime) && SecondsOf(value) == sampled))
                return cell.Marks.HasFlag(FactorMarks.SentLater) ? own + Hour : own;
        return null;
    }

    private static long? SecondsOf(CellValue time) =>
        Times.TryRead(Encoding.ASCII.GetBytes(time.Number?.ToString(CultureInfo.InvariantCulture) ?? ""), out var local) ? PackPacket.SecondsOf(local) : null;
}
