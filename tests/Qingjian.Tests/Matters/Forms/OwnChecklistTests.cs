using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement.Forms;
using Qingjian.Matters.Forms;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Forms;

[Drives(
    typeof(ImportChecklist),
    typeof(EnactChecklist),
    typeof(RetireChecklist),
    typeof(StartChecklist),
    typeof(ReplaceChecklist),
    typeof(BeginChecklist),
    typeof(EditChecklist),
    typeof(SubmitChecklist)
)]
public abstract class OwnChecklistTests(HostFixture host)
{
    private static byte[] Edition(string version, string industries, string code = "own") =>
        Workbook.Of(
            "type|name|label|same_as\nselect_one yn|air-2|窑是否在产|air-1",
            settings: $"form_title|form_id|version|industries\n本局清单|{code}|{version}|{industries}"
        );

    private static async Task<HttpResponseMessage> Import(HttpClient who, byte[] file)
    {
        using var form = new MultipartFormDataContent { { new ByteArrayContent(file), "file", "清单.xlsx" } };
        return await who.PostAsJsonAsync("/api/checklists", new { fileId = (await who.PostAsync("/api/files/", form).Done()).Id() });
    }

    private static async Task<string> Draft(HttpClient who, byte[] file) => $"/api/checklists/{(await Import(who, file).Done()).Id()}";

    private static async Task<string> StateOf(HttpClient who, string at) => (await who.GetAsync(at).Done()).GetProperty("thing").Text("state");

    private Task<string?> Holding(string industry, string division, int dayOfDecember) =>
        host.InScope(async services =>
            (await services.GetRequiredService<ChecklistsInForce>().FindChecklist(industry, division, new(2026, 12, dayOfDecember), default))?.Form.Version
        );

    [Fact]
    public async Task An_edition_holds_in_its_area_from_its_day_until_the_next_or_its_end()
    {
        host.Clock.SetBeijing(2026, 12, 25, 10);
        using var lead = await host.As(Role.EnforcementLead, "611000", personId: "importer");
        using var himself = await host.As(Role.BureauLeader, "611000", personId: "importer");
        using var leader = await host.As(Role.BureauLeader, "611000");
        using var countyLead = await host.As(Role.EnforcementLead, "611021");
        using var countyLeader = await host.As(Role.BureauLeader, "611021");
        using var stranger = await host.As(Role.BureauLeader, "610100");
        var first = await Draft(lead, Edition("a", "4620"));
        (await Import(lead, Edition("a", "4620")).Code()).ShouldBe("checklist-edition");
        (await Import(lead, Edition("2.0", "4620", "CK-SEW")).Code()).ShouldBe("checklist-edition");
        (await StateOf(lead, await Draft(lead, Edition("b", "")))).ShouldBe("editing");
        (await Holding("4620", "611002", 25)).ShouldBe("2.0");
        (await leader.Box("todo")).ShouldContain(first.Split('/')[^1]);
        (await countyLeader.GetAsync(first)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await himself.Take(first, "enact", new { firstDay = "2026-12-25" }).Code()).ShouldBe("checklist-own");
        (await leader.Take(first, "enact", new { firstDay = "2026-12-24" }).Code()).ShouldBe("checklist-day");
        await leader.Take(first, "enact", new { firstDay = "2026-12-25" }).Done();
        (await Holding("4620", "611002", 25), await Holding("4620", "611002", 24), await Holding("4620", "610102", 25)).ShouldBe(("a", "1.2", "2.0"));
        (await countyLeader.Take(first, "retire", new { reason = "不用" })).IsSuccessStatusCode.ShouldBeFalse();
        (await StateOf(countyLeader, first)).ShouldBe("inForce");
        (await stranger.GetAsync($"{first}/xlsform")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        await countyLeader.Take(await Draft(countyLead, Edition("county", "46")), "enact", new { firstDay = "2026-12-25" }).Done();
        (await Holding("4620", "611021", 25), await Holding("4620", "611002", 25)).ShouldBe(("county", "a"));

        var (second, third) = (await Draft(lead, Edition("b", "4620")), await Draft(lead, Edition("c", "4620")));
        await leader.Take(second, "enact", new { firstDay = "2026-12-27" }).Done();
        (await leader.Take(third, "enact", new { firstDay = "2026-12-25" }).Code()).ShouldBe("checklist-scheduled");
        await leader.Take(third, "reject", new { reason = "重复" }).Done();
        (await StateOf(lead, first), await StateOf(lead, second)).ShouldBe(("inForce", "scheduled"));
        (await Holding("4620", "611002", 26), await Holding("4620", "611002", 27)).ShouldBe(("a", "b"));

        host.Clock.SetBeijing(2026, 12, 28, 10);
        await host.InScope(async services =>
        {
            await services.GetRequiredService<WatchChecklists>().Run(default);
            return 0;
        });
        using var later = await host.As(Role.BureauLeader, "611000");
        (await StateOf(later, first), await StateOf(later, second)).ShouldBe(("replaced", "inForce"));
        await later.Take(second, "retire", new { reason = "改用随附清单" }).Done();
        (await Holding("4620", "611002", 26), await Holding("4620", "611002", 27), await Holding("4620", "611002", 28)).ShouldBe(("a", "b", "2.0"));
    }

    [Fact]
    public async Task A_visit_asks_the_own_checklist_and_what_its_matters_add()
    {
        host.Clock.SetBeijing(2026, 12, 25, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var leader = await host.As(Role.BureauLeader, "611000");
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var (old, own) = (await Draft(lead, Edition("1", "3011", "cement")), await Draft(lead, Edition("2", "3011", "cement")));
        await leader.Take(old, "enact", new { firstDay = "2026-12-25" }).Done();
        await leader.Take(own, "enact", new { firstDay = "2026-12-25" }).Done();
        (await StateOf(lead, old)).ShouldBe("replaced");
        string[] matters = ["air"];
        var task = (
            await lead.PostAsJsonAsync(
                    "/api/tasks",
                    new
                    {
                        enterpriseId = scene.EnterpriseId,
                        element = "air",
                        matter = "检查",
                        matters,
                    }
                )
                .Done()
        ).Id();
        await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
        await wang.Take($"/api/tasks/{task}", "accept").Done();
        var checklist = (await wang.GetAsync($"/api/inspections/{await scene.Arrived(wang, task)}").Done()).GetProperty("checklist");
        checklist.Text("version").ShouldBe("2");
        checklist.Each("items", "id").ShouldBe(["air-2", "air-2@air"]);
    }

    [Fact]
    public async Task A_downloaded_checklist_is_imported_as_the_same()
    {
        host.Clock.SetBeijing(2026, 12, 25, 10);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        const string shipped = "/api/shipped-checklists/CK-PLA";
        (await lead.GetAsync("/api/shipped-checklists").Done())
            .EnumerateArray()
            .Select(each => each.Text("industries"))
            .ShouldContain("3360 金属表面处理及热处理加工");
        var copy = await Draft(lead, await lead.GetByteArrayAsync($"{shipped}/xlsform"));
        (await lead.GetStringAsync($"{copy}/questions")).ShouldBe(await lead.GetStringAsync($"{shipped}/questions"));
        await lead.Take(copy, "withdraw", new { reason = "再改一改" }).Done();
        var again = await Draft(lead, await lead.GetByteArrayAsync($"{copy}/xlsform"));
        (await lead.GetStringAsync($"{again}/questions")).ShouldBe(await lead.GetStringAsync($"{shipped}/questions"));
    }

    private static async Task<JsonNode> FormOf(HttpClient who, string at) => JsonNode.Parse(await who.GetStringAsync($"{at}/questions"))!["form"]!;

    private static async Task<string> Begun(HttpClient who, string? copyOf, bool revises) =>
        $"/api/checklists/{(await who.PostAsJsonAsync("/api/checklists/drafts", new { copyOf, revises }).Done()).Id()}";

    [Fact]
    [Trait("run", "quick")]
    public async Task A_draft_begins_empty_or_as_a_copy_and_only_its_author_changes_it()
    {
        host.Clock.SetBeijing(2026, 12, 25, 10);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var colleague = await host.As(Role.EnforcementLead, "611000");
        using var stranger = await host.As(Role.EnforcementLead, "610100");
        var (empty, copy) = (await Begun(lead, null, false), await Begun(lead, "CK-SEW", false));
        (await lead.Take(empty, "submit").Code()).ShouldBe("checklist-flaws");
        (await lead.Box("todo")).ShouldContain(empty.Split('/')[^1]);
        await lead.Take(empty, "withdraw", new { reason = "不写了" }).Done();
        (await stranger.PostAsJsonAsync("/api/checklists/drafts", new { copyOf = copy.Split('/')[^1] })).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await lead.GetAsync("/api/checklists/causes").Done()).EnumerateArray().Select(each => each.Text("code")).ShouldContain("V022");

        var form = await FormOf(lead, copy);
        form["id"]!.ToString().ShouldNotBe("CK-SEW");
        form["version"] = "1";
        (await colleague.Take(copy, "edit", new { form }).Code()).ShouldBe("checklist-author");
        await lead.Take(copy, "edit", new { form }).Done();
        await lead.Take(copy, "submit").Done();
        (await lead.Take(copy, "edit", new { form })).IsSuccessStatusCode.ShouldBeFalse();
        await lead.Take(copy, "reopen").Done();

        // A question on which another depends is removed: the draft is kept, and names the one that is left hanging.
        var items = form["items"]!.AsArray();
        var hanging = items.First(each => each!["shownWhen"] is not null)!;
        items.Remove(items.First(each => each!["id"]!.ToString() == hanging["shownWhen"]!["item"]!.ToString()));
        await lead.Take(copy, "edit", new { form }).Done();
        (await lead.GetAsync($"{copy}/questions").Done()).Each("flaws", "itemId").ShouldContain(hanging["id"]!.ToString());
        (await lead.Take(copy, "submit").Code()).ShouldBe("checklist-flaws");
        (await lead.GetAsync($"{copy}/xlsform")).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_form_without_settings_is_completed_answered_sealed_and_printed_and_its_record_outlives_the_next_edition()
    {
        // On a day of its own, and ended again, so that no other test is asked this checklist.
        host.Clock.SetBeijing(2026, 12, 29, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var leader = await host.As(Role.BureauLeader, "611000");
        using var wang = await scene.Officer(scene.Wang, "王执法");
        const string survey = """
            type|name|label|required|constraint|finding
            image|CK-CEM-04|厂门
            select_multiple m|seen|看到的排放|yes
            begin_repeat|outlet|排放口|yes
            decimal|ph|酸碱度|yes|. >= 0 and . <= 14|. > 9
            geopoint|where|位置
            end_repeat
            """;
        var first = await Draft(lead, Workbook.Of(survey, "list_name|name|label\nm|w|废水\nm|g|废气", settings: null));
        var form = await FormOf(lead, first);
        (form["title"], form["version"], form["industries"]) = ("排口检查表", "1", new JsonArray("3011"));
        await PutInForce(first);
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        var record = await scene.Arrived(wang, task);

        var second = await Begun(lead, first.Split('/')[^1], true);
        form["items"]![1]!["question"] = "改过的问题";
        await lead.Take(second, "edit", new { form }).Done();
        (await lead.Take(second, "submit").Code()).ShouldBe("checklist-flaws");
        form["version"] = "2";
        await PutInForce(second);
        (await StateOf(lead, first)).ShouldBe("replaced");
        await leader.Take(second, "retire", new { reason = "试用结束" }).Done();

        var start = host.Clock.GetUtcNow();
        await scene.Filled(wang, record, content: Content("15"));
        (await wang.GetAsync($"/api/inspections/{record}/check").Done()).Each("faults", "field").ShouldBe(["answers.ph~2"]);
        host.Clock.SetBeijing(2026, 12, 29, 10);
        await scene.Filled(wang, record, content: Content("10.5"));
        await wang.Take($"/api/inspections/{record}", "seal", new { }).Done();
        var printed = await wang.GetStringAsync($"/api/inspections/{record}/text");
        foreach (
            var line in new[]
            {
                "排口检查表（第1版）",
                "看到的排放：废水、废气",
                "排放口：共2项",
                "排放口（第2项）酸碱度：10.5。水色发黄",
                "东经109.94°、北纬33.87°",
            }
        )
            printed.ShouldContain(line);

        async Task PutInForce(string at)
        {
            await lead.Take(at, "edit", new { form }).Done();
            await lead.Take(at, "submit").Done();
            await leader.Take(at, "enact", new { firstDay = "2026-12-29" }).Done();
        }

        JsonNode Content(string ph)
        {
            var content = JsonSerializer.SerializeToNode(MattersScene.FilledContent(start, true))!;
            FormAnswer[] answers =
            [
                new("seen", "废水\n废气", ""),
                new("outlet", "2", ""),
                new("ph~1", "7", ""),
                new("ph~2", ph, "水色发黄"),
                new("where~2", "109.94,33.87", ""),
            ];
            content["answers"] = JsonSerializer.SerializeToNode(answers, JsonSerializerOptions.Web);
            return content;
        }
    }

    [Fact]
    public async Task Officers_are_offered_one_general_bank_and_those_of_causes()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var banks = (await officer.GetAsync("/api/question-banks").Done()).EnumerateArray().ToList();
        banks[0].EnumerateObject().Select(field => field.Name).ShouldBe(["id", "title", "violationCodes", "questions"]);
        banks.Where(bank => bank.GetProperty("violationCodes").GetArrayLength() == 0).Select(bank => bank.Id()).ShouldBe(["opening"]);
        banks.ShouldAllBe(bank => bank.GetProperty("questions").GetArrayLength() >= 7);
    }
}

[Trait("run", "full")]
public sealed class OwnChecklistOnSqlite(SqliteHost host) : OwnChecklistTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class OwnChecklistOnPostgres(PostgresHost host) : OwnChecklistTests(host), IClassFixture<PostgresHost>;
