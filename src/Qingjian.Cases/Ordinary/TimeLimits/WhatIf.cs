using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.TimeLimits;

/// <summary>假如某日送达: calculates the deadlines that would follow from an event on a hypothetical day. Stores nothing and involves no case.</summary>
internal static class WhatIf
{
    private const int MaxPausedDays = 3_650;

    /// <summary>A limit that counts days.</summary>
    /// <param name="Key">Key of <c>law/deadlines</c>.</param>
    /// <param name="Name">Chinese.</param>
    /// <param name="Event">What it is counted from, or back from.</param>
    /// <param name="Length">For example 5个工作日.</param>
    /// <param name="Extensions">How often it can be extended.</param>
    /// <param name="Pauses">Whether there are days that it does not count.</param>
    internal sealed record Limit(string Key, string Name, string Event, string Length, int Extensions, bool Pauses);

    /// <param name="Key">The limit; those that begin with the same event are answered too.</param>
    /// <param name="On">Beijing day of the event.</param>
    /// <param name="Extensions">How many extensions of this limit are granted.</param>
    /// <param name="PausedDays">Days right after the event that it does not count.</param>
    internal sealed record Question(string Key, DateOnly On, int Extensions = 0, int PausedDays = 0);

    /// <param name="Name">The limit.</param>
    /// <param name="Length">For example 5个工作日.</param>
    /// <param name="DueOn">Its last day; null if the calendar does not cover that day.</param>
    /// <param name="Provisional">It rests on a year without an official notice.</param>
    /// <param name="Why">The steps of the calculation.</param>
    internal sealed record Answer(string Name, string Length, DateOnly? DueOn, bool Provisional, Why Why);

    public static void Map(RouteGroupBuilder clocks)
    {
        clocks.MapGet("/limits", ListLimits).Requires(Permission.SignedIn).WithSummary("可以试算的期限");
        clocks.MapGet("/what-if", CalculateDeadlines).Requires(Permission.SignedIn).WithSummary("试算期限：假如某日送达");
    }

    private static Ok<List<Limit>> ListLimits(Clocks clocks, TimeProvider time) =>
        TypedResults.Ok(
            DayBasedRules(clocks.Limits(BeijingTime.DayOf(time.GetUtcNow())))
                .Select(rule => new Limit(rule.Key, rule.Name, EventOf(rule), rule.LimitInChinese, ExtensionSteps(rule).Count, rule.Pauses.Count > 0))
                .ToList()
        );

    private static Outcome<List<Answer>> CalculateDeadlines([AsParameters] Question asked, Rulebook book)
    {
        if (asked.On.Year > 9000 || book.DeadlinesOn(asked.On) is not { } table)
            return Refusal.OfField("what-if-day", "on", "该日没有适用的期限表，请另选日期。");
        if (DayBasedRules(table).FirstOrDefault(rule => rule.Key == asked.Key) is not { } limit)
            return Refusal.OfField("what-if-limit", "key", "未找到该期限，请从列表中选择。");
        if (asked.Extensions < 0 || asked.Extensions > ExtensionSteps(limit).Count)
            return Refusal.OfField(
                "extension-not-listed",
                "extensions",
                $"“{limit.Name}”依法最多延长{ExtensionSteps(limit).Count}次（{limit.Source}），请改正次数。"
            );
        if (asked.PausedDays < 0 || asked.PausedDays > (limit.Pauses.Count > 0 ? MaxPausedDays : 0))
            return Refusal.OfField("pause-not-listed", "pausedDays", $"“{limit.Name}”不能扣除{asked.PausedDays}日（{limit.Source}），请改正天数。");
        var mainRequest = new DeadlineRequest(limit.Key, asked.On)
        {
            Extensions = [.. ExtensionSteps(limit).Take(asked.Extensions).Select(step => new ExtensionGrant(step))],
            Pauses = asked.PausedDays == 0 ? [] : [new(asked.On.AddDays(1), asked.On.AddDays(asked.PausedDays + 1), limit.Pauses[0].Reason)],
        };
        var others = DayBasedRules(table).Where(rule => rule.Key != limit.Key && EventOf(rule) == EventOf(limit));
        return others.Select(rule => BuildAnswer(rule, new(rule.Key, asked.On))).Prepend(BuildAnswer(limit, mainRequest)).ToList();

        Answer BuildAnswer(DeadlineRule rule, DeadlineRequest request)
        {
            var answer = book.Deadlines.Compute(request);
            var why = DeadlineWhy.Of(answer, new WhyInput(EventOf(rule), BeijingTime.InChinese(asked.On)));
            return new(rule.Name, rule.LimitInChinese, (answer as DeadlineAnswer.Known)?.Deadline.End, answer.IsProvisional(), why);
        }
    }

    private static IEnumerable<DeadlineRule> DayBasedRules(DeadlineTable table) =>
        table.All.Where(rule => rule.Calendar is not (DeadlineCalendar.Clock or DeadlineCalendar.Rate));

    private static List<int> ExtensionSteps(DeadlineRule rule) => [.. rule.Extensions.Where(each => each.Kind == "extend").Select(each => each.Step).Order()];

    private static string EventOf(DeadlineRule rule) => rule.Backwards ? rule.EventTo : rule.EventFrom;
}
