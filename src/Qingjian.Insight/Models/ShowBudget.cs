using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Models;

/// <summary>误报预算: the groundless clues that a bureau accepts per 100 outlets and month, the threshold that follows, and what its officers found.</summary>
internal static class ShowBudget
{
    private const int MonthsShown = 6;

    /// <param name="Budget">Null where the bureau set the threshold itself, or the version has no budgets.</param>
    internal sealed record Setting(DateOnly From, decimal? Budget, decimal ClueFrom);

    /// <summary>The clues that the score raised automatically in one month, by outcome.</summary>
    /// <param name="Unknown">Still open, or handed to another authority.</param>
    /// <param name="Groundless">Unfounded and dismissed ones per 100 of today's outlets; null without outlets, or before any has a verdict.</param>
    internal sealed record Month(DateOnly First, int Clues, int Found, int Unfounded, int Dismissed, int Unknown, decimal? Groundless);

    /// <param name="Coming">A version that is enacted and begins later.</param>
    /// <param name="OwnModels">The bureau changed weights or thresholds of models, so the budget choices were measured with different ones.</param>
    /// <param name="Outlets">The number of monitored outlets in the caller's area.</param>
    /// <param name="Months">The current month first, omitting empty months before the system was installed.</param>
    internal sealed record Answer(
        Setting Present,
        Setting? Coming,
        IReadOnlyList<ClueBudget> Choices,
        bool OwnModels,
        int Outlets,
        IReadOnlyList<Month> Months
    );

    public static async Task<Ok<Answer>> Handle(InsightDb db, ISources sources, IModelClues clues, Rulebook book, CancellationToken ct)
    {
        var (newest, currentMonth) = (book.PatternVersions[^1], StartOfMonth(db.Today));
        var outlets = (await sources.MonitoredOutlets(ct)).Count;
        var cluesByMonth = (await clues.ListClues(new(From: currentMonth.AddMonths(1 - MonthsShown)), ct))
            .Where(clue => clue.ToldAt is not null)
            .ToLookup(clue => StartOfMonth(BeijingTime.DayOf(clue.RegisteredAt)));
        var firstMonth = StartOfMonth(await db.FindFirstDay(ct) ?? db.Today);
        var months = Enumerable
            .Range(0, MonthsShown)
            .Select(back => currentMonth.AddMonths(-back))
            .Where(first => first >= firstMonth || cluesByMonth.Contains(first));
        return TypedResults.Ok(
            new Answer(
                ToSetting(book.PatternsOn(db.Today) ?? newest),
                newest.Rule.InForceFrom > db.Today ? ToSetting(newest) : null,
                newest.Scoring?.Budgets ?? [],
                newest.Shipped?.Patterns.Values.Any(check => IsCustomised(check, newest.Find(check.Code))) ?? false,
                outlets,
                [.. months.Select(first => SummariseMonth(first, [.. cluesByMonth[first]], outlets))]
            )
        );
    }

    private static DateOnly StartOfMonth(DateOnly day) => new(day.Year, day.Month, 1);

    private static bool IsCustomised(Pattern shipped, Pattern? own) => own is null || own.Weight != shipped.Weight || own.Numbers.Except(shipped.Numbers).Any();

    private static Setting ToSetting(PatternRule rule) =>
        new(rule.Rule.InForceFrom, rule.WithBudget(rule.Scoring?.DefaultBudget).ClueFrom == rule.ClueFrom ? rule.Scoring?.DefaultBudget : null, rule.ClueFrom);

    private static Month SummariseMonth(DateOnly first, List<ModelClue> clues, int outlets)
    {
        var (found, unfounded) = (clues.Count(clue => clue.Found == true), clues.Count(clue => clue.Found == false));
        var dismissed = clues.Count(clue => clue.Verdict is ModelVerdict.Dismissed);
        var withVerdict = found + unfounded + dismissed;
        decimal? groundless = outlets == 0 || withVerdict == 0 ? null : Math.Round(100m * (unfounded + dismissed) / outlets, 1);
        return new(first, clues.Count, found, unfounded, dismissed, clues.Count - withVerdict, groundless);
    }
}
