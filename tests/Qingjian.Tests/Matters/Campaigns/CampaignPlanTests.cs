using System.Net;
using System.Text.Json;
using Qingjian.Matters.Campaigns;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Campaigns;

/// <summary>The approval, filing and publication of a campaign, and an officer of another city who joins it.</summary>
[Drives(
    typeof(StartCampaign),
    typeof(RecordApproval),
    typeof(RecordFiling),
    typeof(PublishCampaign),
    typeof(UnpublishCampaign),
    typeof(InviteGuest),
    typeof(EndGuest),
    typeof(GuestPoints),
    typeof(AccompanyVisit),
    typeof(NoteOfGuest)
)]
public abstract class CampaignPlanTests(HostFixture host)
{
    [Theory]
    [InlineData("special", true)]
    [InlineData("joint", true)]
    [InlineData("assistance", false)]
    [InlineData("exams", false)]
    [InlineData("survey", false)]
    public async Task Inspections_wait_for_their_approval(string kind, bool waits)
    {
        host.Clock.SetBeijing(2026, 11, 2, 10);
        using var lead = await host.As(Role.EnforcementLead, "611021");
        var at = await Begin(lead, kind, "洛南的行动");
        (await lead.Take(at, "start")).IsSuccessStatusCode.ShouldBe(!waits);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_campaign_is_approved_filed_published_without_its_points_and_counted_for_the_year()
    {
        host.Clock.SetBeijing(2026, 11, 2, 10);
        using var lead = await host.As(Role.EnforcementLead, "611023");
        using var officer = await host.As(Role.EnforcementOfficer, "611023");
        using var anybody = host.Anonymous();
        var (at, ordered) = (await Begin(lead, "special", "商南砖瓦专项"), await Begin(lead, "special", "省里部署的专项"));
        var filing = new { with = "县司法局", on = "2026-11-01" };
        (await lead.Take(at, "file", filing).Code(), await lead.Take(at, "publish", new { text = "砖瓦" }).Code()).ShouldBe(
            ("campaign-unapproved", "campaign-unapproved")
        );
        (await Approve(officer, at)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        await Approve(lead, at).Done();
        await Approve(lead, ordered, fromAbove: true).Done();
        (await lead.Read($"{at}/plan")).GetProperty("ofYear").GetInt32().ShouldBe(1);
        await lead.Take(at, "start").Done();

        (await Steps()).ShouldContain("登记备案");
        (await lead.Take(at, "file", filing with { on = "2026-10-01" }).Code()).ShouldBe("campaign-days");
        await lead.Take(at, "file", filing).Done();
        (await Steps()).ShouldContain("向社会公布");
        (await anybody.GetStringAsync("/api/public/campaigns")).ShouldNotContain("商南");
        await lead.Take(at, "publish", new { text = "全县砖瓦企业的废气治理" }).Done();
        (await Steps()).ShouldNotContain("向社会公布");
        var shown = (await anybody.Read("/api/public/campaigns")).GetProperty("items").EnumerateArray().Single();
        (shown.Text("title"), shown.GetProperty("approval").Text("number")).ShouldBe(("商南砖瓦专项", "政函〔2026〕9号"));
        shown.GetRawText().ShouldNotContain("夜间");
        shown.GetProperty("approval").Text("until").ShouldBe("2026-11-10");
        await lead.Take(at, "unpublish", new { reason = "写错了" }).Done();
        (await anybody.Read("/api/public/campaigns")).GetProperty("total").GetInt32().ShouldBe(0);

        async Task<List<string>> Steps() =>
            [
                .. (await lead.Read("/api/inbox?box=todo"))
                    .GetProperty("items")
                    .EnumerateArray()
                    .Where(item => at.EndsWith(item.Id(), StringComparison.Ordinal))
                    .Select(item => item.Text("step")),
            ];
    }

    [Fact]
    public async Task A_guest_sees_his_points_while_the_campaign_runs_and_nothing_else()
    {
        host.Clock.SetBeijing(2026, 11, 2, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var guest = await host.As(Role.GuestOfficer, name: "外市小周", personId: "zhou");
        using var uninvited = await host.As(Role.GuestOfficer, name: "外市小吴");
        var firm = (await lead.Read($"/api/sources/{scene.EnterpriseId}")).Text("name");
        var (at, other) = (await Begin(lead, "assistance", "交叉帮扶"), await Begin(lead, "survey", "另一次排查"));
        (
            await lead.Take(
                    at,
                    "approve",
                    new
                    {
                        by = "演示市生态环境局",
                        number = "1号",
                        on = "2026-11-01",
                    }
                )
                .Code()
        ).ShouldBe("campaign-own-approval");
        await Add(at, $"{firm},109.94,33.87\n河边砂场,109.95,33.88", "现场监督帮扶组");
        await Add(at, "别组的砖厂,109.96,33.89", "稽查监督组");
        await Add(other, "别处的排口,109.97,33.86", null);
        await lead.Take(other, "start").Done();
        var all = (await lead.Read("/api/campaign-points?size=200"))
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(one => one.Text("name"), one => one.Id());

        var invitation = new
        {
            personId = "zhou",
            certificate = "22000000001",
            group = "现场监督帮扶组",
        };
        (await lead.Take(at, "invite", invitation with { personId = scene.Wang }).Code()).ShouldBe("guest-unknown");
        await lead.Take(at, "invite", invitation).Done();
        (await Seen(guest)).ShouldBeEmpty("it has not begun");
        await lead.Take(at, "start").Done();
        (await Seen(guest)).Keys.ShouldBe([firm, "河边砂场"], ignoreOrder: true);
        (await Seen(uninvited)).ShouldBeEmpty();

        foreach (var (who, point) in new[] { (guest, "别组的砖厂"), (guest, "别处的排口"), (uninvited, "河边砂场") })
            (await Record(who, all[point], 1).Code()).ShouldBe("not-found");
        var photo = await MattersScene.Upload(guest, "料堆.png", 3);
        (await Record(guest, all["河边砂场"], 1, await MattersScene.Upload(wang, "别人的.png", 4)).Code()).ShouldBe("file-unknown");
        await guest
            .PostAsJsonAsync(
                $"/api/guest-points/{all["河边砂场"]}/record",
                new
                {
                    version = 1,
                    result = "clean",
                    fileIds = new[] { photo },
                }
            )
            .Done();
        await guest
            .PostAsJsonAsync(
                $"/api/guest-points/{all["河边砂场"]}/record",
                new
                {
                    version = await VersionOf("河边砂场"),
                    result = "found",
                    note = "料堆没有苫盖",
                }
            )
            .Done();
        (await Seen(guest))["河边砂场"].GetProperty("photos").GetInt32().ShouldBe(1, "a correction keeps the photo");
        (await lead.GetStringAsync("/api/problems?q=料堆")).ShouldContain("河边砂场");
        (await lead.GetAsync($"/api/files/{photo}")).StatusCode.ShouldBe(HttpStatusCode.OK);

        // The visit of the bureau's own officers is secret until they arrive.
        await lead.Take($"/api/campaign-points/{all[firm]}", "inspect").Done();
        var task = (await lead.Read($"/api/campaign-points/{all[firm]}")).GetProperty("thing").Text("taskId");
        await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
        await wang.Take($"/api/tasks/{task}", "accept").Done();
        (await Seen(guest)).Keys.ShouldBe(["河边砂场"]);
        var record = await scene.Arrived(wang, task);
        await Accompany().Done();
        (await Seen(guest))[firm].Text("accompanied").ShouldBe("一同查看了窑尾");
        await scene.Filled(wang, record, found: false);
        (await scene.Seal(wang, record)).EnsureSuccessStatusCode();
        (await Record(guest, all[firm], await VersionOf(firm)).Code()).ShouldBe("point-inspected");
        await Accompany().Done();
        (await wang.Read($"/api/tasks/{task}")).Each("companions", "name").ShouldBe(["外市小周（执法证号22000000001）"]);

        string[] closed =
        [
            at,
            $"{at}/board",
            $"/api/tasks/{task}",
            $"/api/inspections/{record}",
            $"/api/sources/{scene.EnterpriseId}",
            "/api/clues",
            "/api/people",
        ];
        foreach (var path in closed)
            (await guest.GetAsync(path)).StatusCode.ShouldBe(HttpStatusCode.Forbidden, path);
        await FindsNothing("别组的砖厂", "别处的排口", "另一次排查", "王执法");

        await lead.Take(at, "end-guest", new { personId = "zhou" }).Done();
        (await Seen(guest)).ShouldBeEmpty();
        await lead.Take(at, "invite", invitation with { group = "" }).Done();
        (await Seen(guest)).Count.ShouldBe(3);
        host.Clock.SetBeijing(2026, 11, 11, 0);
        (await Seen(guest)).ShouldBeEmpty("its last day is over");
        (await Record(guest, all["别组的砖厂"], 1).Code()).ShouldBe("not-found");
        await FindsNothing(firm, "河边砂场", "交叉帮扶");

        Task<JsonElement> Add(string campaign, string places, string? group) => lead.PostAsJsonAsync($"{campaign}/points", new { places, group }).Done();

        async Task<long> VersionOf(string point) => (await Seen(guest))[point].GetProperty("version").GetInt64();

        async Task<HttpResponseMessage> Accompany() =>
            await guest.PostAsJsonAsync($"/api/guest-points/{all[firm]}/accompany", new { version = await VersionOf(firm), note = "一同查看了窑尾" });

        async Task FindsNothing(params string[] names)
        {
            foreach (var name in names)
            foreach (
                var path in new[]
                {
                    $"/api/search/matters?q={name[..3]}",
                    $"/api/search?q={name[..3]}",
                    "/api/inbox?box=todo",
                    "/api/inbox?box=done",
                    "/api/inbox?box=copied",
                }
            )
                (await (await guest.GetAsync(path)).Content.ReadAsStringAsync())
                    .Replace($"\"{name[..3]}\"", "", StringComparison.Ordinal)
                    .ShouldNotContain(name, customMessage: path);
        }
    }

    private static async Task<Dictionary<string, JsonElement>> Seen(HttpClient who) =>
        (await who.Read("/api/guest-points"))
            .EnumerateArray()
            .SelectMany(one => one.GetProperty("points").EnumerateArray())
            .ToDictionary(one => one.Text("name"));

    private static Task<HttpResponseMessage> Record(HttpClient who, string point, long version, params string[] fileIds) =>
        who.PostAsJsonAsync(
            $"/api/guest-points/{point}/record",
            new
            {
                version,
                result = "found",
                note = "料堆没有苫盖",
                fileIds,
            }
        );

    private static Task<HttpResponseMessage> Approve(HttpClient who, string campaign, bool fromAbove = false) =>
        who.Take(
            campaign,
            "approve",
            new
            {
                by = "市生态环境局",
                number = "政函〔2026〕9号",
                on = "2026-10-30",
                fromAbove,
            }
        );

    private static async Task<string> Begin(HttpClient lead, string kind, string title)
    {
        var begun = new
        {
            kind,
            title,
            scheme = "夜间突击",
            from = "2026-11-01",
            until = "2026-11-10",
        };
        return $"/api/campaigns/{(await lead.PostAsJsonAsync("/api/campaigns", begun).Done()).Id()}";
    }
}

[Trait("run", "full")]
public sealed class CampaignPlanOnSqlite(SqliteHost host) : CampaignPlanTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CampaignPlanOnPostgres(PostgresHost host) : CampaignPlanTests(host), IClassFixture<PostgresHost>;
