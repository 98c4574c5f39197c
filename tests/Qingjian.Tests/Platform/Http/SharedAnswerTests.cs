using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Http;

/// <summary>A page, which shares answers, is told the same as a program, which never does.</summary>
public abstract class SharedAnswerTests(HostFixture host)
{
    /// <summary>It shares answers from the first request on, as a host does in a crowd.</summary>
    public abstract class Sharing(StorageKind kind) : HostFixture(kind)
    {
        protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Web:ShareAnswersFrom", "0")];
    }

    public sealed class OnSqlite() : Sharing(StorageKind.Embedded);

    public sealed class OnPostgres() : Sharing(StorageKind.Postgres);

    private static readonly string[] Asked =
    [
        "/api/clues",
        "/api/clues?state=registered",
        "/api/tasks",
        "/api/tasks?mine=true",
        "/api/tasks/stages",
        "/api/cases",
        "/api/sources",
        "/api/sources/tags",
        "/api/orders",
        "/api/overview/stages",
        "/api/overview/today",
        "/api/overview/areas",
        "/api/readings/latest",
        "/api/session/waiting",
    ];

    [Fact]
    public async Task Everybody_gets_his_own_figures_after_each_change()
    {
        var scene = await MattersScene.Set(host);
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using HttpClient lead = await scene.Lead(),
            wang = await scene.Officer(scene.Wang, "王"),
            colleague = await host.As(Role.EnforcementOfficer),
            stranger = await host.As(Role.BureauLeader),
            guest = await host.As(Role.EnforcementOfficer, "611026", personId: "guest-of-task"),
            neighbour = await host.As(Role.EnforcementOfficer, "611026", personId: "also-dispatches"),
            otherPost = await host.As(Role.EnforcementLead, personId: "also-dispatches");
        await Register(lead, scene);
        await Compare();
        (await AsPage(neighbour, "/api/session/waiting")).AsArray().ShouldHaveSingleItem();

        var special = new
        {
            name = "专案",
            aim = "查清废水去向",
            @sealed = true,
        };
        await story.Begins("begin-special", special, story.Leader);
        await Compare();
        (await Total(story.Leader, "/api/cases") - await Total(stranger, "/api/cases")).ShouldBe(1);

        var task = await scene.TaskFor(lead, await Register(lead, scene));
        await scene.Accepted(lead, wang, task);
        await Compare();
        (await Total(wang, "/api/tasks") - await Total(colleague, "/api/tasks")).ShouldBe(1);

        await host.InScope(all =>
            all.GetRequiredService<MattersDb>()
                .Tasks.Where(t => t.Id == task)
                .ExecuteUpdateAsync(set =>
                    set.SetProperty(t => t.State, TaskState.Closed)
                        .SetProperty(t => t.StepDue, (DateTimeOffset?)null)
                        .SetProperty(t => t.Guests, "|guest-of-task|")
                )
        );
        await Compare();
        (await Total(guest, "/api/tasks") - await Total(neighbour, "/api/tasks")).ShouldBe(1);
        await Plainly($"UPDATE platform_turn SET matter = '只在待办里的话' WHERE object_id = '{task}' AND ordinal = 0");
        await Plainly($"UPDATE platform_search SET words = words || '只在待办里的话', area = '' WHERE thing_id = '{task}'");
        (await Hits(guest)).ShouldBe([task]);
        (await Hits(neighbour)).ShouldBeEmpty();

        async Task<IEnumerable<string>> Hits(HttpClient who) =>
            (await AsPage(who, "/api/search/matters?q=只在待办里"))["hits"]!.AsArray().Select(hit => (string)hit!["id"]!);

        // Who knows more asks first, so that the next one would be given his answer.
        async Task Compare()
        {
            await host.DeliverEvents();
            foreach (var path in Asked)
            foreach (var who in new[] { lead, story.Leader, stranger, wang, colleague, guest, neighbour })
            {
                var (shared, own) = (await AsPage(who, path), JsonNode.Parse(await who.GetStringAsync(path)));
                JsonNode.DeepEquals(shared, own).ShouldBeTrue($"{path}\n{shared}\n{own}");
            }
        }
    }

    [Fact]
    public async Task A_count_is_kept_for_all_until_a_row_in_its_state_is_written_or_it_is_old()
    {
        var scene = await MattersScene.Set(host);
        using HttpClient lead = await scene.Lead(),
            other = await host.As(Role.EnforcementOfficer);
        var dismissed = await Dismissed();
        var before = await Total(lead, "/api/clues");

        // Only a change that the program does not know of can show what is kept.
        await Plainly($"UPDATE matters_clue SET division = '620102' WHERE id = '{dismissed}'");
        (await Total(other, "/api/clues")).ShouldBe(before);
        await Register(lead, scene);
        (await Total(other, "/api/clues")).ShouldBe(before + 1);
        await Dismissed();
        (await Total(other, "/api/clues")).ShouldBe(before + 1);

        await Plainly($"UPDATE matters_clue SET division = '611002' WHERE id = '{dismissed}'");
        host.Clock.Advance(TimeSpan.FromMinutes(10));
        (await Total(other, "/api/clues")).ShouldBe(before + 2);

        async Task<string> Dismissed()
        {
            var id = await Register(lead, scene);
            await lead.Take($"/api/clues/{id}", "dismiss", new { reason = "误发" }).Done();
            await host.DeliverEvents();
            return id;
        }
    }

    [Fact]
    public async Task Open_turns_are_read_again_before_their_hour_is_over_and_keep_what_is_written_meanwhile()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var open = ActivatorUtilities.CreateInstance<OpenInboxEntries>(host.Services);
        var first = await Register(lead, scene);
        await host.DeliverEvents();
        (await open.CatchUp(default)).ShouldBeTrue();
        await Plainly($"UPDATE platform_turn SET tag = '外部修改' WHERE object_id = '{first}' AND ordinal = 1");
        (await IsSeen()).ShouldBeFalse();

        host.Clock.Advance(TimeSpan.FromMinutes(50));
        await open.CatchUp(default);
        using var again = await scene.Lead();
        var second = await Register(again, scene);
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!await IsSeen())
            await Task.Delay(20, patience.Token);
        open.FilterIds([first, second], entries => entries.Length > 0).ShouldBe([first, second]);

        async Task<bool> IsSeen() => await open.CatchUp(default) && open.FilterIds([first], entries => entries.Any(entry => entry.Tag == "外部修改")) is [_];
    }

    [Fact]
    public async Task Of_many_who_ask_at_once_one_works_and_a_write_meanwhile_ends_his_answer()
    {
        var (writes, slow, runs) = (new TableWrites(), new TaskCompletionSource(), 0);
        using var kept = new KeptAnswers(writes, [new("view", "table")], host.Clock);
        var early = Enumerable.Range(0, 20).Select(_ => Ask()).ToList();
        writes.Note("table:Open");
        var late = Ask();
        slow.SetResult();

        (await Task.WhenAll(early)).ShouldAllBe(run => run == 1);
        (await late).ShouldBe(2);
        writes.Note("another:Open");
        (await Ask()).ShouldBe(2);
        writes.Note(null);
        (await Ask()).ShouldBe(3);

        Task<int> Ask() => kept.GetOrCompute<int>(new("question", new("somebody"), TimeSpan.FromHours(1), Work), default);

        async Task<int> Work()
        {
            ModuleDb.NotePlainRead("view");
            await slow.Task;
            return ++runs;
        }
    }

    private async Task<JsonNode> AsPage(HttpClient who, string path) => JsonNode.Parse(await host.ReadAsPage(who, path))!;

    private async Task<int> Total(HttpClient who, string path) => (int)(await AsPage(who, path))["total"]!;

    private async Task<string> Register(HttpClient lead, MattersScene scene)
    {
        var clue = new
        {
            sourceCode = "other",
            foundAt = host.Clock.GetUtcNow(),
            enterpriseId = scene.EnterpriseId,
            element = "air",
            content = "料场未覆盖。",
            fileIds = Array.Empty<string>(),
        };
        return (await lead.PostAsJsonAsync("/api/clues", clue).Done()).Id();
    }

    private async Task Plainly(string sql)
    {
        await using var line = await host.Services.GetRequiredService<MainDatabase>().Open(default);
        await using var command = line.CreateCommand();
        command.CommandText = sql;
        (await command.ExecuteNonQueryAsync()).ShouldBe(1);
    }
}

[Retold]
public sealed class SharedAnswersOnPostgres(SharedAnswerTests.OnPostgres host) : SharedAnswerTests(host), IClassFixture<SharedAnswerTests.OnPostgres>;

[Trait("run", "full")]
public sealed class SharedAnswersOnSqlite(SharedAnswerTests.OnSqlite host) : SharedAnswerTests(host), IClassFixture<SharedAnswerTests.OnSqlite>;
