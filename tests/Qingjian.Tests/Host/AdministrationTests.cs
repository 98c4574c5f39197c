using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Law;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Health;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary>What the three administrators see of the installation.</summary>
public abstract class AdministrationTests(HostFixture host) : IDisposable
{
    private readonly DirectoryInfo outside = Directory.CreateTempSubdirectory("qingjian-admin-");

    public void Dispose()
    {
        outside.Delete(true);
        GC.SuppressFinalize(this);
    }

    [Fact]
    public void Every_duty_and_job_has_its_words()
    {
        Enum.GetValues<Permission>().Except(PermissionLabels.All.Select(each => each.Duty)).ShouldBeEmpty("add a line to DutyWords");
        host.Services.GetServices<JobKind>().Where(job => job.Title == job.Type.Name).Select(job => job.Key).ShouldBeEmpty("put [Job(\"…\")] above the class");
    }

    [Fact]
    public async Task The_table_of_roles_is_the_real_one_and_names_holders_only_to_who_may_know()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        using var worker = await host.As(Role.GridWorker, "611002", name: "罗启明");
        using var foreign = await host.As(Role.GridWorker, "610100");
        using var officer = await host.As(Role.EnforcementOfficer);
        var table = await security.GetAsync("/api/roles").Done();
        Where(table, "duties", "words", "批准立案").GetProperty("roles").Deserialize<string[]>().ShouldBe(["bureauLeader"]);
        Where(table, "roles", "role", "gridWorker").Each("holders", "name").ShouldBe(["罗启明"]);
        (await officer.GetStringAsync("/api/roles")).ShouldNotContain("罗启明");
    }

    [Fact]
    public async Task Dictionaries_limits_and_law_files_are_those_in_force()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var admin = await host.As(Role.SystemAdministrator);
        foreach (var list in (await admin.GetAsync("/api/dictionaries").Done()).EnumerateArray())
        {
            var lines = await admin.GetAsync($"/api/dictionaries/entries?dictionary={list.Text("key")}").Done();
            lines.GetProperty("total").GetInt32().ShouldBe(list.GetProperty("count").GetInt32());
            lines.Each("items", "name").ShouldNotBeEmpty();
            lines.Each("items", "name").Concat(lines.Each("items", "code")).ShouldNotContain("", list.Text("key"));
        }
        (await admin.GetAsync("/api/dictionaries/entries?q=W01018").Done()).Each("items", "name").ShouldBe(["化学需氧量"]);
        (await admin.GetAsync("/api/dictionaries/entries?q=V001").Done()).Each("items", "note").Single().ShouldContain("法典");
        var limits = await admin.GetAsync("/api/time-limits?size=200").Done();
        Where(limits, "items", "key", "statement").Text("limit").ShouldBe("5个工作日");
        Where(limits, "items", "name", "任务：接受").Text("limit").ShouldBe("12小时");
        (await Files("电子督办"))[..3].ShouldBe(["1 replaced", "2 inForce", "3 coming"]);
        (await Files("违法行为目录"))[0].ShouldBe("1 corrected");

        async Task<List<string>> Files(string kind) =>
            [
                .. from row in (await admin.GetAsync($"/api/rules?kindWord={kind}").Done()).GetProperty("items").EnumerateArray()
                orderby row.GetProperty("edition").GetInt32()
                select $"{row.GetProperty("edition")} {row.Text("standing")}",
            ];
    }

    [Fact]
    public void A_room_reads_the_later_file_of_the_bureau_in_place_of_the_shipped_one()
    {
        File.WriteAllText(
            Path.Combine(outside.CreateSubdirectory("model-unit").FullName, "2026-07-01.json"),
            """{"in_force_from":"2026-07-01","title":"本省"}"""
        );
        var storage = new StorageOptions { LawFolder = Path.Combine(HostFixture.Repository, "law"), LocalLawFolder = outside.FullName };
        var table = new LawTable<object>(storage, "model-unit");
        (table.On(new(2026, 6, 30)).Path, table.On(new(2026, 7, 1)).Title).ShouldBe(("model-unit/2021-01-01.json", "本省"));
    }

    [Fact]
    public async Task The_trail_is_searched_by_person_thing_kind_and_last_days()
    {
        host.Clock.SetBeijing(2026, 10, 1);
        using var old = await host.As(Role.Police, "611099", name: "欧阳旧事");
        await old.GetAsync("/api/jobs").Refused();
        host.Clock.SetBeijing(2026, 10, 31);
        await old.GetAsync("/api/backups").Refused();
        using var auditor = await host.As(Role.AuditAdministrator);
        (await Found("days=30")).ShouldBe(["GET /api/backups"]);
        (await Found("days=31&objectType=endpoint&kind=access.denied")).Count.ShouldBe(2);
        (await Found("days=1&from=2026-10-01&objectId=GET /api/jobs")).ShouldBe(["GET /api/jobs"]);
        (await Found("objectType=case")).ShouldBeEmpty();

        async Task<List<string>> Found(string asked) => (await auditor.GetAsync($"/api/audit?person=欧阳&{asked}").Done()).Each("items", "objectId");
    }

    [Fact]
    public async Task Health_hears_other_programs_and_a_job_runs_when_asked()
    {
        using var admin = await host.As(Role.SystemAdministrator);
        (await admin.PostAsync("/api/jobs/Platform-Unknown/run", null).Refused()).Status.ShouldBe(404);
        var idle = await Pulse();
        (idle.Text("state"), idle.GetProperty("everySeconds").GetInt32(), idle.GetProperty("machine").GetString()).ShouldBe(("idle", 60, null));
        await admin.PostAsync("/api/jobs/Platform-TellPulse/run", null).Done();
        (await Until(admin, "/api/jobs?q=运行状况", jobs => jobs.Each("items", "state") is ["done"]))
            .GetProperty("items")[0]
            .GetProperty("runs")
            .GetInt32()
            .ShouldBe(1);

        var own = host.Services.GetRequiredService<ProcessHealth>().Last!;
        var failing = new JobRun("Platform-AuditBatches")
        {
            Failing = 1,
            Failures = 1,
            Fault = "磁盘已满",
            FaultAt = own.At,
            StartedAt = own.At,
        };
        var running = new JobRun("Platform-TellPulse")
        {
            Running = true,
            Runs = 2,
            Failures = 1,
            StartedAt = own.At.AddSeconds(1),
        };
        var report = JsonSerializer.Serialize(
            own with
            {
                Id = "b",
                Machine = "second",
                Version = "0.0.9",
                Jobs = [failing, running],
            },
            JsonSerializerOptions.Web
        );
        await host.InScope(all => all.GetRequiredService<PlatformDb>().Database.ExecuteSqlAsync($"INSERT INTO platform_program VALUES ('b', {report})"));
        var job = (await admin.GetAsync("/api/jobs").Done()).GetProperty("items")[0];
        (job.Text("state"), job.Text("fault"), job.Text("machine")).ShouldBe(("failed", "磁盘已满", "second"));
        (await admin.Read("/api/jobs?q=磁盘已满")).Each("items", "key").ShouldBe(["Platform-AuditBatches"]);
        var both = await Pulse();
        (both.Text("state"), both.GetProperty("runs").GetInt32(), both.GetProperty("failures").GetInt32()).ShouldBe(("running", 3, 1));
        (await Second()).Each("parts", "name").ShouldBe(["磁盘", "存证日志", "定时任务", "时钟", "密封密钥", "存证密钥", "数采仪接入", "版本"]);
        host.Clock.Set(own.At.AddMinutes(6));
        (await Second()).Each("parts", "figure").ShouldBe(["失去联系"]);
        (await Pulse()).Text("state").ShouldBe("done", "what a silent program last reported does not count");

        async Task<JsonElement> Pulse() => Where(await admin.Read("/api/jobs?q=运行状况"), "items", "key", "Platform-TellPulse");

        async Task<JsonElement> Second() => Where(await admin.GetAsync("/api/system-health").Done(), "programs", "machine", "second");
    }

    [Fact]
    public async Task A_backup_is_made_from_the_page_checked_and_missed_when_it_grows_old()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var admin = await host.As(Role.SystemAdministrator);
        var options = host.Services.GetRequiredService<IOptions<BackupOptions>>().Value;
        options.Folder = Path.Combine(outside.FullName, "not-mounted");
        (await Ask("/api/backups")).GetProperty("backups")[0].Text("fault").ShouldContain("不存在");

        options.Folder = outside.FullName;
        Backup.OtherDisk.Mount(host, outside.FullName);
        host.Clock.SetBeijing(2026, 11, 19);
        var view = await Ask("/api/backups");
        var made = view.GetProperty("backups")[0];
        (made.Text("state"), view.GetProperty("health").Text("state")).ShouldBe(("checked", "sound"), view.ToString());
        host.Clock.SetBeijing(2026, 11, 22);
        var old = Where(await admin.GetAsync("/api/system-health").Done(), "parts", "name", "备份");
        (old.Text("state"), old.Text("figure")).ShouldBe(("faulty", "3 天前"));

        await File.AppendAllTextAsync(Path.Combine(made.Text("folder"), "versions"), "x");
        view = await Ask($"/api/backups/{made.Id()}/check");
        (view.GetProperty("backups")[0].Text("state"), view.GetProperty("health").Text("figure")).ShouldBe(("damaged", "还没有备份"));

        async Task<JsonElement> Ask(string path)
        {
            await admin.PostAsync(path, null).Done();
            return await Until(admin, "/api/backups", seen => seen.GetProperty("doing").ValueKind == JsonValueKind.Null);
        }
    }

    private static JsonElement Where(JsonElement answer, string list, string field, string text) =>
        answer.GetProperty(list).EnumerateArray().Single(each => each.Text(field) == text);

    private static async Task<JsonElement> Until(HttpClient who, string path, Func<JsonElement, bool> holds)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        while (true)
        {
            if (await who.GetAsync(path).Done() is var answer && holds(answer))
                return answer;
            await Task.Delay(50, patience.Token);
        }
    }
}

[Trait("run", "quick")]
public sealed class AdministrationOnSqlite(SqliteHost host) : AdministrationTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class AdministrationOnPostgres(PostgresHost host) : AdministrationTests(host), IClassFixture<PostgresHost>;
