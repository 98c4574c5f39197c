using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Registry.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Judging.Flags;

/// <summary>An operating state as a logger reported it.</summary>
/// <param name="Value">The value that contained it, which identifies the packet and its arrival.</param>
/// <param name="OneOfSeveral">The logger serves several production units or outlets, and nothing says which belong together.</param>
internal sealed record ReportedState(FlagMeaning Meaning, FactorReading Value, bool OneOfSeveral = false);

/// <summary>Reads, minute by minute, which operating state a logger has reported for an outlet. The finer report goes before the coarser: p99101, then the
/// flags of minute values, then that of the hour.</summary>
internal sealed class ReportedStates(IReadings readings, FlagMeanings meanings, Rulebook book)
{
    /// <summary>One entry for each minute of some whole hours of a day; null where no state but normal running was reported.</summary>
    public ReportedState?[] ReadByMinute(Station station, string outletId, DateTimeOffset start, DateTimeOffset end)
    {
        var (day, minutes) = (BeijingTime.DayOf(start), new ReportedState?[(int)(end - start).TotalMinutes]);
        var bindings = station.Bindings.Where(each => each.IsValidOn(day)).ToList();
        if (bindings.Find(each => each.OutletId == outletId) is not { Record: true } binding)
            return minutes;
        foreach (var hour in readings.Of(station.Mn, PeriodKind.Hour, start, end))
            SetState(hour.Time, TimeSpan.FromHours(1), FindStateInFlags(hour, binding));
        // Some loggers flag the hour only, so minutes that are all N contradict nothing.
        foreach (var hourMinutes in readings.Of(station.Mn, PeriodKind.Minute, start, end).GroupBy(each => each.Time.Hour))
            if (hourMinutes.Any(each => FindStateInFlags(each, binding) is not null))
                foreach (var minute in hourMinutes)
                    SetState(minute.Time, station.MinInterval, FindStateInFlags(minute, binding));
        var stateDuration = TimeSpan.FromMinutes(book.FlagsOn(FlagTable.Edition2025, day)?.StateMinutes ?? 0);
        foreach (var moment in readings.Of(station.Mn, PeriodKind.Realtime, start - stateDuration, end))
        {
            if (moment.Find(PackPacket.StateCode) is not { Flag: 'N', Text: { } sent } value)
                continue;
            var meaning = meanings.FindMeaning(station.Mn, sent, FlagTable.Edition2025, day);
            var several = bindings.Count > 1 || moment.Factors.Count(each => each.Code.StartsWith(PackPacket.StateCode[..4], StringComparison.Ordinal)) > 1;
            SetState(moment.Time.AddSeconds(-moment.Time.Second), stateDuration, meaning.StateMarks is null ? null : new(meaning, value, several));
        }
        return minutes;

        void SetState(DateTimeOffset at, TimeSpan length, ReportedState? state) => minutes.AsSpan(ToMinuteIndex(at)..ToMinuteIndex(at + length)).Fill(state);

        int ToMinuteIndex(DateTimeOffset at) => Math.Clamp((int)(at - start).TotalMinutes, 0, minutes.Length);
    }

    // A mark covers the whole outlet, so a state counts only if no other analyser contradicts it. An analyser that is out of order is ignored.
    private static ReportedState? FindStateInFlags(Reading reading, StationBinding binding)
    {
        var workingFactors = reading
            .Factors.Where(each => UnjudgedFactor.IsPollutant(each.Code) && (binding.Codes.Count == 0 || binding.Codes.Contains(each.Code)))
            .Where(each => each.FlagIsState || SeriesBuilder.IsValid(each.Flag))
            .ToList();
        return
            workingFactors is [{ FlagIsState: true, Meaning: { } meaning } first, ..]
            && workingFactors.TrueForAll(each => each.Meaning?.Standard == meaning.Standard)
            ? new(meaning, first)
            : null;
    }
}
