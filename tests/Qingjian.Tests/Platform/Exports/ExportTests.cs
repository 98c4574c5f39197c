using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files;
using Qingjian.Platform.Files.Exports;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Exports;

/// <summary>Exports that go on in the background.</summary>
public abstract partial class ExportTests(HostFixture host)
{
    private const string Own = ExportsModule.Root,
        Tasks = "/api/tasks/export?format=csv";

    private RunningExports Running => host.Services.GetRequiredService<RunningExports>();

    [Fact]
    public async Task A_quick_export_is_answered_at_once_and_so_is_its_refusal()
    {
        using var lead = await host.As(Role.EnforcementLead);
        using var plain = await lead.GetAsync(Tasks);
        using var quick = await Ask(lead, Tasks, wait: 60);
        (await quick.Content.ReadAsByteArrayAsync()).ShouldBe(await plain.Content.ReadAsByteArrayAsync());
        quick.Content.Headers.ContentDisposition.ShouldBe(plain.Content.Headers.ContentDisposition);
        (await Ask(lead, $"{Tasks}&from=never", wait: 60).Code()).ShouldBe("bad-request");
        (await Ask(lead, "/api/audit/export").Code()).ShouldBe("no-duty");
        (await lead.Read(Own)).GetArrayLength().ShouldBe(0);

        var failed = await Finished(lead, $"{Tasks}&from=never");
        failed.Text("failure").ShouldContain("无法识别");
        (await lead.GetAsync($"{Own}/{failed.Id()}/file").Code()).ShouldBe("export-no-file");
    }

    [Fact]
    public async Task The_file_is_the_same_and_only_its_owner_gets_it_while_his_post_is_unchanged()
    {
        var (task, person) = (await host.Bear(TaskStateMachine.Table, TaskState.Dispatched), NewId.Make());
        var path = $"{Tasks}&q={task.Number}";
        using var lead = await host.As(Role.EnforcementLead, personId: person);
        var export = await Finished(lead, path);
        (export.Text("state"), export.Text("title"), Rows(export)).ShouldBe(("ready", "任务", (1, 1)));
        var file = $"{Own}/{export.Id()}/file";
        using var fetched = await lead.GetAsync(file);
        (
            await host.InScope(all => all.GetRequiredService<PlatformDb>().Audit.Where(row => row.PersonId == person).Select(row => row.Kind).ToListAsync())
        ).ShouldBe(["export.background", "task.export", "task.look", "export.fetch"], ignoreOrder: true);
        using var plain = await lead.GetAsync(path);
        (await fetched.Content.ReadAsStringAsync()).ShouldBe(await plain.Content.ReadAsStringAsync());
        fetched.Content.Headers.ContentDisposition.ShouldBe(plain.Content.Headers.ContentDisposition);
        Encoding.UTF8.GetString(await File.ReadAllBytesAsync(Path.Combine(await FolderOf(export), "0"))).ShouldNotContain(task.Number);

        using var colleague = await host.As(Role.EnforcementLead);
        using var inOtherPost = await host.As(Role.BureauLeader, personId: person);
        await host.InScope(all =>
            all.GetRequiredService<SignInDb>()
                .Set<Post>()
                .Where(post => post.PersonId == person && post.Role == Role.EnforcementLead)
                .ExecuteUpdateAsync(set => set.SetProperty(post => post.Division, "611021"))
        );
        foreach (var other in new[] { colleague, inOtherPost, lead })
        {
            (await other.Read(Own)).GetArrayLength().ShouldBe(0);
            (await other.GetAsync(file).Code()).ShouldBe("not-found");
            (await other.DeleteAsync($"{Own}/{export.Id()}").Code()).ShouldBe("not-found");
        }
    }

    [Fact]
    public async Task A_file_is_refused_once_a_further_case_is_sealed_from_its_owner()
    {
        var member = NewId.Make();
        using var onTeam = await host.As(Role.EnforcementLead, personId: member);
        using var other = await host.As(Role.EnforcementLead);
        var (kept, refused) = (await Finished(onTeam, Tasks), await Finished(other, Tasks));
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            db.Add(
                new CaseSeal
                {
                    CaseId = "secret",
                    ObjectId = "secret",
                    Readers = $"|{member}|",
                }
            );
            await db.Commit(new AuditRecord("test.seal", "case", "secret", "测试"), default);
            return 0;
        });
        (await other.GetAsync($"{Own}/{refused.Id()}/file").Code()).ShouldBe("export-no-file");
        (await Shown(other, refused.Id())).Text("state").ShouldBe("failed");
        (await Shown(onTeam, kept.Id())).Text("state").ShouldBe("ready");
        (await Finished(other, Tasks)).Text("state").ShouldBe("ready");
    }

    [Fact]
    public async Task A_file_is_deleted_by_its_owner_or_after_its_time_and_a_missing_one_is_named()
    {
        using var lead = await host.As(Role.EnforcementLead);
        var (deleted, restored, old) = (await Finished(lead, Tasks), await Finished(lead, Tasks), await Finished(lead, Tasks));
        string[] folders = [await FolderOf(deleted), await FolderOf(old)];
        await lead.DeleteAsync($"{Own}/{deleted.Id()}").Done();
        Directory.Delete(await FolderOf(restored), recursive: true);
        (await Shown(lead, restored.Id())).Text("failure").ShouldContain("不在服务器上");
        await Forget();
        folders.Select(Directory.Exists).ShouldBe([false, true]);

        host.Clock.Advance(KeptExport.Retention);
        (await lead.GetAsync($"{Own}/{old.Id()}/file").Code()).ShouldBe("not-found");
        await Forget();
        folders.Select(Directory.Exists).ShouldBe([false, false]);

        Task Forget() =>
            host.InScope(async all =>
            {
                await all.GetRequiredService<ForgetExports>().Run(default);
                return 0;
            });
    }

    [Fact]
    public async Task Running_exports_show_their_rows_are_limited_and_can_be_cancelled()
    {
        var (first, second, goOn) = (NewId.Make(), NewId.Make(), new TaskCompletionSource<byte[]>());
        using var lead = await host.As(Role.EnforcementLead, personId: first);
        using var colleague = await host.As(Role.EnforcementLead, personId: second);
        using var third = await host.As(Role.EnforcementLead);
        var (cancelled, kept) = (await Held(first, goOn.Task), await Held(first, goOn.Task));
        var shown = await Shown(lead, kept.Id);
        (shown.Text("state"), Rows(shown)).ShouldBe(("running", (3, 10)));
        (await Ask(lead, Tasks).Code()).ShouldBe("exports-running");
        await Held(second, goOn.Task);
        await Held(second, goOn.Task);
        (await Ask(third, Tasks).Code()).ShouldBe("exports-busy");
        (await Ask(lead, Tasks, wait: 60)).StatusCode.ShouldBe(HttpStatusCode.OK);

        await lead.DeleteAsync($"{Own}/{cancelled.Id}").Done();
        await Should.ThrowAsync<OperationCanceledException>(cancelled.Work);
        var severalParts = RandomNumberGenerator.GetBytes(2_500_000);
        goOn.SetResult(severalParts);
        await Running.Ended;
        (await lead.Read(Own)).EnumerateArray().Select(each => each.Id()).ShouldBe([kept.Id]);
        SHA256.HashData(await lead.GetByteArrayAsync($"{Own}/{kept.Id}/file")).ShouldBe(SHA256.HashData(severalParts));
        (await Finished(third, Tasks)).Text("state").ShouldBe("ready");
    }

    [Fact]
    public async Task After_a_restart_a_finished_export_is_there_and_a_running_one_says_that_it_was_interrupted()
    {
        var person = NewId.Make();
        using var before = await host.As(Role.EnforcementLead, personId: person);
        var (finished, running) = (await Finished(before, Tasks), await Held(person, new TaskCompletionSource<byte[]>().Task));
        await host.Restart();
        using var lead = host.Anonymous();
        lead.DefaultRequestHeaders.Authorization = before.DefaultRequestHeaders.Authorization;
        (await Shown(lead, running.Id)).Text("failure").ShouldContain("中断");
        (await lead.GetStringAsync($"{Own}/{finished.Id()}/file")).ShouldContain("任务编号");
    }

    private static async Task<HttpResponseMessage> Ask(HttpClient who, string path, int wait = 0)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "Prefer", $"respond-async, wait={wait}" } } };
        return await who.SendAsync(request);
    }

    private static async Task<JsonElement> Shown(HttpClient who, string id) => (await who.Read(Own)).EnumerateArray().Single(each => each.Id() == id);

    private static (int, int) Rows(JsonElement export) => (export.GetProperty("done").GetInt32(), export.GetProperty("total").GetInt32());

    private async Task<JsonElement> Finished(HttpClient who, string path)
    {
        var begun = await Ask(who, path).Done();
        await Running.Ended;
        return await Shown(who, begun.Id());
    }

    private Task<string> FolderOf(JsonElement export) =>
        host.InScope(async all =>
            Path.Combine(host.Folder, FileParts.Folder, (await all.GetRequiredService<PlatformDb>().FindAsync<KeptExport>(export.Id()))!.StoredAs)
        );

    // An export that has written three rows of ten, and stands still until it is given its file.
    private Task<(string Id, Task Work)> Held(string person, Task<byte[]> file) =>
        host.InScope(async all =>
        {
            var people = all.GetRequiredService<SignInDb>();
            var caller = Sessions.CallerOf(
                await people.Set<Account>().SingleAsync(account => account.PersonId == person),
                await people.Set<Post>().SingleAsync(post => post.PersonId == person),
                null
            );
            all.GetRequiredService<CallerContext>().Current = caller;
            var call = new ExportCall(new DefaultHttpContext { RequestServices = all }, KeptExport.PostOf(caller), async http =>
                await TypedResults.File(await file.WaitAsync(http.RequestAborted), XlsxBook.MediaType, "表.xlsx").ExecuteAsync(http)
            );
            _ = call.Progress.TrackRows(new int[10], default).ElementAt(3);
            (await Running.TakeOver(call, all.GetRequiredService<PlatformDb>())).Try(out var export, out _).ShouldBeTrue();
            return (export!.Id, call.Answered);
        });
}

[Trait("run", "quick")]
public sealed class ExportsOnSqlite(SqliteHost host) : ExportTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ExportsOnPostgres(PostgresHost host) : ExportTests(host), IClassFixture<PostgresHost>;
