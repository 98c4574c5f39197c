using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Matters.Inquiry.Clues.ClueState;

namespace Qingjian.Tests.Matters.Inquiry.Clues;

public sealed class ClueStateMachineTests
{
    private static Clue In(ClueState state) =>
        new()
        {
            Id = "c",
            Number = "演环线索〔2026〕1号",
            ThreadId = "c",
            State = state,
            SourceCode = "other",
            RegisteredBy = "p",
            RegisteredByName = "王",
            Target = "水泥公司",
            Division = "611002",
            Place = "窑尾",
            Element = "air",
            Content = "冒黑烟",
            FilingWarn = new(2026, 11, 28),
            FilingDue = new(2026, 12, 3),
        };

    [Fact]
    public void A_clue_is_filed_only_after_somebody_verified_it_and_never_when_unfounded()
    {
        foreach (var state in Enum.GetValues<ClueState>())
        {
            ClueStateMachine.Table.Open(In(state)).Contains("open-case").ShouldBe(state is Verified or Inspecting or Confirmed, state.ToString());
            ClueStateMachine.Table.Open(In(state)).Contains("file").ShouldBe(state is Verified or Inspecting or Confirmed, state.ToString());
        }
    }

    [Fact]
    public void An_ended_clue_is_only_answered_and_the_filing_clock_extended_only_while_it_runs()
    {
        foreach (var state in Enum.GetValues<ClueState>())
            if (ClueStateMachine.Open.Contains(state))
                ClueStateMachine.Table.Open(In(state)).ShouldContain("extend-filing", state.ToString());
            else
                ClueStateMachine
                    .Table.Open(In(state))
                    .Except(["reveal", "log-letter", "answer-letter", "name-source"])
                    .ShouldBe(
                        state == Transferred ? ["receipt", "outcome", "redirect", "amend-transfer", "hear", "dispute", "designate", "reply"] : ["reply"],
                        state.ToString()
                    );
    }

    [Fact]
    public void Every_state_has_its_word_and_is_reached()
    {
        var reached = Enum.GetValues<ClueState>().SelectMany(state => ClueStateMachine.Table.Ways(In(state)).Values).Append(Registered).Distinct();
        reached.ShouldBe(Enum.GetValues<ClueState>(), ignoreOrder: true);
        foreach (var state in Enum.GetValues<ClueState>())
            state.InChinese().ShouldNotBeNullOrEmpty();
    }

    [Fact]
    public void A_clue_lies_before_somebody_unless_its_task_or_its_case_does()
    {
        ClueState[] waiting = [Registered, Verified, Confirmed, Transferred];
        foreach (var state in Enum.GetValues<ClueState>())
        {
            var clue = In(state);
            Waits(clue).ShouldBe(waiting.Contains(state), state.ToString());
            clue.CaseId = "case";
            // What was handed on waits for the other authority.
            Waits(clue).ShouldBe(state == Transferred, state.ToString());
        }

        static bool Waits(IStateful clue) => clue.DescribeForInbox().Entries.Any(entry => entry.Box == InboxBox.Todo);
    }
}
