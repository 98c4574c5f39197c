using Qingjian.Platform.Core.Http;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Http;

public sealed class MinuteCacheTests
{
    [Fact]
    public async Task Of_many_who_ask_at_once_one_works_and_a_failure_is_not_kept()
    {
        var (clock, slow, begun) = (new SettableClock(DateTimeOffset.UnixEpoch), new TaskCompletionSource(), 0);
        var cache = new MinuteCache<int>(clock);
        var asked = Enumerable.Range(0, 9).Select(_ => cache.GetOrCompute(Work, default)).ToList();
        (await cache.GetOrCompute("other", () => Task.FromResult(7), default)).ShouldBe(7);
        slow.SetResult();
        (await Task.WhenAll(asked)).ShouldAllBe(answer => answer == 1);

        clock.Advance(TimeSpan.FromMinutes(1));
        await Should.ThrowAsync<IOException>(() => cache.GetOrCompute(() => throw new IOException(), default));
        (await cache.GetOrCompute(Work, default)).ShouldBe(2);

        async Task<int> Work()
        {
            var number = Interlocked.Increment(ref begun);
            await slow.Task;
            return number;
        }
    }
}
