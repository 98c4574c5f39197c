using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Incineration;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>With each further day of exceedance in a month a plant is warned while it draws near the number from which its production is restricted (article
/// 10).</summary>
[StoredName("Qingjian.Monitoring.Incineration.ExceedanceDays", Title = "统计焚烧超标天数")]
internal sealed class TellExceedanceDays(ExceedanceDays days, ISources sources, JudgeFurnace furnaces, PublishEvents events) : IHandle<VerdictReached>
{
    public async Task HandleEvent(VerdictReached message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (message.Trigger != "day_exceeded")
            return;
        var day = BeijingTime.DayOf(message.Start);
        if (
            await sources.DutiesOf(message.OutletId, day, ct) is not { } duties
            || furnaces.FindRule(duties) is not ({ }, { ExceedanceDaysAMonth: { } max } rule)
        )
            return;
        var exceededDays = await days.ListThrough(message.EnterpriseId, new(day.Year, day.Month, DateTime.DaysInMonth(day.Year, day.Month)), ct);
        var count = exceededDays.Count;
        // Several days judged at once give the same count, so it is published once, for the last of them.
        if (count > max || !rule.QuotaWarn.Any(share => count >= share * max))
            return;
        var sentence =
            $"{day:yyyy年M月}已有{count}天日均值超标（任一焚烧炉超标即计1天），一个自然月累计{max}天以上的，将责令限制生产或者停产整治（第十条）。"
            + (count < max ? "请查明原因，立即整改。" : "");
        await events.PublishOnce(
            new SupervisionEvent(
                $"days-{message.EnterpriseId}-{day:yyyyMM}-{count}",
                "violation_time",
                message.OutletId,
                "",
                "超标天数",
                BeijingTime.StartOf(exceededDays[^1]),
                BeijingTime.StartOf(exceededDays[^1].AddDays(1)),
                sentence,
                count < max ? "yellow" : "orange",
                rule.Rule.Trust.Word()
            )
            {
                Value = count,
                Limit = max.ToString(System.Globalization.CultureInfo.InvariantCulture),
                LimitName = rule.Rule.Document,
                Unit = "天",
            },
            ct
        );
    }
}
