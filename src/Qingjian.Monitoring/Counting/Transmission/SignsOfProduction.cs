using Qingjian.Monitoring.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>停产 or 关闭 in a firm's file excuses missing hours only while its own logger does not say otherwise.</summary>
internal static class SignsOfProduction
{
    /// <summary>True if some hour has a normal value above zero and no factor flagged as stopped.</summary>
    public static bool AppearIn(IEnumerable<Reading> hours) =>
        hours.Any(hour => hour.Factors.Any(factor => factor is { Flag: 'N', Value: > 0 }) && hour.Factors.All(factor => factor.Flag != 'F'));

    /// <summary>Whether the hours of the given loggers on a Beijing day show production.</summary>
    public static bool AppearOn(DateOnly day, IEnumerable<string> mns, IReadings readings) =>
        AppearIn(mns.SelectMany(mn => readings.Of(mn, PeriodKind.Hour, BeijingTime.StartOf(day), BeijingTime.StartOf(day.AddDays(1)))));
}
