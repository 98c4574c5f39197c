using Qingjian.Monitoring.Judging.Unjudged;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Judging.Unjudged;

public sealed class WaitingRoundTests
{
    [Fact]
    public void Each_of_very_many_gets_its_turn_in_every_round()
    {
        var (round, waiting) = (new WaitingRound(), Enumerable.Range(0, 3 * WaitingRound.MaxPerRound - 7).Select(number => $"{number}").ToList());
        round.PickNext(waiting[..WaitingRound.MaxPerRound]).ShouldBeNull();
        for (var rounds = 0; rounds < 2; rounds++)
            waiting.Except(Enumerable.Range(0, 3).SelectMany(_ => round.PickNext(waiting)!)).ShouldBeEmpty();
    }
}
