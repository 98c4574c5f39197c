using Microsoft.AspNetCore.Http;
using Qingjian.Platform.Core.Http;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Http;

public sealed class ReadLimiterTests : IDisposable
{
    private readonly ReadLimiter turns = new(cores: 2) { Longest = Timeout.InfiniteTimeSpan, LongestUnasked = Timeout.InfiniteTimeSpan };
    private readonly TaskCompletionSource answered = new();
    private int begun;

    [Fact]
    public async Task Readers_beyond_the_turns_wait_and_all_are_answered()
    {
        var asked = Enumerable.Range(0, 9).Select(_ => Ask(turns, Request())).ToList();
        begun.ShouldBe(4);
        answered.SetResult();
        await Task.WhenAll(asked);
        begun.ShouldBe(9);
    }

    [Fact]
    public void Acts_pages_and_what_waits_for_others_pass_a_full_house()
    {
        for (var reader = 0; reader < 9; reader++)
            _ = Ask(turns, Request());
        var line = Request("/api/live");
        line.SetEndpoint(new(null, new(new NoReadLimitAttribute()), null));
        foreach (var other in new[] { Request(method: "POST"), Request("/assets/index.js"), Request("/health/ready"), line })
            _ = Ask(turns, other);
        begun.ShouldBe(4 + 4);
    }

    [Fact]
    public void Pages_that_look_again_take_no_turn_from_a_person()
    {
        for (var page = 0; page < 9; page++)
        {
            var again = Request();
            again.Request.Headers[AutomaticRefresh.Header] = "1";
            _ = Ask(turns, again);
        }
        begun.ShouldBe(1);
        _ = Ask(turns, Request());
        begun.ShouldBe(2);
    }

    [Fact]
    public async Task A_page_looks_again_only_after_the_people_who_wait()
    {
        var people = Enumerable.Range(0, 5).Select(_ => Ask(turns, Request())).ToList();
        var again = Request();
        again.Request.Headers[AutomaticRefresh.Header] = "1";
        var page = Ask(turns, again);
        begun.ShouldBe(4);
        answered.SetResult();
        await Task.WhenAll([.. people, page]);
        begun.ShouldBe(6);
    }

    [Fact]
    public async Task Nobody_waits_for_the_end_of_a_long_question()
    {
        using var brief = new ReadLimiter(cores: 1) { Longest = TimeSpan.FromMilliseconds(1) };
        List<Task> exports = [Ask(brief, Request()), Ask(brief, Request())];
        await brief.RunInSlot(Request(), _ => Task.CompletedTask).WaitAsync(TimeSpan.FromMinutes(1));
        exports.ShouldAllBe(export => !export.IsCompleted);
        answered.SetResult();
        await Task.WhenAll(exports);
    }

    [Fact]
    public async Task Who_has_gone_is_not_answered()
    {
        for (var reader = 0; reader < 4; reader++)
            _ = Ask(turns, Request());
        using var gone = new CancellationTokenSource();
        var late = Request();
        late.RequestAborted = gone.Token;
        var waiting = Ask(turns, late);
        await gone.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(waiting);
        begun.ShouldBe(4);
    }

    public void Dispose() => turns.Dispose();

    private static DefaultHttpContext Request(string path = "/api/cases", string method = "GET") => new() { Request = { Path = path, Method = method } };

    private Task Ask(ReadLimiter installation, HttpContext http) => installation.RunInSlot(http, _ =>
        {
            Interlocked.Increment(ref begun);
            return answered.Task;
        });
}
