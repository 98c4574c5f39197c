using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Monitoring.Ingestion.Enrolling;
using Qingjian.Monitoring.Ingestion.Forwarding;
using Qingjian.Monitoring.Ingestion.Keys;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Forwarding;
using Qingjian.Tests.Platform.Secrets;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

/// <summary>Keys and enrolment of HJ 212-2025, with the bytes on the wire.</summary>
[Drives(typeof(AskKeyChange), typeof(AssignMn), typeof(RefuseLogger))]
public abstract partial class Edition2025Tests(HostFixture host)
{
    private const string First = Logger2025.FirstKey;

    private async Task<(HttpClient Engineer, string Monitor, Logger2025 Logger)> Encrypting(string? key = First)
    {
        host.AnswerCommandsWithin(TimeSpan.FromMinutes(2));
        var engineer = await host.Engineer();
        var (_, _, monitor, mn) = await host.NewMonitor(engineer, key);
        var logger = new Logger2025(host, mn);
        logger.Report(key);
        return (engineer, monitor, logger);
    }

    private static Task<JsonElement> Change(HttpClient engineer, params string[] ids) =>
        engineer.PostAsJsonAsync("/api/logger-keys/change", new { ids }).Done();

    private static Task<HttpResponseMessage> ByHand(HttpClient engineer, string monitor, string key) =>
        engineer.PostAsJsonAsync(
            $"/api/links/{monitor}/commands",
            new { command = 1014, fields = new Dictionary<string, string> { ["SKCreateTime"] = "20261118100000123", ["NewSK"] = key } }
        );

    private static async Task<JsonElement> Row(HttpClient who, string list, string state)
    {
        var found = await GatewayHosts.Until(() => who.Read(list), seen => seen.Each("items", "state").FirstOrDefault() == state);
        found.Each("items", "state").FirstOrDefault().ShouldBe(state);
        return found.GetProperty("items")[0];
    }

    private static Task<JsonElement> KeyIs(HttpClient who, string monitor, string state) => Row(who, $"/api/logger-keys?monitor={monitor}", state);

    private Station StationOf(string mn) => host.Services.GetRequiredService<IStations>().Find(mn)!;

    private string KeyOf(string mn) => Encoding.ASCII.GetString(StationOf(mn).Key.Span);

    [Fact]
    public async Task A_key_is_changed_for_a_person_for_the_logger_and_by_age_and_old_packets_stay_readable()
    {
        var (engineer, monitor, logger) = await Encrypting();
        using var line = logger;
        var oldest = (await engineer.Read($"/api/packets?monitor={monitor}")).Each("items", "id").Single();
        List<string> keys = [First];
        async Task Takes()
        {
            var (qn, key) = logger.ReceiveKey(keys[^1]);
            KeyOf(logger.Mn).ShouldBe(keys[^1]);
            logger.Execute(qn);
            await KeyIs(engineer, monitor, "current");
            KeyOf(logger.Mn).ShouldBe(key);
            logger.Report(key);
            keys.Add(key);
        }

        await Change(engineer, monitor);
        await Takes();

        logger.Exchange(1014, "SKCreateTime=20261118100000000", 9013, keys[^1]);
        (await KeyIs(engineer, monitor, "waiting")).Text("note").ShouldContain("以后自动下发");
        host.Clock.Advance(TimeSpan.FromHours(1));
        await Takes();

        logger.Dispose();
        var station = StationOf(logger.Mn);
        var due = station.KeySince!.Value.AddDays(90);
        KeyPlan.IsWanted(station, due).ShouldBeTrue();
        KeyPlan.DescribeWarning(station, due).ShouldBeNull();
        host.Clock.Advance(TimeSpan.FromDays(91));
        var warnings = (await engineer.Read($"/api/links/{monitor}")).GetProperty("link").GetProperty("warnings");
        warnings[0].GetString().ShouldStartWith("密钥到期后未能更换");
        using var later = logger = new Logger2025(host, logger.Mn);
        logger.Send(2011, logger.Values, keys[^1], flag: 8);
        await Takes();

        var talks = await engineer.Read($"/api/conversations?monitor={monitor}");
        talks.Each("items", "askedBy").Take(2).ShouldBe([ChangeKeys.ByAge, ChangeKeys.ByLogger]);
        (await engineer.Read($"/api/packets/{oldest}")).GetProperty("reports").ToString().ShouldContain("a21026-Rtd");
        logger.Send(2011, logger.Values, First);
        (await Row(engineer, $"/api/quarantine?q={logger.Mn}", "held")).Text("reason").ShouldBe("encrypted-no-key");
        var everything = string.Join(' ', (await host.Stored()).Select(each => each.Value).Append(talks.ToString()));
        keys.ShouldBeUnique();
        keys.Skip(1).SelectMany(key => new[] { key, Convert.ToHexString(Encoding.ASCII.GetBytes(key)) }).Where(everything.Contains).ShouldBeEmpty();
    }

    [Fact]
    public async Task The_key_before_is_shut_out_once_the_logger_reports_under_the_new_one()
    {
        var (engineer, monitor, logger) = await Encrypting();
        using var line = logger;
        await Change(engineer, monitor);
        var (qn, key) = logger.ReceiveKey(First);
        logger.Execute(qn);
        await KeyIs(engineer, monitor, "current");
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        logger.Report(First);
        logger.Report(key);
        await GatewayHosts.Until(() => engineer.Read($"/api/links/{monitor}"), _ => StationOf(logger.Mn).KeyBefore.IsEmpty);
        using var stranger = new Logger2025(host, logger.Mn);
        stranger.Send(2011, stranger.Values, First);
        (await Row(engineer, $"/api/quarantine?q={logger.Mn}", "held")).Text("reason").ShouldBe("encrypted-no-key");
    }

    [Fact]
    public async Task After_a_restart_without_9012_a_logger_is_understood_whether_it_took_the_key_or_not()
    {
        var (_, took, taking) = await Encrypting();
        var (engineer, missed, missing) = await Encrypting();
        (await Change(engineer, took, missed)).GetProperty("done").GetInt32().ShouldBe(2);
        var (taken, lost) = (taking.ReceiveKey(First).Key, missing.ReceiveKey(First).Key);
        await host.Restart();
        taking.Dispose();
        missing.Dispose();

        engineer = await host.Engineer();
        using Logger2025 one = new(host, taking.Mn),
            other = new(host, missing.Mn);
        one.Report(taken);
        other.Report(First);
        await KeyIs(engineer, took, "current");
        (KeyOf(one.Mn), KeyOf(other.Mn)).ShouldBe((taken, First));
        await KeyIs(engineer, missed, "unconfirmed");
        var once = StationOf(other.Mn);
        KeyPlan.DescribeWarning(once, once.KeySentAt!.Value).ShouldBeNull();
        KeyPlan.DescribeWarning(once, once.KeySentAt.Value.AddHours(1)).ShouldBe("更换密钥没有得到确认");
        (await ByHand(engineer, missed, "Abcdefgh12345678").Code()).ShouldBe("key-unsettled");

        host.Clock.Advance(TimeSpan.FromHours(1));
        var again = other.ReceiveKey(First);
        again.Key.ShouldBe(lost);
        other.Execute(again.Qn, result: 2);
        await Row(engineer, $"/api/conversations?monitor={missed}", "failed");
        KeyOf(other.Mn).ShouldBe(First);
        (await engineer.Read($"/api/links/{missed}")).GetProperty("link").GetProperty("warnings")[0].GetString().ShouldBe("更换密钥没有得到确认");

        // Two programs that saw the same keys cannot both send one.
        var seen = StationOf(one.Mn);
        Task<bool> Offer(string key) => host.InScope(all => all.GetRequiredService<IMonitorKeys>().Offer(seen, Encoding.ASCII.GetBytes(key), default));
        (await Offer("1111111111111111"), await Offer("2222222222222222")).ShouldBe((true, false));
    }

    [Fact]
    public async Task A_key_typed_by_hand_leaves_encrypted_is_registered_and_is_shown_nowhere()
    {
        var (engineer, monitor, logger) = await Encrypting();
        using var line = logger;
        (await ByHand(engineer, monitor, new string('z', 32)).Code()).ShouldBe("command-fields");
        await ByHand(engineer, monitor, "Abcdefgh12345678").Done();
        var frame = logger.Line.Frame()!;
        // Three blocks as `openssl enc -sm4-ecb -nopad` makes them, and the last five digits of the time.
        Convert
            .ToHexString(Logger2025.AreaOf(frame))
            .ShouldBe("F39E4EAAAFCD055BA46E8C9652D7F8E1D7F8F7B2C6E558BFC441C90944EA73E4F84E9CF777E819EB66BE43AFBF2908903030313233");
        logger.Execute(Encoding.ASCII.GetString(frame, 9, 17));
        await KeyIs(engineer, monitor, "current");
        KeyOf(logger.Mn).ShouldBe("Abcdefgh12345678");
        (await engineer.Read($"/api/conversations?monitor={monitor}")).ToString().ShouldNotContain("Abcdefgh");
        var inspected = (await engineer.PostAsJsonAsync("/api/packets/inspect", new { text = Convert.ToHexString(frame) }).Done()).ToString();
        inspected.ShouldContain("NewSK=******");
        inspected.ShouldNotContain("Abcdefgh");

        // It has confirmed, but goes on with the old key. A further change would make that one too old.
        logger.Report(First);
        (await ByHand(engineer, monitor, "Abcdefgh87654321").Code()).ShouldBe("key-unsettled");
        using var anew = new Logger2025(host, logger.Mn);
        anew.Exchange(9015, "", 9013);
        (await ByHand(engineer, monitor, "Abcdefgh87654321").Code()).ShouldBe("key-unsettled");

        // The same command as earlier versions stored it, and the migration that masks its key.
        await GatewayHosts.Until(() => engineer.Read($"/api/conversations?monitor={monitor}&state=done"), seen => seen.Each("items", "id").Count > 0);
        var database = host.Services.GetRequiredService<MainDatabase>();
        const string asBefore = "UPDATE monitoring_conversation SET fields = @p0, steps = replace(steps, '******', 'Abcdefgh') WHERE monitor_id = @p1";
        await database.Execute(asBefore, default, """{"NewSK":"Abcdefgh"}""", monitor);
        (await engineer.Read($"/api/conversations?monitor={monitor}")).ToString().ShouldContain("NewSK=Abcdefgh");
        var engine = database.Kind == StorageKind.Postgres ? "postgres" : "sqlite";
        using var migration = new StreamReader(typeof(ChangeKeys).Assembly.GetManifestResourceStream($"Migrations.1411-mask-sent-keys.{engine}.sql")!);
        await database.Execute(await migration.ReadToEndAsync(), default);
        (await engineer.Read($"/api/conversations?monitor={monitor}")).ToString().ShouldNotContain("Abcdefgh");
    }

    [Fact]
    public async Task No_key_goes_to_a_logger_without_one_nor_to_one_whose_packets_are_forwarded_and_a_wish_can_be_taken_back()
    {
        var (engineer, plain, logger) = await Encrypting(key: null);
        using var line = logger;
        (await ByHand(engineer, plain, new string('3', 32)).Code()).ShouldBe("key-none");
        logger.Report(null);
        var (offline, forwarded) = (await host.NewMonitor(engineer, First), await host.NewMonitor(engineer, First));
        host.Services.GetRequiredService<IOptions<ForwardingOptions>>().Value.Networks = "127.0.0.1";
        using var upper = new UpperPlatform().Open();
        await engineer.PostAsJsonAsync("/api/relays", new RelayTerms("省平台", "127.0.0.1", upper.Port, [2011], Only: [forwarded.Mn])).Done();

        (await Change(engineer, plain, offline.Monitor, forwarded.Monitor)).Each("refused", "id").ShouldBe([plain, forwarded.Monitor], ignoreOrder: true);
        await KeyIs(engineer, offline.Monitor, "waiting");
        var request = new { ids = new[] { offline.Monitor } };
        using var foreign = await host.Engineer("611026");
        (await foreign.PostAsJsonAsync("/api/logger-keys/cancel", request).Refused()).Status.ShouldBe(404);
        await engineer.PostAsJsonAsync("/api/logger-keys/cancel", request).Done();
        await KeyIs(engineer, offline.Monitor, "current");
    }

    [Fact]
    public async Task A_key_is_changed_only_once_a_person_has_said_that_no_other_platform_uses_it()
    {
        var engineer = await host.Engineer();
        var (_, _, monitor, mn) = await host.NewMonitor(engineer, First, keyShared: null);
        Task<HttpResponseMessage> State(HttpClient who, bool? shared) =>
            who.PostAsJsonAsync("/api/logger-keys/sharing", new { ids = new[] { monitor }, shared });
        host.Clock.Advance(TimeSpan.FromDays(91));
        using var logger = new Logger2025(host, mn);
        logger.Report(First);
        await KeyIs(engineer, monitor, "unstated");
        (await engineer.Box("todo")).ShouldContain("logger-keys-unstated");
        (await engineer.Read("/api/logger-keys?state=unstated")).Each("items", "id").ShouldContain(monitor);
        (await Change(engineer, monitor)).Each("refused", "why").ShouldBe([KeyPlan.SharingUnstated]);
        (await State(engineer, null).Code()).ShouldBe("keys-sharing");
        using var foreign = await host.Engineer("611026");
        (await State(foreign, false).Refused()).Status.ShouldBe(404);

        await State(engineer, true).Done();
        (await KeyIs(engineer, monitor, "blocked")).Text("note").ShouldStartWith("密钥与其他平台共用");
        (await engineer.Box("todo")).ShouldNotContain("logger-keys-unstated");
        // Keys are sent every two seconds.
        await Task.Delay(TimeSpan.FromSeconds(3));
        logger.Report(First);
        StationOf(mn).KeySentAt.ShouldBeNull();

        await State(engineer, false).Done();
        logger.Execute(logger.ReceiveKey(First).Qn);
        await KeyIs(engineer, monitor, "current");
        KeyOf(mn).ShouldNotBe(First);
    }

    [Fact]
    public async Task Plain_packets_of_a_logger_with_a_key_wait_in_the_quarantine_until_a_person_vouches_for_them()
    {
        var (engineer, monitor, logger) = await Encrypting();
        using var line = logger;
        async Task<List<string>> Marks() =>
            [.. (await engineer.Read($"/api/packets?monitor={monitor}")).GetProperty("items").EnumerateArray().Select(each => $"{each.GetProperty("marks")}")];
        logger.Exchange(9015, "", 9013);

        // Whatever edition they claim, none is answered: the next answer is that to the encrypted packet.
        logger.Send(2011, logger.Values);
        logger.Send(2011, logger.Values, flag: 5);
        logger.Send(1014, "SKCreateTime=20261118100000000");
        logger.Report(First);
        var held = await GatewayHosts.Until(() => engineer.Read($"/api/quarantine?q={logger.Mn}&state=held"), seen => seen.Each("items", "id").Count == 3);
        held.Each("items", "reason").ShouldBe(["unencrypted", "unencrypted", "unencrypted"]);
        (await Marks()).Count.ShouldBe(3);
        (await KeyIs(engineer, monitor, "unencrypted")).Text("note").ShouldStartWith("3条");
        (await engineer.Box("todo")).ShouldContain("logger-keys-unencrypted");
        (await engineer.Read($"/api/links/{monitor}")).GetProperty("link").GetProperty("warnings").ToString().ShouldContain("未加密的报文");

        Task<HttpResponseMessage> Release(HttpClient who, bool allowPlain) =>
            who.PostAsJsonAsync(
                "/api/quarantine/release",
                new
                {
                    ids = Array.Empty<string>(),
                    plainOf = new[] { logger.Mn },
                    allowTime = true,
                    allowPlain,
                    reason = "运维确认",
                }
            );
        (await Release(engineer, false).Done()).GetProperty("stillHeld").GetProperty("unencrypted").GetInt32().ShouldBe(3);
        using var foreign = await host.Engineer("611026");
        (await Release(foreign, true).Refused()).Status.ShouldBe(404);
        await engineer.PostAsJsonAsync("/api/quarantine/dismiss", new { ids = held.Each("items", "id").Take(1), reason = "来源不明" }).Done();
        (await Release(engineer, true).Done()).GetProperty("released").GetInt32().ShouldBe(2);
        (await Marks()).Count(marks => marks.Contains("应加密而未加密")).ShouldBe(2);
        await KeyIs(engineer, monitor, "current");
        (await engineer.Box("todo")).ShouldNotContain("logger-keys-unencrypted");
    }
}

[Trait("run", "full")]
public sealed class Edition2025OnSqlite(SqliteHost host) : Edition2025Tests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class Edition2025OnPostgres(PostgresHost host) : Edition2025Tests(host), IClassFixture<PostgresHost>;
