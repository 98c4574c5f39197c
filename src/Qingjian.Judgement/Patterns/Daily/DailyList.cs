using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Judgement.Patterns.Daily;

/// <summary>Where the matter of one outlet and cause stands.</summary>
public enum MorningStage
{
    /// <summary>The data speak against the enterprise's answer.</summary>
    [Label("答复与数据不符", Tone.Bad)]
    Contradicted,

    /// <summary>The time for an answer is over.</summary>
    [Label("逾期未答", Tone.Bad)]
    Unanswered,

    /// <summary>The answer waits for a decision.</summary>
    [Label("已答复", Tone.Blue)]
    Answered,

    /// <summary>Nobody has done anything yet.</summary>
    [Label("未询问")]
    Unasked,

    /// <summary>The enterprise still has time to answer.</summary>
    [Label("等答复", Tone.Near)]
    Asked,

    /// <summary>The matter was handed to enforcement as a clue.</summary>
    [Label("已转线索", Tone.Accent)]
    Clue,

    /// <summary>It was declared usual until a day.</summary>
    [Label("属正常", Tone.Good)]
    Normal,

    /// <summary>A question of maintenance whose supervision order is closed.</summary>
    [Label("督办已办结", Tone.Good)]
    Settled,
}

/// <summary>A matter, as far as its place on the list depends on it.</summary>
/// <param name="Key">Names its outlet and cause.</param>
/// <param name="Score">By <see cref="ScoreMatters"/>.</param>
/// <param name="MayBeClue">False for a question of maintenance.</param>
/// <param name="Stage">Where it stands.</param>
public sealed record DailyCandidate(string Key, decimal Score, bool MayBeClue, MorningStage Stage);

/// <summary>Chooses the matters that the monitoring centre decides today (今日核实).</summary>
public static class DailyList
{
    /// <summary>Most matters of one day.</summary>
    public const int Size = 10;

    /// <summary>Matters of lower priority, such as a single gap, are trivial and are not used to fill the list on a quiet day.</summary>
    public const decimal MinPriority = 0.25m;

    /// <summary>Whether the next step is the bureau's.</summary>
    public static bool NeedsDecision(this MorningStage stage) =>
        stage is MorningStage.Contradicted or MorningStage.Unanswered or MorningStage.Answered or MorningStage.Unasked;

    /// <summary>The score, raised for a matter that was begun, so that it gets finished. A question of maintenance counts half.</summary>
    public static decimal Priority(decimal score, bool mayBeClue, MorningStage stage = MorningStage.Unasked)
    {
        var progressBonus = stage switch
        {
            MorningStage.Contradicted => 0.5m,
            MorningStage.Unanswered => 0.4m,
            MorningStage.Answered => 0.3m,
            _ => 0m,
        };
        return (score + progressBonus) * (mayBeClue ? 1m : 0.5m);
    }

    /// <summary>The keys of today's matters, in their order.</summary>
    /// <param name="matters">All matters of the area.</param>
    /// <param name="savedKeys">The list on which somebody has worked today. Its matters keep their places, decided or not, so the list can be finished.</param>
    public static IReadOnlyList<string> Choose(IEnumerable<DailyCandidate> matters, IReadOnlyList<string> savedKeys) =>
        [
            .. savedKeys
                .Union(
                    matters
                        .Where(matter => matter.Stage.NeedsDecision())
                        // A fault that the plant has explained, and that has not continued, is not listed a second time.
                        .Where(matter => matter.MayBeClue || matter.Stage != MorningStage.Answered)
                        .Select(matter => (matter.Key, Priority: Priority(matter.Score, matter.MayBeClue, matter.Stage)))
                        .Where(matter => matter.Priority >= MinPriority)
                        .OrderByDescending(matter => matter.Priority)
                        .ThenBy(matter => matter.Key, StringComparer.Ordinal)
                        .Select(matter => matter.Key)
                )
                .Take(Size),
        ];
}
