using System.Net;
using System.Net.Sockets;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Entries;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Review;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Registry.Staffing;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.People.SignIn;

/// <summary>Whose access ends when, and the page that shows who should no longer have any.</summary>
[Drives(typeof(AccessReview))]
public abstract class LastDayTests(HostFixture host)
{
    private const string Review = "/api/access-review";

    [Fact]
    public async Task A_last_day_that_arrives_ends_password_session_token_line_and_messages_and_a_correction_gives_the_post_back()
    {
        var bureau = await Bureau.Of(host, "640100", "640104");
        var account = await host.NewAccount();
        await Register(bureau, account.PersonId);
        // A mail server of the test's own that never answers: only what is placed for sending is looked at.
        using var mail = new TcpListener(IPAddress.Loopback, 0);
        mail.Start();
        await Subscribe(account, ((IPEndPoint)mail.LocalEndpoint).Port);
        var note = await LeaveOn(bureau.Security, account.PersonId, "2026-11-20").Done();
        note.Each("notes", "message").Single().ShouldContain("之后此人不能登录");

        host.Clock.SetBeijing(2026, 11, 20, 23, 50);
        using var browser = await host.SignedIn(account);
        using var script = host.Anonymous();
        var token = await browser.PostAsJsonAsync("/api/tokens", new { name = "脚本", days = 300 }).Done();
        script.DefaultRequestHeaders.Authorization = new("Bearer", token.Text("token"));
        await script.Read("/api/cases");
        using var line = new StreamReader(await script.GetStreamAsync("/api/live"));
        (await line.ReadLineAsync()).ShouldNotBeNull().ShouldContain("connected");
        (await MessagesAfterNotice()).ShouldBe(1);

        host.Clock.SetBeijing(2026, 11, 21, 0, 1);
        (await browser.GetAsync("/api/cases")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        (await script.GetAsync("/api/cases/export")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        (await browser.Enter(account)).ShouldBe("sign-in-failed");
        (await MessagesAfterNotice()).ShouldBe(1);
        host.Services.GetRequiredService<Qingjian.Platform.Messaging.Live.LiveSignals>().Raise("people");
        (await line.ReadToEndAsync().WaitAsync(TimeSpan.FromMinutes(1))).ShouldNotBeNull();

        await LeaveOn(bureau.Security, account.PersonId, null).Done();
        (await script.GetAsync("/api/cases")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        (await browser.Enter(account)).ShouldBe("");
        await browser.Read("/api/cases");
        (await MessagesAfterNotice()).ShouldBe(2);
        await host.InScope(all => all.GetRequiredService<PlatformDb>().Messages.ExecuteDeleteAsync());
    }

    [Fact]
    public async Task The_sheet_of_people_enters_a_last_day_and_neither_it_nor_the_page_removes_the_last_administrator()
    {
        var bureau = await Bureau.Of(host, "630100", "630102");
        string leaver = NewId.Make(),
            keeper = NewId.Make();
        await Register(bureau, leaver, "贺强");
        await Register(bureau, keeper, "安宁");
        using var officer = await host.As(Role.EnforcementOfficer, bureau.County, personId: leaver);
        using var province = await host.As(Role.SecurityAdministrator, "630000", personId: keeper);
        (await LeaveOn(province, keeper, "2027-03-01").Code()).ShouldBe("last-administrator");
        var own = (await province.Read("/api/accounts?size=200"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(each => $"{each.GetProperty("personId")}" == keeper);
        (await province.PostAsync($"/api/accounts/{own.Id()}/posts/{own.Each("posts", "id")[0]}/end", null).Code()).ShouldBe("last-administrator");

        var file = Bureau.File("姓名,单位,岗位,同名,离岗日期", "贺强,城关分局,执法人员,同一人,2026.11.10", "安宁,城关分局,不开账号,同一人,2026.11.10");
        await province.PostAsync(Bureau.Import, file).Done();
        var sheet = await province.Read(Bureau.Sheet);
        Bureau.Said(sheet, 3, "fault").ShouldContain("最后一位");
        await province.PostAsync($"{Bureau.Batch(sheet)}/take", null).Done();
        (await officer.GetAsync("/api/cases")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        (await province.Box("todo")).ShouldContain("leavers");

        // A last day from before the upgrade: the administrator of a city below could not correct it.
        Task<int> Stored(DateOnly? day) =>
            host.InScope(all =>
                all.GetRequiredService<RegistryDb>()
                    .People.Where(person => person.Id == keeper)
                    .ExecuteUpdateAsync(set => set.SetProperty(person => person.LeftOn, day))
            );
        (await Stored(new DateOnly(2026, 11, 1))).ShouldBe(1);
        await province.Read("/api/accounts");
        await Stored(null);

        using var successor = await host.As(Role.SecurityAdministrator, "630000");
        await LeaveOn(province, keeper, "2026-11-17").Done();
        (await province.GetAsync("/api/accounts")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task What_waits_for_a_leaver_lies_before_his_head_and_he_is_put_on_no_shift()
    {
        var scene = await MattersScene.Set(host);
        host.Clock.SetBeijing(2026, 11, 18);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王某");
        using var security = await host.As(Role.SecurityAdministrator);
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        async Task<List<string>> Handover() => (await lead.Read("/api/inbox?box=todo&kind=交接")).Each("items", "id");
        (await Handover()).ShouldNotContain(task);
        await LeaveOn(security, scene.Wang, "2026-11-17").Done();
        (await Handover()).ShouldContain(task);
        (await lead.Read("/api/inbox?box=todo&kind=交接")).Each("items", "step").ShouldContain(step => step.Contains("已离岗"));

        using var desk = await host.As(Enum.GetValues<Role>().First(role => Permissions.Of(role).Contains(Permission.KeepRoster)));
        var roster = new
        {
            organisationId = scene.Bureau,
            from = "2026-11-19",
            to = "2026-11-20",
            turns = new[]
            {
                new
                {
                    name = "白班",
                    start = "08:00",
                    hours = 8,
                },
            },
            perShift = 1,
            personIds = new[] { scene.Wang },
        };
        (await desk.PostAsJsonAsync("/api/duty/shifts", roster).Code()).ShouldBe("person-left");
    }

    [Fact]
    public async Task A_message_that_waited_past_a_last_day_is_not_sent()
    {
        var bureau = await Bureau.Of(host, "150100", "150102");
        var account = await host.NewAccount();
        await Register(bureau, account.PersonId);
        using var mail = new TcpListener(IPAddress.Loopback, 0);
        mail.Start();
        await Subscribe(account, ((IPEndPoint)mail.LocalEndpoint).Port);
        await LeaveOn(bureau.Security, account.PersonId, "2026-11-01").Done();
        var id = await host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            var post = await all.GetRequiredService<SignInDb>().Posts.SingleAsync(each => each.PersonId == account.PersonId);
            var his = await db.Subscriptions.SingleAsync(each => each.PostId == post.Id);
            var channel = await db.Channels.SingleAsync(each => each.Id == his.ChannelId);
            var waiting = PlaceMessages.CreateMessage(
                channel,
                his.Contact,
                his.Address,
                new("test.leaver", "", "2", "611002", null, ["city"]),
                "文",
                db.Now,
                his.Id
            );
            db.Add(waiting);
            await db.Commit(new AuditRecord("test.seed", "test", waiting.Id, "测试数据"), default);
            return waiting.Id;
        });
        await host.Services.GetRequiredService<SendMessages>().Step(default);
        var message = await host.InScope(all => all.GetRequiredService<PlatformDb>().Messages.SingleAsync(each => each.Id == id));
        await host.InScope(all => all.GetRequiredService<PlatformDb>().Messages.ExecuteDeleteAsync());
        (message.State, mail.Pending()).ShouldBe((MessageState.Dead, false));
    }

    [Fact]
    public async Task The_review_names_an_account_that_is_joined_to_nobody_and_bears_the_name_of_a_leaver()
    {
        var bureau = await Bureau.Of(host, "650100", "650102");
        var leaver = NewId.Make();
        await Register(bureau, leaver, "马退休");
        using var unjoined = await host.As(Role.EnforcementOfficer, bureau.County, name: "马退休");
        await LeaveOn(bureau.Security, leaver, "2026-11-01").Done();
        var rows = (await bureau.Security.Read(Review)).GetProperty("items").EnumerateArray();
        rows.Single(row => row.Text("doubt") == "left").Text("why").ShouldContain("未关联档案");
    }

    [Fact]
    public async Task The_review_leads_with_what_is_wrong_and_takes_many_away_at_once()
    {
        const string city = "620100",
            county = "620102";
        var bureau = await Bureau.Of(host, city, county);
        using var engineer = await host.Engineer(city);
        var (closed, served, leaver) = (await engineer.NewEnterprise("已关闭的厂", county), await engineer.NewEnterprise("换了运维的厂", county), NewId.Make());
        await Register(bureau, leaver, "离岗者");
        using var left = await host.As(Role.EnforcementOfficer, county, name: "离岗者", personId: leaver);
        using var owner = await host.As(Role.Enterprise, county, closed, "关闭者");
        using var former = await host.As(Role.EnterpriseClerk, county, served, "清源运维 小李");
        using var present = await host.As(Role.EnterpriseClerk, county, served, "碧水运维 小张");
        using var idle = await host.As(Role.LegalReviewer, county, name: "久未用者");
        await LeaveOn(bureau.Security, leaver, "2026-11-01").Done();
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            (await db.Enterprises.SingleAsync(firm => firm.Id == closed)).State = EnterpriseState.Closed;
            foreach (var (name, until) in new[] { ("清源运维", new DateOnly(2026, 10, 31)), ("碧水运维", new DateOnly(2028, 10, 31)) })
                db.Add(
                    new Entry
                    {
                        Id = NewId.Make(),
                        EnterpriseId = served,
                        Division = county,
                        Kind = "third-party",
                        Name = name,
                        Origin = "bureau",
                        By = "测试",
                        Until = until,
                        Answers = new Dictionary<string, string> { ["name"] = name, ["service"] = "自动监控运维" },
                    }
                );
            await db.Commit(new AuditRecord("test.seed", "test", "review", "测试数据"), default);
            return true;
        });
        var key = new
        {
            name = "旧平台",
            contact = "王工",
            duties = new List<string> { "readSources" },
            division = city,
            lastDay = "2027-10-01",
        };
        await bureau.Security.PostAsJsonAsync("/api/api-keys", key).Done();
        var post = new
        {
            title = "代理局领导",
            role = "bureauLeader",
            organisation = "市局",
            division = city,
            divisionName = "某市",
            until = "2027-06-30",
        };
        var opened = new
        {
            userName = "daili",
            password = Visitors.Password,
            name = "代理者",
            post,
        };
        await bureau.Security.PostAsJsonAsync("/api/accounts", opened).Done();

        host.Clock.SetBeijing(2027, 3, 1);
        foreach (var busy in new[] { engineer, owner, former, present })
            await busy.Read("/api/session");
        var rows = (await bureau.Security.Read(Review)).GetProperty("items").EnumerateArray().ToList();
        rows.Select(row => $"{row.Text("doubt")} {row.Text("name").Split('（')[0]}")
            .ShouldBe([
                "left 离岗者",
                "firmClosed 关闭者",
                "contractEnded 清源运维 小李",
                "oldKey 久未用者",
                "oldKey 旧平台",
                "longUnused 久未用者",
                "neverUsed 代理者",
                "temporary 代理者",
            ]);
        using var elsewhere = await host.As(Role.SecurityAdministrator, "620200");
        var all = new { ids = rows.Select(row => row.Id()), reason = "季度清理" };
        (await elsewhere.PostAsJsonAsync($"{Review}/withdraw", all).Done()).GetProperty("done").GetInt32().ShouldBe(0);
        (await bureau.Security.PostAsJsonAsync($"{Review}/withdraw", all).Done()).GetProperty("done").GetInt32().ShouldBe(8);
        (await bureau.Security.Read(Review)).GetProperty("total").GetInt32().ShouldBe(0);
        foreach (var gone in new[] { owner, former, idle })
            (await gone.GetAsync("/api/session")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        await present.Read("/api/session");
    }

    private static async Task<HttpResponseMessage> LeaveOn(HttpClient security, string id, string? leftOn)
    {
        var person = await security.Read($"/api/people/{id}");
        return await security.PutAsJsonAsync(
            $"/api/people/{id}",
            new
            {
                name = person.Text("name"),
                organisationId = person.Text("organisationId"),
                leftOn,
                version = person.GetProperty("version"),
            }
        );
    }

    private Task<bool> Register(Bureau bureau, string id, string name = "王某") =>
        host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            var branch = await db.Organisations.SingleAsync(unit => unit.Division == bureau.County);
            db.Add(
                new Qingjian.Registry.People.Person
                {
                    Id = id,
                    Name = name,
                    Division = bureau.County,
                    OrganisationId = branch.Id,
                }
            );
            await db.Commit(new AuditRecord("test.seed", "person", id, "测试数据"), default);
            return true;
        });

    private Task<bool> Subscribe(Account account, int port) =>
        host.InScope(async all =>
        {
            var (db, channel) = (all.GetRequiredService<PlatformDb>(), NewId.Make());
            db.Add(
                new MessageChannel
                {
                    Id = channel,
                    Kind = ChannelKind.Email,
                    Name = "邮件",
                    Enabled = true,
                    Settings = new("127.0.0.1", port),
                    ChangedBy = "测试",
                }
            );
            db.Add(
                new MessageSubscription
                {
                    Id = NewId.Make(),
                    ChannelId = channel,
                    Level = "city",
                    Division = "6110",
                    PostId = (await all.GetRequiredService<SignInDb>().Posts.SingleAsync(post => post.PersonId == account.PersonId)).Id,
                    Contact = "王某",
                    Address = "wang@example.org",
                    Kinds = ["test.leaver"],
                    LeastLevel = "",
                }
            );
            await db.Commit(new AuditRecord("test.seed", "test", channel, "测试数据"), default);
            return true;
        });

    private Task<int> MessagesAfterNotice() =>
        host.InScope(async all =>
        {
            await ActivatorUtilities.CreateInstance<PlaceMessages>(all).HandleEvents([new("test.leaver", "", "1", "611002", null, ["city"])], default);
            return await all.GetRequiredService<PlatformDb>().Messages.CountAsync();
        });
}

[Trait("run", "full")]
public sealed class LastDayOnSqlite(SqliteHost host) : LastDayTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class LastDayOnPostgres(PostgresHost host) : LastDayTests(host), IClassFixture<PostgresHost>;
