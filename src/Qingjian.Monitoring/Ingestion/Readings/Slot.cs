using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Readings are stored on disk by kind, then by time slot, then by station. Readings that arrive together are stored together, and one station's
/// series takes one index lookup per slot.</summary>
internal static class Slot
{
    /// <summary>Length in seconds.</summary>
    public static int Length(PeriodKind kind) =>
        kind switch
        {
            PeriodKind.Hour or PeriodKind.Sample or PeriodKind.StandardCheck => 3600,
            PeriodKind.Day or PeriodKind.FacilityDay => 86400,
            PeriodKind.FiveMinute => 300,
            _ => 60,
        };

    /// <summary>The slot of a moment in seconds of Beijing time since 1970.</summary>
    public static long Of(PeriodKind kind, long time) => time / Length(kind);

    /// <summary>The Beijing day of a slot, in days since 1970.</summary>
    public static long DayOf(PeriodKind kind, long slot) => slot * Length(kind) / 86_400;
}
