using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn.Keys;
using Qingjian.Registry.Webhooks;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Platform.Messages;
using Qingjian.Tests.Registry.People.SignIn;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Webhooks;

/// <summary>Every address here is an HTTP listener of the test. Each test has a county of its own, and its subscriptions end with it.</summary>
[Drives(
    typeof(RevokeApiKey),
    typeof(AddWebhook),
    typeof(ChangeWebhook),
    typeof(RotateWebhook),
    typeof(RestartWebhook),
    typeof(TestWebhook),
    typeof(ResendDelivery)
)]
public abstract class WebhookTests(HostFixture host) : IAsyncLifetime
{
    private readonly List<string> paths = [];
    private HttpClient security = null!;

    private sealed record Hook(string Path, string Secret, string KeyId);

    public async ValueTask InitializeAsync()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        security = await host.As(Role.SecurityAdministrator);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var path in paths)
            await security.Take(path, "end", new { reason = "测试结束" });
        security.Dispose();
    }

    [Fact]
    public async Task A_system_is_told_signed_and_in_order_what_its_key_may_read_and_no_more()
    {
        using WebReceiver near = new(),
            far = new();
        var kiln = await SupervisionScene.Kiln(host);
        var hook = await Subscribe(near, "611002", "verdict", "order", "alarm", "silence");
        await Subscribe(far, "611026", "verdict", "order");
        kiln.Dust(7, 45);
        await kiln.Judge();
        using HttpClient firm = await kiln.Enterprise(),
            officer = await kiln.Officer();
        var order = (await kiln.Order(officer)).Id();
        await kiln.Answer(firm).Done();
        await Serve();

        var told = Told(near);
        var (verdict, answer) = (told.First(each => each.Text("type") == "verdict.reached"), told.Single(each => each.Text("type") == "order.answer"));
        (verdict.GetProperty("data").Text("outletId"), verdict.GetProperty("data").Text("state")).ShouldBe((kiln.OutletId, "hour_exceeded"));
        await officer.GetAsync("/api" + verdict.GetProperty("data").Text("link")).Done();
        var (at, link) = ("2026-11-18T10:00:00+08:00", $"/orders/{order}");
        answer
            .GetRawText()
            .ShouldBe(
                $$$"""{"type":"order.answer","timestamp":"{{{at}}}","data":{"kind":"order","id":"{{{order}}}","state":"answered","formerState":"{{{answer.GetProperty("data").Text("formerState")}}}","division":"611002","outletId":null,"link":"{{{link}}}"}}"""
            );
        var steps = told.Select(each => each.GetProperty("data")).Where(data => data.Id() == order).ToList();
        steps.Count.ShouldBeGreaterThan(1);
        steps.Skip(1).Select(step => step.Text("formerState")).ShouldBe(steps.SkipLast(1).Select(step => step.Text("state")));
        Enumerable.Range(0, told.Count).ShouldAllBe(call => Verifies(near, call, hook.Secret));
        far.Calls.ShouldBeEmpty();

        // Cut off before its place in the log moved, it reads the steps again and sends none twice.
        await Change(db => db.Webhooks.Where(each => each.KeyId == hook.KeyId).ExecuteUpdateAsync(set => set.SetProperty(each => each.ReadUpTo, 0)));
        await Serve();
        near.Calls.Count.ShouldBe(told.Count);

        var now = host.Clock.GetUtcNow();
        var facts = new AuditRecord("test.facts", "test", "facts", "测试")
            .Publish(new AlarmConditionRaised("step", "condition", kiln.OutletId, "一级：炉温", "炉温低于850度", "red", now))
            .Publish(new LinkBack("silence", kiln.OutletId, now, now))
            .Publish(new ExceedanceEnded(kiln.OutletId, "a34013", now, "重新判定", "verdict"));
        await Change(db => db.Commit(facts, default));
        await Serve();
        Told(near).Skip(told.Count).Select(each => each.Text("type")).Take(3).ShouldBe(["alarm.raised", "silence.ended", "verdict.withdrawn"]);
        near.Calls.ShouldAllBe(call => Ascii.IsValid(call.Body) && !call.Body.Contains("\\u", StringComparison.Ordinal));

        var stored = await host.InScope(all => all.GetRequiredService<RegistryDb>().Webhooks.AsNoTracking().ToListAsync());
        var shown = await security.GetStringAsync(hook.Path) + await security.GetStringAsync("/api/webhooks/export?format=csv");
        (shown + JsonSerializer.Serialize(stored) + JsonSerializer.Serialize(await host.Trail(hook.Path[^32..]))).ShouldNotContain("whsec_");
    }

    [Fact]
    public async Task Steps_of_a_pause_follow_it_but_none_of_a_sealed_thing_and_none_after_the_end_of_the_key()
    {
        using var web = new WebReceiver();
        var hook = await Subscribe(web, "611021", "clue");
        await security.Take(hook.Path, "pause").Done();
        using var engineer = await host.Engineer();
        var firm = await engineer.NewEnterprise("被举报的厂", "611021");
        var (open, secret) = (await Clue(), await Clue());
        // Its step may wait in the queue before it is sealed.
        await Serve();
        await Change(db =>
        {
            db.Add(
                new CaseSeal
                {
                    CaseId = "case",
                    ObjectId = secret,
                    Readers = NameList.Of(["team"]),
                }
            );
            return db.Commit(new AuditRecord("test.seal", "case", "case", "测试"), default);
        });
        await Serve();
        web.Calls.ShouldBeEmpty();
        await security.Take(hook.Path, "resume").Done();
        await Serve();
        Ids(web).ShouldBe(open);

        Task KeyLastsInto(int year) =>
            host.InScope(all =>
                all.GetRequiredService<RegistryDb>()
                    .ApiKeys.Where(key => key.Id == hook.KeyId)
                    .ExecuteUpdateAsync(set => set.SetProperty(key => key.LastDay, new DateOnly(year, 1, 1)))
            );
        await KeyLastsInto(2020);
        (await security.Take(hook.Path, "test").Outcome()).ShouldBe("webhook-key-ended");
        await KeyLastsInto(2040);

        await security.Take($"/api/api-keys/{hook.KeyId}", "revoke", new { reason = "合作结束" }).Done();
        await Clue();
        await Serve();
        Ids(web).ShouldBe(open);
        (await State(hook), (await Log(hook)).Count).ShouldBe(("ended", 1));
        host.Clock.Advance(TimeSpan.FromDays(31));
        await Tidy();
        (await Log(hook)).ShouldBeEmpty();

        async Task<string> Clue()
        {
            var clue = new
            {
                sourceCode = "routine_inspection",
                sourceSubcode = "grid",
                foundAt = host.Clock.GetUtcNow(),
                enterpriseId = firm,
                element = "air",
                content = "夜间有异味",
            };
            return (await engineer.PostAsJsonAsync("/api/clues", clue).Done()).Id();
        }
    }

    [Fact]
    public async Task After_ten_attempts_in_a_day_it_is_off_and_lies_in_the_inbox_and_nothing_is_lost()
    {
        using var web = new WebReceiver { Answer = (500, "words of the receiver") };
        var hook = await Subscribe(web, "611022", "verdict");
        var began = host.Clock.GetUtcNow();
        await Happens("611022", "a", "b");
        while ((await Log(hook))[^1] is var first && first.Text("state") == "waiting")
        {
            var (asked, next) = (web.Calls.Count, first.GetProperty("nextAt").GetDateTimeOffset());
            host.Clock.Set(next.AddSeconds(-1));
            await Serve();
            web.Calls.Count.ShouldBe(asked);
            host.Clock.Set(next);
            await Serve();
        }
        (Ids(web), host.Clock.GetUtcNow() - began, await State(hook)).ShouldBe(("a a a a a a a a a a", TimeSpan.FromDays(1), "off"));
        web.Heads.Select(head => head["webhook-id"]).Distinct().Count().ShouldBe(1);
        web.Heads.Select(head => head["webhook-timestamp"]).ShouldBeUnique();
        (await Log(hook))[^1].Text("outcome").ShouldBe("对方答复 500");
        (await security.Box("todo")).ShouldContain(hook.Path[^32..]);
        (await Resend(hook, (await Log(hook))[^1]).Outcome()).ShouldBe("webhook-resting");

        web.Answer = (200, "");
        web.Calls.Clear();
        await Happens("611022", "c");
        await security.Take(hook.Path, "restart").Done();
        await Serve();
        await Resend(hook, (await Log(hook))[1]).Done();
        await Serve();
        Ids(web).ShouldBe("a b c b");
        (await security.Box("todo")).ShouldNotContain(hook.Path[^32..]);

        web.Answer = (410, "");
        await Happens("611022", "d", "e");
        (await State(hook)).ShouldBe("off");
        web.Answer = (200, "");
        await security.Take(hook.Path, "restart", new { skip = true }).Done();
        await Serve();
        Ids(web).ShouldBe("a b c b d e");
    }

    [Fact]
    public async Task One_that_stands_still_for_a_month_is_ended()
    {
        using var web = new WebReceiver { Answer = (410, "") };
        var hook = await Subscribe(web, "611022", "verdict");
        await Happens("611022", "gone");
        (await State(hook)).ShouldBe("off");
        await Change(db =>
            db.Webhooks.Where(each => each.KeyId == hook.KeyId).ExecuteUpdateAsync(set => set.SetProperty(each => each.OffAt, db.Now.AddDays(-31)))
        );
        await Tidy();
        (await State(hook)).ShouldBe("ended");
    }

    [Fact]
    public async Task A_redirect_is_not_followed_a_wish_to_wait_is_heeded_and_a_new_address_is_tried_at_once()
    {
        using WebReceiver web = new() { Answer = (307, "") },
            elsewhere = new();
        web.Headers["Location"] = elsewhere.Address;
        var hook = await Subscribe(web, "611023", "verdict");
        await Happens("611023", "a");
        (await Log(hook)).Single().Text("outcome").ShouldContain("转到其他地址");
        elsewhere.Calls.ShouldBeEmpty();

        (web.Answer, web.Headers["Retry-After"]) = ((429, ""), "600");
        await Resend(hook, (await Log(hook)).Single()).Done();
        await Serve();
        (await Log(hook)).Single().GetProperty("nextAt").GetDateTimeOffset().ShouldBe(host.Clock.GetUtcNow().AddMinutes(10));

        await security.Take(hook.Path, "change", new { url = elsewhere.Address, kinds = new List<string> { "verdict" } }).Done();
        await Serve();
        Ids(elsewhere).ShouldBe("a");
    }

    [Fact]
    public async Task Both_secrets_sign_until_the_old_one_ends_and_a_failed_test_stops_nothing()
    {
        using var web = new WebReceiver { Answer = (500, "") };
        var hook = await Subscribe(web, "611024", "verdict");
        (await security.Take(hook.Path, "rotate", new { hours = 169 }).Outcome()).ShouldBe("webhook-hours");
        var next = (await security.Take(hook.Path, "rotate", new { hours = 2 }).Done()).Text("secret");
        for (var hours = 0; hours < 2; hours++)
        {
            host.Clock.Advance(TimeSpan.FromHours(1));
            await security.Take(hook.Path, "test").Done();
            await Serve();
        }
        (Verifies(web, 0, hook.Secret), Verifies(web, 0, next), Verifies(web, 1, hook.Secret), Verifies(web, 1, next)).ShouldBe((true, true, false, true));
        (Told(web)[0].Text("type"), web.Calls.Count, await State(hook)).ShouldBe(("webhook.test", 2, "active"));
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_receiver_that_does_not_answer_holds_up_nobody_else()
    {
        var answers = new TaskCompletionSource();
        using WebReceiver slow = new() { Until = answers.Task },
            quick = new();
        var hook = await Subscribe(slow, "611025", "verdict");
        await Subscribe(quick, "611025", "verdict");
        await Queue("611025", "a");
        await Until(() => !slow.Calls.IsEmpty);
        await Queue("611025", "b", "c");
        await Until(() => quick.Calls.Count == 3);
        (Ids(slow), (await Log(hook))[^1].GetProperty("attempts").GetInt32()).ShouldBe(("a", 0));
        answers.SetResult();
        await Serve();
        Ids(slow).ShouldBe("a b c");

        static async Task Until(Func<bool> so)
        {
            using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
            while (!so())
                await Task.Delay(20, patience.Token);
        }
    }

    [Fact]
    public async Task What_the_key_may_not_read_and_addresses_that_are_not_listed_are_refused()
    {
        using var web = new WebReceiver();
        // Were one taken, nothing would be sent to it: nothing happens in this county.
        var key = await Key("611026", "readVerdicts");
        (await Add(key, web.Address, "611026", "case").Outcome()).ShouldBe("webhook-kind");
        (await Add(key, web.Address, "611000", "verdict").Outcome()).ShouldBe("webhook-area");
        (await Add("none", web.Address, "611026", "verdict").Outcome()).ShouldBe("webhook-key");
        (await Add(key, web.Address.Replace("127.0.0.1", "127.0.0.2", StringComparison.Ordinal), "611026", "verdict").Outcome()).ShouldBe("webhook-inner");
        (await Add(key, web.Address.Replace("127.0.0.1", "[::1]", StringComparison.Ordinal), "611026", "verdict").Outcome()).ShouldBe("webhook-inner");
        foreach (var url in new[] { "/hook", web.Address.Replace("http", "ftp", StringComparison.Ordinal), web.Address.Insert(7, "name:word@") })
            (await Add(key, url, "611026", "verdict").Outcome()).ShouldBe("webhook-url", url);

        var hook = await Subscribe(web, "611026", "verdict");
        using var neighbour = await host.As(Role.SecurityAdministrator, "611002");
        (await neighbour.GetAsync($"{hook.Path}/deliveries").Outcome()).ShouldBe("not-found");
        (await neighbour.GetAsync("/api/webhooks/choices").Done()).Each("keys", "id").ShouldNotContain(key);
    }

    [Fact]
    public async Task A_stored_address_and_a_guarded_channel_do_not_reach_a_listener_that_is_not_listed()
    {
        using var web = new WebReceiver();
        using var inner = new TcpListener(IPAddress.Parse("127.0.0.2"), 0);
        inner.Start();
        var (url, port) = ($"http://{inner.LocalEndpoint}/", ((IPEndPoint)inner.LocalEndpoint).Port);
        var hook = await Subscribe(web, "611026", "verdict");
        await Change(db => db.Webhooks.Where(each => each.KeyId == hook.KeyId).ExecuteUpdateAsync(set => set.SetProperty(each => each.Url, url)));
        // A round in the background may have read the old address, and has to end first.
        await Serve();
        await security.Take(hook.Path, "test").Done();
        await Serve();
        (await Log(hook)).Single().Text("outcome").ShouldContain("不在允许连接的范围内");

        using var administrator = await host.As(Role.SystemAdministrator);
        using var smtp = new SmtpReceiver();
        (await Tried("feishu", new { url })).ShouldContain("不在允许连接的范围内");
        (
            await Tried(
                "email",
                new
                {
                    host = "127.0.0.2",
                    port,
                    from = "a@example.cn",
                }
            )
        ).ShouldContain("不在允许连接的范围内");
        inner.Pending().ShouldBeFalse();
        (await Tried("feishu", new { url = web.Address })).ShouldBeEmpty();
        (
            await Tried(
                "email",
                new
                {
                    host = "127.0.0.1",
                    port = smtp.Port,
                    from = "a@example.cn",
                }
            )
        ).ShouldBeEmpty();

        async Task<string> Tried(string kind, object settings)
        {
            var channel = new
            {
                version = 0,
                kind,
                name = kind,
                enabled = false,
                settings,
                quietPasses = "red",
            };
            var id = (await administrator.PostAsJsonAsync("/api/messages/channels", channel).Done()).Id();
            return $"{(await administrator.PostAsJsonAsync($"/api/messages/channels/{id}/test", new { address = "b@example.cn" }).Done()).GetProperty("fault")}";
        }
    }

    private async Task<string> Key(string division, params string[] duties)
    {
        var key = new
        {
            name = "市大数据平台",
            contact = "刘工",
            duties,
            division,
            lastDay = BeijingTime.DayOf(host.Clock.GetUtcNow()).AddDays(90),
        };
        return (await security.PostAsJsonAsync("/api/api-keys", key).Done()).Id();
    }

    private Task<HttpResponseMessage> Add(string keyId, string url, string division, params string[] kinds) =>
        security.PostAsJsonAsync(
            "/api/webhooks",
            new
            {
                keyId,
                url,
                kinds,
                division,
            }
        );

    private async Task<Hook> Subscribe(WebReceiver web, string division, params string[] kinds)
    {
        var key = await Key("611000", "readVerdicts", "readOrders", "readClues", "readDuty", "readReadings");
        await host.Services.GetRequiredService<Sequencer>().CatchUp(default);
        var added = await Add(key, web.Address, division, kinds).Done();
        paths.Add($"/api/webhooks/{added.Id()}");
        return new(paths[^1], added.Text("secret"), key);
    }

    private async Task Queue(string division, params string[] ids)
    {
        foreach (var id in ids)
            await host.InScope(async all =>
            {
                await all.GetRequiredService<IWebhooks>().Publish(new(id, "verdict", "reached", id, division, host.Clock.GetUtcNow(), "/"), default);
                return true;
            });
    }

    private async Task Happens(string division, params string[] ids)
    {
        await Queue(division, ids);
        await Serve();
    }

    private Task<bool> Tidy() =>
        host.InScope(async all =>
        {
            await all.GetRequiredService<TidyWebhooks>().Run(default);
            return true;
        });

    private async Task Serve()
    {
        await host.DeliverEvents();
        await host.Services.GetRequiredService<Sequencer>().CatchUp(default);
        await host.Services.GetRequiredService<ServeWebhooks>().ServeOnce(default);
    }

    private Task<bool> Change(Func<RegistryDb, Task> change) =>
        host.InScope(async all =>
        {
            await change(all.GetRequiredService<RegistryDb>());
            return true;
        });

    private Task<HttpResponseMessage> Resend(Hook hook, JsonElement delivery) => security.PostAsync($"{hook.Path}/deliveries/{delivery.Id()}/resend", null);

    private async Task<string> State(Hook hook) => (await security.GetAsync(hook.Path).Done()).GetProperty("thing").Text("state");

    private async Task<List<JsonElement>> Log(Hook hook) =>
        [.. (await security.GetAsync($"{hook.Path}/deliveries").Done()).GetProperty("items").EnumerateArray()];

    private static List<JsonElement> Told(WebReceiver web) => [.. web.Calls.Select(call => JsonSerializer.Deserialize<JsonElement>(call.Body))];

    private static string Ids(WebReceiver web) => string.Join(' ', Told(web).Select(each => each.GetProperty("data").Id()));

    // As a receiver would, from the headers and the body alone.
    private static bool Verifies(WebReceiver web, int call, string secret)
    {
        var head = web.Heads.ElementAt(call);
        var signed = Encoding.UTF8.GetBytes($"{head["webhook-id"]}.{head["webhook-timestamp"]}.{web.Calls.ElementAt(call).Body}");
        return head["webhook-signature"]!
            .Split(' ')
            .Contains("v1," + Convert.ToBase64String(HMACSHA256.HashData(Convert.FromBase64String(secret[6..]), signed)));
    }
}

public sealed class WebhookSignatureTests
{
    [Fact]
    public void The_test_vector_of_standard_webhooks_is_met() =>
        WebhookSignature
            .Sign("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330, """{"test": 2432232314}""")
            .ShouldBe("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
}

/// <summary>An installation that may call 127.0.0.1 and no other internal address.</summary>
public abstract class ListingHost(StorageKind kind) : HostFixture(kind)
{
    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Webhooks:Networks", "127.0.0.1"), new("Webhooks:AnswerSeconds", "30")];
}

public sealed class ListingSqliteHost() : ListingHost(StorageKind.Embedded);

public sealed class ListingPostgresHost() : ListingHost(StorageKind.Postgres);

[Trait("run", "full")]
public sealed class WebhookOnSqlite(ListingSqliteHost host) : WebhookTests(host), IClassFixture<ListingSqliteHost>;

[Retold]
public sealed class WebhookOnPostgres(ListingPostgresHost host) : WebhookTests(host), IClassFixture<ListingPostgresHost>;
