using Qingjian.Judgement.Marks;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>The events that a mark raises for the supervision rules: it does not fit the data or the neighbouring marks, or a fault lasts long.</summary>
internal static class MarkEvents
{
    /// <summary>Kinds whose length the supervision rules warn of (事故、故障时长).</summary>
    private static readonly string[] FaultKinds = ["fault", "accident", "device-fault"];

    /// <summary>Publishes each doubt about a mark once: for example, burning while the fire is marked as out, a fault at the very moment of a forecast, or
    /// maintenance that ends as values fall.</summary>
    public static AuditRecord PublishDoubts(
        this AuditRecord audit,
        Mark mark,
        IEnumerable<MarkDoubt> doubts,
        DateTimeOffset now,
        Trust trust,
        TriggerRule? triggers
    )
    {
        foreach (var doubt in doubts)
            if (triggers?.FindForDoubt(doubt.Key, mark.Effect) is { } triggerRule)
                audit.Publish(
                    BuildEvent(
                        $"mark-{mark.Id}-{doubt.Code}",
                        triggerRule.Trigger,
                        mark,
                        now,
                        trust,
                        triggerRule.Colour,
                        $"{mark.Span}的标记“{mark.Name}”与数据或其他标记不符：{doubt.Say}。请核对现场记录后更正标记，属实的提供证明材料。"
                    )
                );
        return audit;
    }

    /// <summary>Publishes a warning that a fault or accident is nearing the longest time that its kind may last.</summary>
    /// <param name="audit">The audit record of the action that makes or changes the mark.</param>
    /// <param name="mark">The mark.</param>
    /// <param name="longest">Hours that one event may last.</param>
    /// <param name="share">Share of it from which the plant is warned.</param>
    /// <param name="now">Now.</param>
    /// <param name="trust">Trust of the rule.</param>
    public static AuditRecord PublishLongFault(this AuditRecord audit, Mark mark, decimal? longest, decimal share, DateTimeOffset now, Trust trust)
    {
        var hours = Math.Round((mark.ToAt - mark.FromAt).TotalHours.ToDecimal(), 1);
        if (!FaultKinds.Contains(mark.Kind) || longest is not { } max || hours < share * max)
            return audit;
        var sentence = string.Create(
            CultureInfo.InvariantCulture,
            $"{mark.Span}标记“{mark.Name}”，已持续{hours:0.#}小时，单次不应超过{max:0.#}小时。请尽快排除，恢复正常运行；如不能恢复，请按规定停运。"
        );
        var lasting = BuildEvent($"mark-{mark.Id}-long", "fault_duration", mark, now, trust, hours > max ? "yellow" : "blue", sentence);
        return audit.Publish(lasting with { Value = hours, Limit = max.ToString("0.#", CultureInfo.InvariantCulture), Unit = "小时" });
    }

    // The event has the day of the mark, and lasts at least until now, because the problem was found now.
    private static SupervisionEvent BuildEvent(string id, string trigger, Mark mark, DateTimeOffset now, Trust trust, string colour, string sentence) =>
        new(id, trigger, mark.OutletId, "", "标记", mark.FromAt, now > mark.ToAt ? now : mark.ToAt, sentence, colour, trust.Word());
}
