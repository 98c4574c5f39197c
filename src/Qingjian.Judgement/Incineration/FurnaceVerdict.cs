using System.Globalization;
using Qingjian.Judgement.Exceedance;

namespace Qingjian.Judgement.Incineration;

/// <summary>The verdicts on a furnace and day under articles 7, 11 and 12 of Order No. 10, in addition to those on its factors.</summary>
public static class FurnaceVerdict
{
    /// <summary>Code under which the furnace temperature is judged (HJ 212-2017).</summary>
    public const string TemperatureCode = "a01901";

    /// <summary>The code under which the hours without valid data are judged. It is this program's own, not a code of the protocol.</summary>
    public const string UpkeepCode = "cems-upkeep";

    /// <summary>Chinese name of what is judged; null for a usual factor.</summary>
    public static string? NameOf(string code) =>
        code switch
        {
            TemperatureCode => "炉膛温度",
            UpkeepCode => "CEMS维护、数据无效时长",
            _ => null,
        };

    /// <summary>The day's low five-minute means.</summary>
    public static Verdict BuildVerdict(string subject, LowTemperatureDay day, IncinerationRule rule)
    {
        var allMissing = day.Missing == 288;
        var (outcome, reason) = allMissing
            ? (VerdictOutcome.NotJudged, "missing")
            : day.Outcome switch
            {
                LowTemperatureOutcome.Clue => (VerdictOutcome.Exceeded, "furnace-low"),
                LowTemperatureOutcome.Warning => (VerdictOutcome.Warning, "furnace-low-warning"),
                _ => (VerdictOutcome.Compliant, "compliant"),
            };
        var working = new List<string> { day.Because };
        if (day.Low.Count > 0)
            working.Add($"计入的时段：{string.Join('、', day.Low.Select(slot => slot.ToString("HH:mm", CultureInfo.InvariantCulture)))}");
        working.Add(
            $"一日内超过{rule.LowSlotsAllowed}个5分钟均值低于{VerdictJson.FormatNumber(rule.FurnaceCelsius)}℃的，属于未按照国家有关规定采取有利于减少持久性有机污染物排放的技术方法和工艺（第十一条）"
        );
        var conclusion = reason switch
        {
            "missing" => "没有收到炉膛温度数据，不能判定",
            "furnace-low" => "属于未按照国家有关规定采取有利于减少持久性有机污染物排放的技术方法和工艺的情形",
            "furnace-low-warning" => "接近允许的次数，请立即调整工况",
            _ => "符合要求",
        };
        return DayFinding.BuildVerdict(
            subject,
            TemperatureCode,
            day.Day,
            outcome,
            reason,
            allMissing ? null : day.Low.Count,
            "low-slots",
            "个",
            rule.LowSlotsAllowed,
            "第七条、第十一条",
            rule.Rule,
            working,
            [],
            $"{BeijingTime.InChinese(day.Day)}，{day.Because}，{conclusion}。"
        );
    }

    /// <summary>The quarter's hours without valid data. They are a violation only once, on the day on which the allowance is exceeded.</summary>
    public static Verdict BuildVerdict(string subject, CemsUpkeep upkeep, IncinerationRule rule)
    {
        // A warning share is reached at equality, but the allowance is exceeded only beyond it.
        var reachedShare = rule
            .QuotaWarn.Where(share => upkeep.Before < share * upkeep.Allowed && upkeep.Total >= share * upkeep.Allowed)
            .DefaultIfEmpty(0)
            .Max();
        var (outcome, reason) =
            upkeep.Before <= upkeep.Allowed && upkeep.Total > upkeep.Allowed ? (VerdictOutcome.Exceeded, "upkeep-beyond")
            : reachedShare > 0 ? (VerdictOutcome.Warning, "upkeep-warning")
            : (VerdictOutcome.Compliant, "compliant");
        var (total, allowed) = (FormatHours(upkeep.Total), FormatHours(upkeep.Allowed));
        var summary =
            $"本季度（自{BeijingTime.InChinese(upkeep.Quarter)}起）CEMS维护标记{FormatHours(upkeep.Marked)}小时，未标记的缺失、无效{FormatHours(upkeep.Unmarked)}小时，合计{total}小时，允许{allowed}小时";
        List<string> working = [summary, $"当日开始时合计{FormatHours(upkeep.Before)}小时；停运和豁免时段不计（第十二条，M33、M34）"];
        var conclusion = reason switch
        {
            "upkeep-beyond" => "当日超过允许时长，属于未保证自动监测设备正常运行的情形",
            "upkeep-warning" => $"已达到允许时长的{reachedShare * 100:0}%，请尽快恢复设备正常运行",
            _ => upkeep.Total > upkeep.Allowed ? "此前已超过允许时长" : "在允许时长之内",
        };
        return DayFinding.BuildVerdict(
            subject,
            UpkeepCode,
            upkeep.Day,
            outcome,
            reason,
            Math.Round(upkeep.Total / 60m, 1),
            "hours",
            "小时",
            upkeep.Allowed / 60,
            "第十二条",
            rule.Rule,
            working,
            [],
            $"{BeijingTime.InChinese(upkeep.Day)}，{summary}，{conclusion}。"
        );
    }

    private static string FormatHours(int minutes) => VerdictJson.FormatNumber(Math.Round(minutes / 60m, 1));
}
