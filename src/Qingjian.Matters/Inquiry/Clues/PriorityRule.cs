using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>What makes a clue urgent, as <c>law/clue-priority</c> says: points, added up.</summary>
internal sealed record PriorityRule(
    int UrgentFrom,
    int CriticalFrom,
    int KeyUnitPoints,
    int RepeatDays,
    int RepeatClues,
    int RepeatPoints,
    IReadOnlyList<PriorityRule.CodePoints> Sources,
    IReadOnlyList<PriorityRule.CodePoints> Elements,
    IReadOnlyList<PriorityRule.ExcessPoints> Excess
)
{
    /// <param name="Code">A source, a sub-source or an element.</param>
    internal sealed record CodePoints(string Code, int Points);

    /// <param name="TimesOver">The points apply from this excess upwards; 1 means twice the limit.</param>
    internal sealed record ExcessPoints(decimal TimesOver, int Points);

    /// <summary>Pure: the points of a clue, each with its reason.</summary>
    /// <param name="clue">The clue.</param>
    /// <param name="clueSources">Names of sources and elements.</param>
    /// <param name="isKeyUnit">Its enterprise is a key unit.</param>
    /// <param name="earlierClues">Clues on its enterprise within <see cref="RepeatDays"/>, without those dismissed or found untrue.</param>
    public IReadOnlyList<Weight> Weigh(NewClue clue, ClueSources clueSources, bool isKeyUnit, int earlierClues)
    {
        var times = clue is { FactValue: { } value, FactLimit: > 0 and var limit } ? (value - limit) / limit : 0;
        Weight[] all =
        [
            new(
                $"来源为{clueSources.DescribeSource(clue.SourceCode, clue.SourceSubcode)}",
                Sources.Where(each => each.Code == clue.SourceCode || each.Code == clue.SourceSubcode).Max(each => (int?)each.Points) ?? 0
            ),
            new($"涉及{clueSources.DescribeElement(clue.Element)}", Elements.FirstOrDefault(each => each.Code == clue.Element)?.Points ?? 0),
            new($"超标{times:0.##}倍", Excess.Where(each => times >= each.TimesOver).Max(each => (int?)each.Points) ?? 0),
            new("重点排污单位", isKeyUnit ? KeyUnitPoints : 0),
            new($"{RepeatDays}天内已有{earlierClues}条线索", earlierClues >= RepeatClues ? RepeatPoints : 0),
        ];
        return [.. all.Where(each => each.Points > 0)];
    }

    /// <summary>The priority that a number of points gives.</summary>
    public TaskPriority ToPriority(int points) =>
        points >= CriticalFrom ? TaskPriority.Critical
        : points >= UrgentFrom ? TaskPriority.Urgent
        : TaskPriority.Normal;
}

/// <summary>One reason why a clue is urgent.</summary>
internal sealed record Weight(string Why, int Points);
