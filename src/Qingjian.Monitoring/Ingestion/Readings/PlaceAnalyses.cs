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
    private readonly Dictionary<(string Mn, string Code), (long Sampled, long Sent)> lastSamples = [];

    /// <summary>The hour a value belongs to; all times are seconds of Beijing time since 1970.</summary>
    /// <param name="sent">Start of the hour the logger sent it for.</param>
    /// <param name="sampled">Its sampling time.</param>
    public long FindHour(string mn, string code, long sent, long sampled)
    {
        var (sampleHour, hour) = (sampled - sampled % Hour, sent - sent % Hour);
        if (sampleHour > hour || hour - sampleHour > MaxHours * Hour)
            return sent;
        if (!lastSamples.TryGetValue((mn, code), out var lastSample) || lastSample.Sampled != sampled)
            lastSample = (sampled, sampleHour == hour ? hour : FindFirstSentHour(mn, code, sampleHour, sampled) ?? hour);
        lastSamples[(mn, code)] = lastSample;
        var placedHour = sampleHour + Math.Max(0, hour - lastSample.Sent);
        return placedHour == hour ? sent : placedHour;
    }

    private long? FindFirstSentHour(string mn, string code, long sampleHour, long sampled)
    {
        foreach (var cell in store.FindLatest(mn, PeriodKind.Hour, sampleHour, sampleHour + 1)?.UnpackCells() ?? [])
            if (cell.Code == code && cell.Values.Any(value => value.Field == nameof(Suffix.SampleTime) && SecondsOf(value) == sampled))
                return cell.Marks.HasFlag(FactorMarks.SentLater) ? sampleHour + Hour : sampleHour;
        return null;
    }

    private static long? SecondsOf(CellValue time) =>
        Times.TryRead(Encoding.ASCII.GetBytes(time.Number?.ToString(CultureInfo.InvariantCulture) ?? ""), out var local) ? PackPacket.SecondsOf(local) : null;
}
