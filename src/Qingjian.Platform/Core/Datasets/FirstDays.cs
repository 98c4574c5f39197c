using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Datasets;

/// <summary>When the installation came into use.</summary>
public static class FirstDays
{
    /// <summary>The Beijing day of the first activity in this installation; null before that.</summary>
    public static async Task<DateOnly?> FindFirstDay(this ModuleDb db, CancellationToken ct) =>
        await db.Set<Step>().IgnoreQueryFilters().OrderBy(step => step.Position).Select(step => (DateTimeOffset?)step.At).FirstOrDefaultAsync(ct) is { } at
            ? BeijingTime.DayOf(at)
            : null;

    /// <summary>The note for a table or paper whose days begin before the installation came into use; otherwise empty.</summary>
    public static async Task<string> DescribeEarlyDays(this ModuleDb db, DateOnly? from, CancellationToken ct) =>
        (await db.FindFirstDay(ct) ?? db.Today) is var opened && from < opened ? $"（{DescribeOpening(opened)}，更早的记录可能不完整）" : "";

    /// <summary>E.g. 本系统2027年1月5日启用.</summary>
    public static string DescribeOpening(DateOnly opened) => $"本系统{BeijingTime.InChinese(opened)}启用";
}
