namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>A judged value in an export: four decimals, and eight below 1, where traces such as mercury lie.</summary>
internal static class ExportedValue
{
    public static decimal? Round(decimal? value) => value is { } exact ? decimal.Round(exact, Math.Abs(exact) < 1 ? 8 : 4) : null;
}
