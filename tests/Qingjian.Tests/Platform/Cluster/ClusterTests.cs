using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Npgsql;
using Qingjian.Evidence.Tree;
using Qingjian.Evidence.Verification;
using Qingjian.Host;
using Qingjian.Host.Backup;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Files.Exports;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Cluster;

/// <summary>Several programs on one database, each with a folder of its own.</summary>
public sealed class ClusterTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-cluster-").FullName;
    private readonly Stack<Func<Task>> ends = new();
    private string database = "";

    private string Key => Path.Combine(folder, "master.key");

    private sealed class Whole(string database, string key, string name) : HostFixture(StorageKind.Postgres)
    {
        public string? Roles { get; set; }

        protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
            [new("Storage:ConnectionString", database), new("Storage:MasterKey", key), new("Cluster:Roles", Roles), new("Cluster:Name", name)];

        protected override Task<string?> Furnish() => Task.FromResult<string?>(null);
    }

    public async ValueTask InitializeAsync() => (await CommandLine.Run(["new-key", Key])).ShouldBe(0);

    [Fact]
    [Trait("run", "long")]
    public async Task A_house_that_was_served_alone_goes_on_as_a_cluster_and_outlives_its_first_machine()
    {
        database = Kept((await PreparedInstallation.Copy(StorageKind.Postgres, folder))!);
        var first = await Start("first", null);
        var (old, film) = (Table(100), Table(3 * SharedContents.PieceBytes));
        using var before = await first.As(Role.EnforcementOfficer, "611002");
        var oldId = await Upload(before, old);
        await first.Services.GetRequiredService<Sequencer>().CatchUp(default);
        var (secret, keys) = (first.Services.GetRequiredService<SecretBox>().Seal("123456"), await before.GetStringAsync("/api/log/keys"));
        (await Should.ThrowAsync<DataFolderException>(Bare("early", "web").Start)).Message.ShouldContain("原来的数据目录");

        first.Roles = "worker";
        await first.Restart();
        var all = await Task.WhenAll(Start("worker", "worker"), Start("one", "web"), Start("two", "web"), Start("site", "public"));
        var (worker, one, two, site) = (all[0], all[1], all[2], all[3]);
        await first.DisposeAsync();
        Directory.Exists(first.Folder).ShouldBeFalse();

        using var here = At(one, before);
        using var there = At(two, here);
        (await there.GetByteArrayAsync($"/api/files/{oldId}")).ShouldBe(old);
        two.Services.GetRequiredService<SecretBox>().Open(secret).ShouldBe("123456");
        (await there.GetStringAsync("/api/log/keys")).ShouldBe(keys);
        two.Services.GetRequiredService<SetupCode>().Value.ShouldBe(one.Services.GetRequiredService<SetupCode>().Value);

        using var live = new StreamReader(await there.GetStreamAsync("/api/live"));
        var id = await Upload(here, film);
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        while (!(await live.ReadLineAsync(limit.Token))!.Contains("evidence", StringComparison.Ordinal)) { }
        (await there.GetByteArrayAsync($"/api/files/{id}")).AsSpan().SequenceEqual(film).ShouldBeTrue();
        using var middle = new HttpRequestMessage(HttpMethod.Get, $"/api/files/{id}") { Headers = { Range = new(262_100, 262_199) } };
        (await (await there.SendAsync(middle)).Content.ReadAsByteArrayAsync()).ShouldBe(film[262_100..262_200]);
        var bundle = new VerificationReport();
        BundleVerification.Run(new MemoryStream(await there.GetByteArrayAsync($"/api/evidence/file/{id}/bundle")), KeyRing.Read(keys)!, bundle);
        bundle.Faults.ShouldBeEmpty();

        await EachRoleAnswersItsOwn(here, worker, site);
        await AClueShowsAtTheOther(one, two);
        await AZoneReachesAll(one, all);
        await ACalendarReachesAll(one, all);
        await ABackupAtOneProgramShowsAtTheOther(one, two);
        await BackupRestoreAndCheck(SHA256.HashData(film));
        await NothingIsMigratedBesideOlderPrograms(one);
    }

    private async Task NothingIsMigratedBesideOlderPrograms(Whole running)
    {
        await running.Services.GetRequiredService<MainDatabase>().Postgres.Sql("DELETE FROM platform_migration WHERE number = 200").Run(default);
        (await Should.ThrowAsync<UnfitStoreException>(() => Start("newer", "web"))).Message.ShouldContain("（one、site、two、worker）");
    }

    private static async Task EachRoleAnswersItsOwn(HttpClient officer, Whole worker, Whole site)
    {
        using HttpClient atWorker = At(worker, officer),
            atSite = At(site, officer);
        foreach (var path in new[] { "/api/session", "/api/demo/accounts", "/sign-in", "/openapi/v1.json", "/api/publications" })
            (await Task.WhenAll(atWorker.GetAsync(path), atSite.GetAsync(path))).ShouldAllBe(answer => answer.StatusCode == HttpStatusCode.NotFound, path);
        foreach (var path in new[] { "/api/public/decisions", "/api/log/checkpoint", "/api/log/entry/0", "/api/regions/611000" })
            ((await atWorker.GetAsync(path)).StatusCode, (await atSite.GetAsync(path)).StatusCode).ShouldBe((HttpStatusCode.NotFound, HttpStatusCode.OK), path);
        (await Task.WhenAll(atWorker.GetAsync("/health/ready"), atSite.GetAsync("/health/ready"))).ShouldAllBe(answer => answer.IsSuccessStatusCode);
    }

    private static async Task AClueShowsAtTheOther(Whole one, Whole two)
    {
        using var head = await one.As(Role.EnforcementLead);
        using var page = await Live.OpenPage.Of(Task.FromResult(At(two, head)));
        var clue = new
        {
            sourceCode = "other",
            foundAt = one.Clock.GetUtcNow(),
            target = "砂场",
            division = "611002",
            place = "河边",
            element = "air",
            content = "料场未覆盖。",
        };
        var id = (await head.PostAsJsonAsync("/api/clues", clue).Done()).Id();
        (await page.Until("clues"))["clues"].ShouldBe([id]);
    }

    private static async Task AZoneReachesAll(Whole at, Whole[] all)
    {
        using var admin = await at.As(Role.SecurityAdministrator, "000000");
        await admin.PutAsJsonAsync("/api/place", new { division = "611000" }).Done();
        var code = (await admin.PostAsJsonAsync("/api/place/zones", new { name = "高新区" }).Done()).Text("code");
        await Until(() => all.All(each => each.Services.GetRequiredService<Qingjian.Registry.Contract.IDivisions>().Find(code)?.Name == "高新区"));
    }

    private static async Task ACalendarReachesAll(Whole at, Whole[] all)
    {
        using var admin = await at.As(Role.SystemAdministrator, "000000");
        var year = new
        {
            text = "date,kind,name\n2031-01-01,holiday,元旦\n2031-05-01,holiday,劳动节\n2031-10-01,holiday,国庆节\n2031-10-02,holiday,国庆节\n2031-10-03,holiday,国庆节\n",
            provisional = false,
            document = "通知",
        };
        all.ShouldAllBe(each => !Knows(each));
        (await admin.PostAsJsonAsync("/api/calendar/", year)).EnsureSuccessStatusCode();
        await Until(() => all.All(Knows));
        var database = at.Services.GetRequiredService<MainDatabase>();
        await Until(() => database.Postgres.Sql("SELECT count(*) FROM platform_outbox WHERE told_at IS NULL").ReadValue() is 0L);
    }

    private static bool Knows(Whole program) => program.Services.GetRequiredService<ILawInForce>().Book.Calendar.Years.Any(year => year.Year == 2031);

    private async Task ABackupAtOneProgramShowsAtTheOther(Whole one, Whole two)
    {
        var (here, there) = (one.Services.GetRequiredService<BackupQueue>(), two.Services.GetRequiredService<BackupQueue>());
        var wish = new BackupRequest(BackupOperation.Drill, NewId.Make(), folder, "某人");
        (await here.TryEnqueue(wish), await there.TryEnqueue(wish)).ShouldBe((true, false));
        using var admin = await two.As(Role.SystemAdministrator, "000000");
        var view = await admin.GetFromJsonAsync<JsonElement>("/api/backups");
        (view.GetProperty("doing").GetString(), view.GetProperty("archive").GetProperty("figure").GetString()).ShouldBe(("正在演练", "未开启"));
        await here.Clear();
        (await there.FindRunningChore(default)).ShouldBeNull();
    }

    // The commands get no roles, and the master key only where they read encrypted rows.
    private async Task BackupRestoreAndCheck(byte[] digest)
    {
        string[] Settings(string name, string at) => ["--Storage:Kind=Postgres", $"--Storage:ConnectionString={at}", $"--Storage:Folder={folder}/{name}"];
        var (copy, again) = (Path.Combine(folder, "copy"), Kept(PostgresServer.NewDatabase()));
        (await CommandLine.Run(["backup", copy, .. Settings("command", Twice(database))])).ShouldBe(0);
        var law = $"--Storage:LawFolder={HostFixture.Repository}/law";
        var drilled = await CommandLine.Run(["drill", $"--Backup:DrillServer={database}", $"--Storage:MasterKey={Key}", law, .. Settings("command", database)]);
        await using (var living = new PostgresServers(database))
            (drilled, living.Sql("SELECT coalesce(fault, '') FROM platform_backup_drill").ReadValue() as string).ShouldBe((0, ""));
        (await CommandLine.Run(["restore", copy, .. Settings("again", again)])).ShouldBe(0);
        string[] check = ["check", .. Settings("again", again), $"--Storage:MasterKey={Key}", law];
        (await CommandLine.Run(check)).ShouldBe(0);
        await using var restored = new PostgresServers(again);
        await restored.Sql("DELETE FROM platform_content WHERE sha256 = $1 AND place = 1", Convert.ToHexStringLower(digest)).Run(default);
        (await CommandLine.Run(check)).ShouldBe(1);
        Directory.Exists(Path.Combine(folder, "again", "evidence")).ShouldBeFalse();
    }

    [Fact]
    public async Task Programs_start_together_and_a_worker_takes_over_jobs_and_log_where_the_other_ended()
    {
        database = Twice(Kept(PostgresServer.NewDatabase()));
        BareProgram[] workers = [Bare("a", "worker"), Bare("b", "worker")];
        var web = Bare("web", "web");
        await Task.WhenAll(workers.Append(web).Select(each => Task.Run(each.Start)));
        await WrongStartsAreRefused();
        await PartsAndKeysReachAll(web, workers[0]);

        await Until(() => workers.Sum(each => each.Runs) > 0);
        var (leader, next) = workers[0].Runs > 0 ? (workers[0], workers[1]) : (workers[1], workers[0]);
        var (ran, job) = (leader.Runs, web.Get<Jobs>().Kinds.Single(kind => kind.Type == typeof(BareProgram.Count)));
        web.Get<Jobs>().AskInstallation(job);
        await Until(() => leader.Runs > ran);
        (await next.Get<Jobs>().RunDue(job.Type, null, default)).ShouldBeFalse();
        (next.Runs, web.Runs).ShouldBe((0, 0));

        var (log, sequencer) = (web.Get<LocalEvidenceLog>(), web.Get<Sequencer>());
        var older = await Signed(300);
        var writer = workers.Single(each => each.Get<LocalEvidenceLog>().IsWritten);
        var other = workers.Single(each => each != writer);
        await writer.Stop();
        if (writer != leader)
        {
            await leader.Stop();
            await (next = other = Bare("c", "worker")).Start();
        }
        await Until(() => next.Runs > 0);
        log.CreateNextKey();
        var newer = await Signed(300);
        ConsistencyProof
            .Verify(Sha256TreeHash.Instance, older.Size, older.Root, newer.Size, newer.Root, log.Current!.Consistency(older.Size, newer.Size))
            .ShouldBeTrue();
        (await web.Get<CheckIntegrity>().Run(default)).Faults.ShouldBeEmpty();

        // A database that has lost what was signed, as after a change to a server that lagged.
        await Until(() =>
            File.ReadAllText(Path.Combine(other.Get<LocalEvidenceLog>().SecondPlace, "checkpoint")).Contains(newer.Root.ToBase64(), StringComparison.Ordinal)
        );
        await web.Get<MainDatabase>().Postgres.Sql("DELETE FROM platform_log_head").Run(default);
        await web.Enter(1);
        await Until(() => other.Get<LocalEvidenceLog>() is { State: LogState.Broken, IsWritten: false });
        log.Current!.Head().ShouldBeNull();

        async Task<Qingjian.Evidence.Notes.Checkpoint> Signed(int entries)
        {
            await web.Enter(entries);
            await sequencer.CatchUp(default);
            return (await sequencer.SignUpTo(log.Current!.Size - 1, default)).ShouldNotBeNull().Checkpoint;
        }
    }

    private async Task WrongStartsAreRefused()
    {
        var (another, open) = (Path.Combine(folder, "another.key"), Path.Combine(folder, "open.key"));
        MasterKey.Create(another);
        Should.Throw<DataFolderException>(() => MasterKey.Create(another));
        File.Copy(Key, open);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(open, UnixFileMode.UserRead | UnixFileMode.GroupRead);
        foreach (var (key, words) in new[] { ("", "需要主密钥"), (Key + "x", "未找到"), (open, "chmod 600"), (another, "无法打开数据库中的密钥") })
            (await Should.ThrowAsync<OptionsValidationException>(Bare("late", "web", key).Start)).Message.ShouldContain(words);
        (await Should.ThrowAsync<UnfitStoreException>(Bare("alone", null).Start)).Message.ShouldContain("属于一个集群");
    }

    private static async Task PartsAndKeysReachAll(BareProgram one, BareProgram two)
    {
        var upload = NewId.Make();
        await one.Get<FileParts>().Put(upload, 1, "part"u8.ToArray(), default);
        await two.Get<FileParts>().Put(upload, 0, "one "u8.ToArray(), default);
        one.Get<FileParts>().ListParts(upload).ShouldBe([0, 1]);
        using (var joined = new StreamReader(two.Get<FileParts>().Open(upload, 2)))
            (await joined.ReadToEndAsync()).ShouldBe("one part");
        one.Get<FileParts>().Delete(upload);
        two.Get<FileParts>().ListParts(upload).ShouldBeEmpty();

        one.Get<IKeyManager>().GetAllKeys().ShouldHaveSingleItem();
        var made = one.Get<IKeyManager>().CreateNewKey(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(90)).KeyId;
        // A sealed text names its key behind four bytes.
        await Until(() => new Guid(System.Buffers.Text.Base64Url.DecodeFromChars(two.Get<SecretBox>().Seal("")).AsSpan(4, 16)) == made);
    }

    [Fact]
    [Trait("run", "long")]
    public async Task An_export_of_one_program_is_followed_and_fetched_at_another_and_is_in_no_dump()
    {
        database = Kept((await PreparedInstallation.Copy(StorageKind.Postgres, folder))!);
        var (one, two) = (await Start("one", "web"), await Start("two", "web"));
        using var here = await one.As(Role.EnforcementLead);
        using var there = At(two, here);
        here.DefaultRequestHeaders.Add("Prefer", "respond-async, wait=0");
        const string cases = "/api/cases/export?format=csv";
        await using var session = await one.Services.GetRequiredService<MainDatabase>().Postgres.OpenConnectionAsync(default);
        await session.Sql("BEGIN; LOCK TABLE matters_case").Run(default);
        var (cancelled, kept) = ((await here.Read(cases)).Id(), (await here.Read(cases)).Id());
        (await there.Read(ExportsModule.Root)).EnumerateArray().Select(each => each.Text("state")).ShouldBe(["running", "running"]);
        there.DefaultRequestHeaders.Add("Prefer", "respond-async, wait=0");
        (await there.GetAsync(cases).Code()).ShouldBe("exports-running");
        await there.DeleteAsync($"{ExportsModule.Root}/{cancelled}").Done();
        await session.Sql("ROLLBACK").Run(default);
        await one.Services.GetRequiredService<RunningExports>().Ended;

        (await there.GetStringAsync($"{ExportsModule.Root}/{kept}/file")).ShouldStartWith("立案文号");
        var stored = session.Sql("SELECT encode(bytes, 'hex') FROM platform_part").Rows(row => row.GetString(0)).ShouldHaveSingleItem();
        var dump = "";
        await PostgresDump.StreamDump(database, bytes => dump = new StreamReader(bytes).ReadToEnd(), default);
        (dump.Contains(kept, StringComparison.Ordinal), dump.Contains(stored, StringComparison.Ordinal)).ShouldBe((true, false));
    }

    // As a cluster names its servers; here it is one, twice.
    private static string Twice(string one)
    {
        var address = new NpgsqlConnectionStringBuilder(one);
        return $"{address};Host={address.Host}:{address.Port},{address.Host}:{address.Port};Target Session Attributes=primary";
    }

    private string Kept(string made)
    {
        ends.Push(() => Task.Run(() => PostgresServer.Drop(made)));
        return made;
    }

    private BareProgram Bare(string name, string? roles, string? key = null)
    {
        var program = new BareProgram(database, folder, name, roles, key ?? Key);
        ends.Push(() => program.DisposeAsync().AsTask());
        return program;
    }

    private async Task<Whole> Start(string name, string? roles)
    {
        var program = new Whole(database, Key, name) { Roles = roles };
        ends.Push(() => Directory.Exists(program.Folder) ? program.DisposeAsync().AsTask() : Task.CompletedTask);
        await program.InitializeAsync();
        return program;
    }

    private static HttpClient At(Whole program, HttpClient person)
    {
        var client = program.Anonymous();
        client.DefaultRequestHeaders.Authorization = person.DefaultRequestHeaders.Authorization;
        return client;
    }

    private static byte[] Table(int length) => Encoding.ASCII.GetBytes("a,b\n1," + RandomNumberGenerator.GetHexString(length));

    private static async Task<string> Upload(HttpClient person, byte[] content)
    {
        using var form = new MultipartFormDataContent { { new ByteArrayContent(content), "file", "数据.csv" } };
        return (await (await person.PostAsync("/api/files", form)).Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
    }

    private static async Task Until(Func<bool> holds)
    {
        for (var since = Stopwatch.GetTimestamp(); !holds(); await Task.Delay(50))
            Stopwatch.GetElapsedTime(since).ShouldBeLessThan(TimeSpan.FromMinutes(2));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var end in ends)
            await end();
        Directory.Delete(folder, recursive: true);
    }
}
