using Qingjian.Matters.Command.Sessions;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Command;

public sealed class ResolutionListTests
{
    [Fact]
    public void The_deadline_of_a_resolution_runs_only_until_it_is_done_or_dropped()
    {
        var row = new ListResolutions.Row("r", "611000", "s", "议题", "调取记录", "p", "王执法", default, new(2026, 11, 20), null, null, null, null, default);
        Enum.GetValues<ResolutionState>()
            .Where(state => ListResolutions.Definition.HasRunningDeadline(row with { State = state }) == true)
            .ShouldBe([ResolutionState.Open]);
    }
}
