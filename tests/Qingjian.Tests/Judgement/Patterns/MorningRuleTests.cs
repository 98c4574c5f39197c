using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Judgement.QuietOutlet;

namespace Qingjian.Tests.Judgement;

/// <summary>The rules of docs/rules/monitoring/morning-list.md: what ends 属正常, and which matters are the ten of a day.</summary>
public sealed class MorningRuleTests
{
    private static readonly PatternRule Rule = Given.Newest;
    private static readonly PatternHit Fall = new("P35", Cod, Onset, Onset.AddDays(1), 9m, 4.5m, 0.6m, "") { Falls = true, FellTo = 30 };
    private static readonly PatternHit Rise = Fall with { Falls = false, FellTo = null };

    private static ScoredMatter Matter(params PatternHit[] hits) => new(Rule.CauseOf(Fall.Code), 0.5m, MayBeClue: true, [], hits);

    [Theory]
    [InlineData(0.7, 30, true)]
    [InlineData(0.71, 30, false)]
    [InlineData(0.1, 20, true)]
    [InlineData(0.1, 19.9, false)]
    public void A_hit_is_usual_up_to_a_tenth_above_the_gravest_and_a_third_below_the_lowest_accepted_one(double score, double level, bool covered) =>
        UsualHits
            .Of(Matter(Fall with { FellTo = 33 }, Fall with { Score = 0.2m }))
            .Covers(Fall with { Score = score.ToDecimal(), FellTo = level.ToDecimal() })
            .ShouldBe(covered);

    [Fact]
    public void An_accepted_rise_excuses_no_fall_and_nothing_excuses_another_check_or_factor()
    {
        var unsided = Rise with { Falls = null };
        PatternHit[] later = [Fall, Rise, unsided, Fall with { Code = "P36" }, Fall with { Factor = Ammonia }];
        later.Select(UsualHits.Of(Matter(Fall)).Covers).ShouldBe([true, true, true, false, false]);
        later.Select(UsualHits.Of(Matter(unsided)).Covers).ShouldBe([true, true, true, false, false]);
        later.Select(UsualHits.Of(Matter(Rise)).Covers).ShouldBe([false, true, false, false, false]);
        UsualHits.IsDeeper(-1, earlier: 0).ShouldBeFalse();
    }

    [Fact]
    public void A_matter_is_worse_once_its_new_hits_reach_half_a_clue_or_it_may_become_a_clue()
    {
        var usual = UsualHits.Of(Matter(Fall));
        var half = Fall with { Factor = Ammonia, Score = Rule.ClueFrom / 2 / Rule.Find(Fall.Code)!.Weight };
        Worsening(usual, Fall).ShouldBeNull();
        Worsening(usual, Fall, half with { Score = half.Score - 0.01m }).ShouldBeNull();
        Worsening(usual, Fall, half).ShouldBe("出现了当时没有的异常");
        Worsening(usual, Fall with { Score = 1 }).ShouldBe("异常的幅度变大了");
        var question = Matter(Fall) with { MayBeClue = false };
        Worsening(UsualHits.Of(question), Fall).ShouldBe("持续的时间过长");
        UsualHits.Of(question).DescribeWorsening(question, Fall.To, Rule).ShouldBeNull();

        static string? Worsening(UsualHits accepted, params PatternHit[] hits) => accepted.DescribeWorsening(Matter(hits), Fall.To, Rule);
    }

    [Theory]
    [InlineData(MorningStage.Contradicted, true, 0.7)]
    [InlineData(MorningStage.Unanswered, true, 0.6)]
    [InlineData(MorningStage.Answered, true, 0.5)]
    [InlineData(MorningStage.Unasked, true, 0.2)]
    [InlineData(MorningStage.Unanswered, false, 0.3)]
    public void A_begun_matter_rises_and_a_question_of_maintenance_counts_half(MorningStage stage, bool mayBeClue, double priority) =>
        DailyList.Priority(0.2m, mayBeClue, stage).ShouldBe(priority.ToDecimal());

    [Theory]
    [InlineData(MorningStage.Unasked, true, 0.25, true)]
    [InlineData(MorningStage.Unasked, true, 0.24, false)]
    [InlineData(MorningStage.Unasked, false, 0.49, false)]
    [InlineData(MorningStage.Unanswered, false, 0.1, true)]
    [InlineData(MorningStage.Contradicted, false, 0, true)]
    [InlineData(MorningStage.Answered, true, 0, true)]
    [InlineData(MorningStage.Answered, false, 1, false)]
    [InlineData(MorningStage.Asked, true, 1, false)]
    [InlineData(MorningStage.Clue, true, 1, false)]
    [InlineData(MorningStage.Normal, true, 1, false)]
    [InlineData(MorningStage.Settled, true, 1, false)]
    public void Only_what_waits_for_the_bureau_and_is_not_trivial_is_listed(MorningStage stage, bool mayBeClue, double score, bool listed) =>
        DailyList.Choose([new("a", score.ToDecimal(), mayBeClue, stage)], []).Count.ShouldBe(listed ? 1 : 0);

    [Fact]
    public void The_ten_gravest_are_listed_and_a_list_that_was_begun_keeps_its_places()
    {
        var matters = "lkjihgfedcba".Select(key => new DailyCandidate($"{key}", key == 'k' ? 0.9m : 0.5m, MayBeClue: true, MorningStage.Unasked)).ToList();
        string.Concat(DailyList.Choose(matters, [])).ShouldBe("kabcdefghi");
        string.Concat(DailyList.Choose(matters, ["z", "c"])).ShouldBe("zckabdefgh");
    }
}
