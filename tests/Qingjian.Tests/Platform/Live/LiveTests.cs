using System.Diagnostics;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Live;

[Trait("run", "quick")]
public sealed class LiveTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task An_open_page_does_not_hold_up_the_stop_of_the_program()
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        using var answer = await officer.GetAsync("/api/live", HttpCompletionOption.ResponseHeadersRead);
        answer.Headers.GetValues("X-Accel-Buffering").ShouldBe(["no"]);
        using var reader = new StreamReader(await answer.Content.ReadAsStreamAsync());
        (await reader.ReadLineAsync()).ShouldBe("""data: {"topic":"connected"}""");

        // The stop alone is timed: the start that follows may wait long for a core.
        var begun = Stopwatch.StartNew();
        await host.Restart(_ => begun.Stop());
        begun.Elapsed.ShouldBeLessThan(TimeSpan.FromSeconds(20));
        // In order: the page sees an end, not a broken line.
        (await reader.ReadToEndAsync()).ShouldNotContain("broken");
    }

    [Fact]
    public void Each_topic_that_is_raised_is_declared_and_each_named_one_is_raised()
    {
        var files = Sources("src", "*.cs").ToList();
        var raised = files.SelectMany(file => Regex.Matches(file.Text, @"[lL]ive\.Raise\((.+)\);").SelectMany(call => Names(file, call))).ToHashSet();
        raised.UnionWith(files.SelectMany(file => Regex.Matches(file.Text, @"[lL]ive\.RaiseFor\(.+|\[Signals\(.+")).SelectMany(call => Quoted(call.Value)));
        raised.Except(Declared()).ShouldBeEmpty("Add a new topic to LiveTopics, and raise it as a text in quotes or as a constant called Topic.");
        LiveTopics.Named.Except(raised).ShouldBeEmpty("Nothing raises these.");

        IEnumerable<string> Names((string Name, string Text) file, Match call) =>
            call.Groups[1].Value.Split('.') switch
            {
                ["topic"] => Quoted(Regex.Matches(file.Text[..call.Index], "var topic in [^;]+")[^1].Value),
                ["Topic"] => Constant(file.Name),
                [var owner, "Topic"] => Constant(owner),
                [_, "Table" or "StateMachine", "Topic"] => [],
                _ => [call.Groups[1].Value.Trim('"')],
            };

        IEnumerable<string> Constant(string owner) =>
            files
                .Where(file => file.Name == owner)
                .SelectMany(file => Quoted(Regex.Match(file.Text, "\\bTopic = \".+").Value))
                .DefaultIfEmpty($"{owner}.Topic");
    }

    [Fact]
    public void Each_topic_that_a_page_listens_to_is_declared()
    {
        var heard = Sources("web/src", "*.vue")
            .Concat(Sources("web/src", "*.ts"))
            .SelectMany(file => Regex.Matches(file.Text, """ topic="[^"]+"|(useLive\(|const topic of )('[^']+'|\[[^\]]+\])"""))
            .SelectMany(use => Quoted(use.Value))
            .ToHashSet();
        heard.Count.ShouldBeGreaterThan(20);
        heard.Except(Declared()).ShouldBeEmpty("such a page never looks again; a state machine raises the plural of its type, \"passes\" for \"pass\"");
    }

    [Fact]
    public async Task A_quiet_line_has_a_heartbeat()
    {
        var line = new LiveConnection(Caller.System, null) { HeartbeatEvery = TimeSpan.FromMilliseconds(20) };
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        await using var topics = line.Listen(limit.Token).GetAsyncEnumerator(limit.Token);
        (await topics.MoveNextAsync()).ShouldBeTrue();
        topics.Current.ShouldContain(new LiveEvent(LiveTopics.Heartbeat));
    }

    [Fact]
    public async Task A_slow_reader_loses_nothing()
    {
        var line = new LiveConnection(Caller.System, null);
        line.Notify([new LiveEvent("cases", ["a"]), new("cases", ["b"]), new("tasks"), new("tasks", ["c"]), new("orders", ["d"]), new("orders")]);
        line.Notify(Enumerable.Range(0, 5 * LiveConnection.MaxIds).Select(number => new LiveEvent("clues", [$"{number}"])));
        var told = await line.Listen(default).FirstAsync();
        told.Select(look => $"{look.Topic} {string.Concat(look.Ids ?? ["all"])}").ShouldBe(["cases ab", "tasks all", "orders all", "clues all"]);
    }

    private IReadOnlyList<string> Declared() => LiveTopics.ListAll(host.Services.GetServices<IStateMachine>().Select(stateMachine => stateMachine.Topic));

    private static IEnumerable<string> Quoted(string code) => Regex.Matches(code, """(?<!\$)["']([\w-]+)["']""").Select(word => word.Groups[1].Value);

    private static IEnumerable<(string Name, string Text)> Sources(string folder, string files) =>
        Directory
            .EnumerateFiles(Path.Combine(HostFixture.Repository, folder), files, SearchOption.AllDirectories)
            .Select(path => (Path.GetFileNameWithoutExtension(path), File.ReadAllText(path)));
}
