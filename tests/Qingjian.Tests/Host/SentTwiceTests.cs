using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary>What <see cref="SecondSender"/> saw while the other tests ran. Between them they drive every writing endpoint.</summary>
[Trait("run", "quick")]
[Collection(nameof(LastOfAll))]
public sealed class SentTwiceTests
{
    [Fact]
    public void A_request_that_was_sent_twice_at_once_was_done_once_and_answered_alike() => SecondSender.Faults.Order().ShouldBeEmpty();

    [Fact]
    public void Every_POST_that_wrote_something_was_sent_twice() => SecondSender.Wrote.Keys.Except(SecondSender.Sent.Keys).Order().ShouldBeEmpty();
}
