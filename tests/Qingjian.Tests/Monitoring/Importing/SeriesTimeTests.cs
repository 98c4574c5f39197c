using Qingjian.Monitoring.Importing;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Registry.Contract.Imports;
using Shouldly;
using Xunit;
using static Qingjian.Monitoring.Importing.SeriesColumns;

namespace Qingjian.Tests.Monitoring.Importing;

/// <summary>The periods and the flags in an export of another platform.</summary>
public sealed class SeriesTimeTests
{
    private static readonly string[] Titles = [At, TimeOfDay, Kind, Day, TimeMeaning, Until, MidnightCrossing, Flag];

    // The time, and then the other cells as title=text.
    private static Cells Row(string at, params string[] others)
    {
        var texts = others.Select(each => each.Split('=')).Append([At, at]).ToDictionary(pair => pair[0], pair => pair[1]);
        return new([.. Titles.Select(title => new TemplateColumn(title, ""))], new(2, [.. Titles.Select(title => texts.GetValueOrDefault(title, ""))]));
    }

    [Theory]
    [InlineData("Hour 03-05 07:00", "2026-03-05 07")]
    [InlineData("Hour 03-05 00:00", "2026-03-05 00:00")]
    [InlineData("Hour 03-06 00:00", "2026-03-05 24:00")]
    [InlineData("Day 03-05 00:00", "2026-03-05")]
    [InlineData("Minute 03-05 07:10", "2026-03-05 07:10")]
    [InlineData("Minute 03-05 07:00", "2026-03-05 07:00", "数据类型=分钟值")]
    [InlineData("Hour 03-05 15:00", "2026/3/5 下午3:00")]
    [InlineData("Hour 03-05 14:00", "2026/3/5 下午3:00", "时刻的含义=时段结束")]
    [InlineData("Hour 03-05 07:00", "2026-03-05", "时刻=07:00")]
    [InlineData("Hour 03-05 23:00", "24", "报表日期=2026-03-05", "时刻的含义=时段结束")]
    [InlineData("Hour 03-05 23:00", "23～00", "报表日期=2026-03-05", "时刻的含义=时段结束")]
    [InlineData("Hour 03-05 07:00", "07:00-07:59", "报表日期=2026-03-05")]
    [InlineData("Minute 03-05 07:00", "07:00-07:30", "报表日期=2026-03-05")]
    [InlineData("Minute 03-05 07:50", "07:50-08:00", "报表日期=2026-03-05")]
    [InlineData("Minute 03-05 23:59", "1440", "报表日期=2026-03-05", "数据类型=分钟值", "时刻的含义=时段结束")]
    [InlineData("Minute 03-05 01:01", "61", "报表日期=2026-03-05", "数据类型=分钟值")]
    [InlineData("Day 03-05 00:00", "5日", "报表日期=2026年3月")]
    [InlineData("Hour 03-05 23:00", "2026-03-05 23:00", "结束时间=00:00")]
    [InlineData("Minute 03-05 07:00", "2026-03-05 07:00", "结束时间=07:30")]
    [InlineData("Day 03-05 00:00", "2026-03-05 00:00", "结束时间=2026-03-06 00:00")]
    [InlineData("Day 03-05 00:00", "2026-03-05", "结束时间=2026-03-05")]
    [InlineData(null, "2026-03-05 07:00", "结束时间=07:31")]
    [InlineData(null, "2026-03-05 07:00", "结束时间=2026-03-06 07:00")]
    [InlineData(null, "2026-03-05 07:10", "结束时间=08:10")]
    [InlineData(null, "2026-03-05 07:10", "数据类型=小时值")]
    [InlineData(null, "2026-03-05 07:00", "数据类型=日值")]
    [InlineData(null, "2026-03-05 24:10")]
    [InlineData(null, "2026-03-05 07:60")]
    [InlineData(null, "07-09", "报表日期=2026-03-05")]
    [InlineData(null, "07")]
    [InlineData(null, "")]
    public void A_period_is_read_by_its_start_and_what_is_no_minute_hour_or_day_is_handed_back(string? period, string at, params string[] others)
    {
        var cells = Row(at, others);
        (SeriesTimes.ReadPeriod(cells) is var (start, kind) ? $"{kind} {start:MM-dd HH:mm}" : null).ShouldBe(period);
        cells.IsGood.ShouldBe(period is not null);
    }

    [Theory]
    [InlineData("2026年3月5日 导出时间：2026-04-01", "00:00|01:00", "报表日期=2026年3月5日")]
    [InlineData("2026年3月5日至2026年3月6日", "00:00|01:00", "")]
    [InlineData("2026年3月", "1日|2日", "报表日期=2026年3月")]
    [InlineData("2026年3月5日", "2026-03-05 01:00|2026-03-05 02:00", "")]
    [InlineData("", "1|2|24", "时刻的含义=时段结束")]
    [InlineData("", "0|1|24", "")]
    [InlineData("", "08:00|23:00|00:00|07:00", "跨日的读法=从08:00排到次日")]
    [InlineData("", "07:00|00:00|23:00|08:00", "跨日的读法=从08:00排到次日")]
    [InlineData("", "00:00|00:10|00:20", "数据类型=分钟值")]
    [InlineData("", "2026-03-05 00:00|2026-03-06 00:00", "数据类型=每天只有0点的值")]
    [InlineData("", "2026-03-05 00:00", "")]
    [InlineData("", "46086|46086.5", "数据类型=小时值")]
    [InlineData("日均值", "2026-03-05 01:00|2026-03-05 02:00", "数据类型=标题写着日均值")]
    [InlineData("小时均值", "2026-03-05 01:00|2026-03-05 02:00", "")]
    public void The_whole_column_and_the_title_tell_what_a_single_cell_cannot(string title, string times, string told)
    {
        var facts = new Dictionary<string, string>();
        SeriesTimes.AddFacts(facts, new([title], [("时间", At)], _ => times.Split('|')));
        string.Join(' ', facts.Select(fact => $"{fact.Key}={fact.Value}")).ShouldBe(told);
    }

    [Theory]
    [InlineData("21.3", "21.3", "")]
    [InlineData("21.3(N)", "21.3", "N")]
    [InlineData("21.3 D", "21.3", "D")]
    [InlineData("0.05(L)", "0.05(L)", "")]
    [InlineData("停运", "", "停运")]
    [InlineData("未检出", "未检出", "")]
    [InlineData("", "", "")]
    public void A_flag_stands_behind_a_value_or_in_its_place(string cell, string value, string flag) => ImportFlags.Split(cell).ShouldBe((value, flag));

    [Theory]
    [InlineData("停产", "F", false)]
    [InlineData("校准(C)", "C", false)]
    [InlineData("缺测", null, false)]
    [InlineData("", null, false)]
    [InlineData("校准(N)", null, true)]
    [InlineData("可疑", null, true)]
    public void A_word_for_a_flag_is_known_or_asked_about(string typed, string? flag, bool asked)
    {
        var cells = Row("");
        (ImportFlags.ParseFlag(cells, typed, out var unknown), unknown, cells.IsGood).ShouldBe((flag, asked ? typed : null, !asked));
    }
}
