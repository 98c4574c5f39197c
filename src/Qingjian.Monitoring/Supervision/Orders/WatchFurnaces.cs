using Qingjian.Judgement;
using Qingjian.Judgement.Incineration;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Incineration;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Looks at every furnace while its day goes on: low five-minute means as they arrive, and accounts as marks use them up. The sixth low mean of a day
/// is a breach whatever the rest of the day brings, so the bureau is told at once; the verdict follows with the close of the day, when its marks are
/// known.</summary>
[Job("焚烧炉温监视")]
internal sealed class WatchFurnaces(
    Rulebook book,
    ISources sources,
    IStations stations,
    JudgeFurnace furnaces,
    FurnaceYears years,
    FurnaceSlots slots,
    PublishEvents tell,
    TimeProvider clock
) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var day = BeijingTime.DayOf(now);
        if (book.SupervisionOn(day) is null)
            return;
        var furnaceOutlets = await sources.OutletsUnder(standard => book.MarksOn([standard], day)?.Incineration is not null, ct);
        foreach (var duties in (await sources.DutiesOf([.. furnaceOutlets.Where(outlet => stations.ListForOutlet(outlet).Count > 0)], day, ct)).Values)
        {
            if (furnaces.FindRule(duties) is not var (catalogue, rule))
                continue;
            var year = await years.CalculateYear(duties.Outlet.Id, catalogue, rule, day, ct);
            await WatchTemperatures(duties.Outlet, day, year, rule, ct);
            foreach (var use in year.Accounts.Where(use => use.Period == use.Account.PeriodOf(day.ToDateTime(TimeOnly.MinValue))))
                await WatchAccount(duties.Outlet, use, rule, now, ct);
        }
    }

    private async Task WatchTemperatures(SourceOutlet outlet, DateOnly day, FurnaceYear year, IncinerationRule rule, CancellationToken ct)
    {
        var low = FurnaceTemperature.Judge(day, slots.ReadMeans(outlet.Id, day, await furnaces.LoadSpareProbes(outlet.Id, ct)), year, rule);
        var begin = BeijingTime.StartOf(day);
        var summary = $"{BeijingTime.InChinese(day)}，焚烧炉炉膛温度5分钟均值低于{rule.FurnaceCelsius:0.##}℃的已有{low.Low.Count}个";
        if (low.Outcome == LowTemperatureOutcome.Clue)
            await tell.PublishOnce(
                BuildEvent(
                    $"low-{outlet.Id}-{day:yyyyMMdd}-beyond",
                    "low_temperature_day",
                    $"{summary}，超过一日内允许的{rule.LowSlotsAllowed}个（第十一条）。请立即查明原因，使炉温恢复；属于启停炉、故障等情形的请在规定时限内标记。",
                    "orange"
                ),
                ct
            );
        else
        {
            await tell.PublishEnd(
                "low_temperature_day",
                outlet.Id,
                FurnaceVerdict.TemperatureCode,
                $"标记后当日计入的低温5分钟均值为{low.Low.Count}个，在允许次数之内",
                ct
            );
            if (rule.LowSlotsWarn.Where(count => low.Low.Count >= count).DefaultIfEmpty(0).Max() is > 0 and var step)
                await tell.PublishOnce(
                    BuildEvent(
                        $"low-{outlet.Id}-{day:yyyyMMdd}-{step}",
                        "low_temperature",
                        $"{summary}，一日内允许不超过{rule.LowSlotsAllowed}个。请立即调整工况，使炉温恢复。",
                        "yellow"
                    ),
                    ct
                );
            else
                await tell.PublishEnd("low_temperature", outlet.Id, FurnaceVerdict.TemperatureCode, "标记后当日计入的低温5分钟均值在提醒次数之内", ct);
        }

        // The event starts at midnight, like the verdict of the day, so that the verdict later replaces it.
        SupervisionEvent BuildEvent(string id, string trigger, string sentence, string colour) =>
            new(
                id,
                trigger,
                outlet.Id,
                FurnaceVerdict.TemperatureCode,
                FurnaceVerdict.NameOf(FurnaceVerdict.TemperatureCode)!,
                begin,
                BeijingTime.InstantOf(low.Low[^1].AddMinutes(5)),
                sentence,
                colour,
                rule.Rule.Trust.Word()
            )
            {
                Value = low.Low.Count,
                Limit = rule.LowSlotsAllowed.ToString(System.Globalization.CultureInfo.InvariantCulture),
                LimitName = rule.Rule.Document,
                Unit = "个",
            };
    }

    // What is left out of means has its own verdict (article 12); these are the accounts of article 10.
    private async Task WatchAccount(SourceOutlet outlet, AccountUse use, IncinerationRule rule, DateTimeOffset now, CancellationToken ct)
    {
        if (rule.Marks.Any(mark => mark.Account == use.Account && mark.Effect == FurnaceEffect.LeftOut))
            return;
        var (hours, factor) = (use.Account.Minutes / 60, $"account-{use.Account.Code}");
        var summary =
            $"“{use.Account.Name}”{(use.Account.Period == AccountPeriod.Year ? $"{use.Period.Year}年" : "本季度")}已用{use.Used / 60m:0.#}小时，允许{hours}小时";
        if (use.Beyond > 0)
        {
            await tell.PublishOnce(
                BuildEvent(
                    $"beyond-{outlet.Id}-{use.Account.Code}-{use.Period:yyyyMMdd}",
                    "quota_exceeded",
                    $"{summary}，另有{use.Beyond / 60m:0.#}小时的标记超出，超出部分照常判定（第十条）。",
                    "orange"
                ),
                ct
            );
            return;
        }
        if (rule.QuotaWarn.Where(share => use.Share >= share).DefaultIfEmpty(0).Max() is > 0 and var passed)
            await tell.PublishOnce(
                BuildEvent(
                    FormattableString.Invariant($"quota-{outlet.Id}-{use.Account.Code}-{use.Period:yyyyMMdd}-{passed * 100:0}"),
                    "quota_running_out",
                    $"{summary}，已达到{passed * 100:0}%。用完之后的时段照常判定，请合理安排检修和启停炉。",
                    passed >= 1 ? "yellow" : "blue"
                ),
                ct
            );

        SupervisionEvent BuildEvent(string id, string trigger, string sentence, string colour) =>
            new(id, trigger, outlet.Id, factor, use.Account.Name, now, now, sentence, colour, rule.Rule.Trust.Word())
            {
                Value = Math.Round((use.Used + use.Beyond) / 60m, 1),
                Limit = hours.ToString(System.Globalization.CultureInfo.InvariantCulture),
                LimitName = rule.Rule.Document,
                Unit = "小时",
            };
    }
}
