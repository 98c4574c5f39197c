using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Judgement.QuietOutlet;

namespace Qingjian.Tests.Judgement;

/// <summary>What ends the pause after a clue on three low days of COD.</summary>
public class CluePauseTests
{
    private static readonly PatternRule Rule = Given.Newest;
    private static readonly RaisedClue First = new(Onset.AddDays(3), Days(0, 3));

    private static PatternHit[] Days(int first, int count, string factor = Cod, decimal fellTo = 30, params string[] codes) =>
        [
            .. from code in codes.DefaultIfEmpty("P35")
            select new PatternHit(code, factor, Onset.AddDays(first), Onset.AddDays(first + count), 9m, 4.5m, 1m, "") { Falls = true, FellTo = fellTo },
        ];

    private static bool Holds(PatternHit[] hits)
    {
        var now = hits.Max(hit => hit.To);
        var matter = ScoreMatters.Of(hits, now, Rule).ShouldHaveSingleItem();
        matter.IsClue(Rule).ShouldBeTrue();
        return CluePause.IsPaused([First], matter, now, Rule);
    }

    [Fact]
    public void The_same_again_waits_until_the_pause_is_over() => (Holds(Days(15, 3)), Holds(Days(29, 3)), Holds(Days(30, 3))).ShouldBe((true, true, false));

    [Fact]
    public void What_only_goes_on_is_no_second_clue() => Holds(Days(0, 20)).ShouldBeTrue();

    [Fact]
    public void Another_factor_ends_it_but_not_while_the_visit_is_to_come() =>
        (Holds(Days(4, 3, "w21003")), Holds(Days(7, 3, "w21003"))).ShouldBe((true, false));

    [Fact]
    public void Another_cause_ends_it() => Holds(Days(15, 3, codes: "P38")).ShouldBeFalse();

    [Fact]
    public void Twice_the_evidence_or_a_much_deeper_fall_ends_it()
    {
        (Holds(Days(15, 5, codes: ["P30", "P31", "P35"])), Holds(Days(15, 5, codes: ["P35", "P36"]))).ShouldBe((true, false));
        (Holds(Days(15, 3, fellTo: 21)), Holds(Days(15, 3, fellTo: 19))).ShouldBe((true, false));
    }
}
