using System.Net;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Tampering;
using Qingjian.Tests.Matters.Corrections;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Mobile;

// 现场发现: notebooks that are begun without a task.
public abstract partial class NotebookTests
{
    private const string OwnerNumber = "440524188001010014";

    private async Task<Outing> Passing(int month = 11)
    {
        host.Clock.SetBeijing(2026, month, 18, 9);
        var scene = await MattersScene.Set(host);
        var (wang, li) = (await scene.Officer(scene.Wang, "王执法"), await scene.Officer(scene.Li, "李执法"));
        return new(scene, await host.As(Role.BureauLeader, "611000"), await TestPhone.Enrol(wang, host.Clock), await TestPhone.Enrol(li, host.Clock), "");
    }

    private TestNotebook Yard(
        TestPhone phone,
        string? secondId = null,
        string partyForm = "individualBusiness",
        string matter = "院内堆着14桶废机油",
        string division = "611002"
    )
    {
        var book = phone.Find(secondId);
        book.Add(
            "write",
            new
            {
                place = "沙河子桥北的院子",
                longitude = 109.941,
                latitude = 33.87,
                partyForm,
                partyName = "顺达回收站",
                legalRepresentative = "张三",
                partyIdentity = OwnerNumber,
            }
        );
        book.Take("photo", TestNotebook.Picture());
        book.Add(
            "sighted",
            new
            {
                division,
                enterpriseId = (string?)null,
                element = "solid",
                matter,
                secondId,
                urgency = "证据可能灭失",
                byGridWorker = false,
            }
        );
        host.Clock.Advance(TimeSpan.FromHours(1));
        return book;
    }

    private static string SightingOf(JsonElement standing) => $"/api/sightings/{standing.GetProperty("sighting").Id()}";

    private static string ClueOf(JsonElement standing) => $"/api/clues/{standing.GetProperty("sighting").Text("clueId")}";

    private async Task<JsonElement> Decided(Outing it, TestNotebook book, string act, object? body = null)
    {
        await it.Lead.Take(SightingOf(await book.SendNotes()), act, body).Done();
        await host.DeliverEvents();
        return await book.SendNotes();
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_yard_is_inspected_at_once_approved_afterwards_registered_and_filed()
    {
        var it = await Passing();
        var book = Yard(it.Wang, it.Scene.Li);
        book.Finish(content => content["partyIdentity"] = OwnerNumber);
        host.Clock.SetBeijing(2026, 11, 19, 8);
        var path = SightingOf(await book.Send());
        var waiting = await book.Send();
        (SightingOf(waiting), waiting.Text("state"), waiting.GetProperty("record").ValueKind).ShouldBe((path, "unapproved", JsonValueKind.Null));
        using var dispatcher = await it.Scene.Lead();
        (await dispatcher.Take(path, "approve")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        using var self = await host.As(Role.BureauLeader, "611000", personId: it.Scene.Li);
        (await self.Take(path, "approve").Code()).ShouldBe("own-task");
        host.Clock.SetBeijing(2026, 11, 20, 9);
        (await it.Lead.Box("urged")).ShouldContain(path[^32..]);
        (await dispatcher.Box("urged")).ShouldContain(path[^32..]);
        var preview = (await it.Get(path)).GetProperty("next")[0].Text("previewPath");
        (await it.Lead.PostAsJsonAsync(preview, new { version = 1 }).Done()).ToString().ShouldContain("同意补办检查审批手续");

        var filed = await Decided(it, book, "approve");

        filed.Text("state").ShouldBe("filed", filed.ToString());
        var clue = await it.Get(ClueOf(filed));
        (clue.Text("state"), clue.Text("registeredByName")).ShouldBe(("confirmed", "王执法"));
        var task = await it.Get($"/api/tasks/{clue.GetProperty("tasks")[0].Id()}");
        task.Each("papers", "code").ShouldBe(["DOC02"]);
        var approval = (await it.Get($"/api/papers/{task.GetProperty("papers")[0].Id()}")).ToString();
        foreach (var words in new[] { "11月18日9时", "11月19日8时", "11月20日9时", "证据可能灭失" })
            approval.ShouldContain(words);
        var record = $"/api/inspections/{task.Text("inspectionId")}";
        using var reader = await host.As(Role.MonitoringEngineer, "611000");
        (await reader.Read(record)).ToString().ShouldNotContain(OwnerNumber);

        var wang = it.Wang.Officer;
        (await wang.Box("todo")).ShouldContain(path[^32..]);
        var near = (await wang.Read($"{path}/material")).GetProperty("alike")[0].Text("name");
        (
            await wang.Take(
                    path,
                    "register",
                    new
                    {
                        kind = "plant",
                        name = near,
                        address = "沙河子",
                    }
                )
                .Code()
        ).ShouldBe("source-known");
        await wang.Take(
                path,
                "register",
                new
                {
                    kind = "plant",
                    name = "顺达回收站",
                    address = "沙河子",
                    representative = "张三",
                }
            )
            .Done();
        await host.DeliverEvents();
        (await wang.Box("todo")).ShouldNotContain(path[^32..]);
        var source = (await it.Get($"/api/sources/{(await it.Get(record)).Text("enterpriseId")}")).ToString();
        source.ShouldContain("109.941");
        source.ShouldContain("张三");
        (await EveryColumn.Faults(host)).ShouldBeEmpty();
        (await wang.Read($"{ClueOf(filed)}/case-draft")).Text("facts").ShouldNotContain("14桶", customMessage: "the signed record says otherwise");
        var conditions = new
        {
            primaFacie = true,
            punishable = true,
            ownJurisdiction = true,
            withinLimitation = true,
        };
        var made = await wang.PostAsJsonAsync(
                $"{ClueOf(filed)}/case",
                new
                {
                    causeCode = "V004",
                    reason = "现场查实",
                    anotherAct = "另一次现场发现的行为",
                    conditions,
                }
            )
            .Done();
        (await wang.Read($"/api/cases/{made.Id()}")).GetProperty("case").GetProperty("party").Text("form").ShouldBe("individualBusiness");
    }

    [Fact]
    public async Task A_case_that_was_proposed_first_moves_into_the_file_of_its_party_and_into_no_other()
    {
        var it = await Passing();
        var (book, wang) = (Yard(it.Wang, it.Scene.Li), it.Wang.Officer);
        book.Finish();
        await book.Send();
        var filed = await Decided(it, book, "approve");
        var conditions = new
        {
            primaFacie = true,
            punishable = true,
            ownJurisdiction = true,
            withinLimitation = true,
        };
        var made = await wang.PostAsJsonAsync(
                $"{ClueOf(filed)}/case",
                new
                {
                    causeCode = "V004",
                    reason = "现场查实",
                    anotherAct = "另一次现场发现的行为",
                    conditions,
                }
            )
            .Done();

        await wang.Take(SightingOf(filed), "link", new { it.Scene.EnterpriseId }).Done();
        (await InFile("history")).ShouldNotContain(made.Id());
        await wang.Take(SightingOf(filed), "link").Done();
        await wang.Take(
                SightingOf(filed),
                "register",
                new
                {
                    kind = "plant",
                    name = "张三的桥北堆场",
                    address = "沙河子",
                }
            )
            .Done();

        (await InFile("history")).ShouldContain(made.Id());
        (await InFile("open")).ShouldContain(made.Id());
        (await wang.Take(SightingOf(filed), "link").Code()).ShouldBe("already-filed");
        (await EveryColumn.Faults(host)).ShouldBeEmpty();

        async Task<string> InFile(string part)
        {
            await host.DeliverEvents();
            return (await it.Get($"/api/sources/{(await it.Get(ClueOf(filed))).Text("enterpriseId")}/{part}")).ToString();
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_wrong_second_officer_is_corrected_and_the_approval_names_the_right_one(bool approvedBefore)
    {
        // In October the third officer's certificate still holds.
        var it = await Passing(month: 10);
        var book = Yard(it.Wang, it.Scene.Li);
        Pick(it.Scene.Expired);
        var path = SightingOf(approvedBefore ? await Decided(it, book, "approve") : await book.SendNotes());

        Pick(it.Scene.Li);
        book.Finish();
        await book.Send();

        (await it.Lead.Box("todo")).ShouldContain(path[^32..]);
        var filed = await Decided(it, book, approvedBefore ? "approve-officer" : "approve");
        filed.Text("state").ShouldBe("filed", filed.ToString());
        (await it.Lead.Box("todo")).ShouldNotContain(path[^32..]);
        var task = await it.Get($"/api/tasks/{(await it.Get(ClueOf(filed))).GetProperty("tasks")[0].Id()}");
        task.Each("crew", "name").ShouldBe(["王执法", "李执法"]);
        var approvals = await Task.WhenAll(task.Each("papers", "id").Select(id => it.Get($"/api/papers/{id}")));
        approvals.Count(paper => paper.ToString().Contains("李执法", StringComparison.Ordinal)).ShouldBe(1);
        (await EveryColumn.Faults(host)).ShouldBeEmpty();

        void Pick(string secondId) =>
            book.Add(
                "sighted",
                new
                {
                    division = "611002",
                    enterpriseId = (string?)null,
                    element = "solid",
                    matter = "倒油",
                    secondId,
                    urgency = "正在倾倒",
                    byGridWorker = false,
                }
            );
    }

    [Fact]
    public async Task An_approval_may_come_while_two_phones_are_still_on_site()
    {
        var it = await Passing();
        var book = Yard(it.Wang, it.Scene.Li);
        var beside = it.Li.Find(beside: book.Id);
        beside.Take("photo", TestNotebook.Picture());
        await beside.Send(submit: false);

        var begun = await Decided(it, book, "approve");
        book.Add("write", new { partyName = "顺达废品回收站" });
        book.Finish();

        begun.Text("record").ShouldContain("现检");
        (await book.Send()).Text("state").ShouldBe("filed");
        (await it.Get(SightingOf(begun))).GetProperty("thing").Text("partyName").ShouldBe("顺达废品回收站");
        var task = (await it.Get(ClueOf(begun))).GetProperty("tasks")[0].Id();
        (await it.Get($"/api/field/tasks/{task}/progress")).Each("notebooks", "personName").ShouldBe(["王执法", "李执法"]);
        var third = it.Wang.Find(beside: book.Id);
        (await it.Wang.Officer.PutAsJsonAsync(third.Path, third.Cover).Code()).ShouldBe("notebook-unfit");
        await it.Li.Officer.Take(SightingOf(begun), "no-file", new { reason = "流动收购点" }).Done();
        (await it.Wang.Officer.Box("todo")).ShouldNotContain(SightingOf(begun)[^32..]);
    }

    [Fact]
    public async Task A_refused_inspection_keeps_its_text_and_gives_a_clue_with_its_photos_and_can_still_be_approved()
    {
        var it = await Passing();
        var book = Yard(it.Wang, it.Scene.Li);
        book.Finish();
        await book.Send();

        var refused = await Decided(it, book, "refuse", new { reason = "不属于紧急情况" });

        var clue = await it.Get(ClueOf(refused));
        (clue.Text("state"), clue.GetProperty("files").GetArrayLength(), refused.Text("state")).ShouldBe(("registered", 2, "unapproved"));
        (await it.Get($"{SightingOf(refused)}/material")).GetProperty("text").ToString().ShouldContain("脱硫设施停运");
        var approved = await Decided(it, book, "approve");
        (ClueOf(approved), approved.Text("state")).ShouldBe((ClueOf(refused), "filed"));
    }

    [Fact]
    public async Task No_approval_makes_up_for_a_certificate_or_for_signatures()
    {
        var it = await Passing();
        var lapsed = Yard(it.Wang, it.Scene.Expired);
        (await it.Lead.Take(SightingOf(await lapsed.SendNotes()), "approve").Code()).ShouldBe("two-qualified-officers");
        lapsed.Add("abandoned", "同事的证件过期了");
        (await it.Get(ClueOf(await lapsed.Send()))).GetProperty("files").GetArrayLength().ShouldBe(1);

        var unsigned = Yard(it.Wang, it.Scene.Li);
        await unsigned.Send();
        (await Decided(it, unsigned, "approve")).Text("state").ShouldBe("parked");
        await it.Wang.Officer.Take(unsigned.Path, "take-over", new { reason = "手机无法解锁" }).Done();
    }

    [Fact]
    public async Task A_yard_that_was_taken_for_its_neighbour_follows_what_is_learnt_at_the_door()
    {
        var it = await Passing();
        var book = Yard(it.Wang, it.Scene.Li);
        book.Add("write", new { partyName = "周某" });
        book.Add(
            "sighted",
            new
            {
                division = "",
                enterpriseId = it.Scene.EnterpriseId,
                element = "",
                matter = "倒油",
                secondId = it.Scene.Li,
                urgency = "正在倾倒",
                byGridWorker = false,
            }
        );
        await book.SendNotes();
        book.Add("write", new { place = "桥南的院子" });
        var path = ClueOf(await Decided(it, book, "approve"));
        (await it.Get(path)).Text("enterpriseId").ShouldBe(it.Scene.EnterpriseId);

        book.Add("write", new { partyName = "隔壁砂场" });
        book.Add("abandoned", "负责人不在");
        await book.Send();

        var clue = await it.Get(path);
        (clue.Text("target"), clue.Text("place"), clue.GetProperty("files").GetArrayLength()).ShouldBe(("隔壁砂场", "桥南的院子", 1));
        clue.GetProperty("enterpriseId").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Theory]
    [InlineData("legalPerson", "legalRepresentative", "张三")]
    [InlineData("otherOrganisation", "legalRepresentative", "张三")]
    [InlineData("individualBusiness", "operatorNumber", OwnerNumber)]
    [InlineData("naturalPerson", "creditCode", OwnerNumber)]
    public async Task The_party_of_a_sighting_reaches_the_draft_of_a_case_as_it_was_corrected(string form, string field, string value)
    {
        var it = await Passing();
        var sent = await Yard(it.Wang, partyForm: form).Send();

        await it.Wang.Officer.Correct(SightingOf(sent)[^32..], ("partyName", "顺发")).Done();

        var party = (await it.Wang.Officer.Read($"{ClueOf(sent)}/case-draft")).GetProperty("party");
        (party.Text("name"), party.Text("form"), party.Text(field)).ShouldBe(("顺发", form, value));
    }

    [Fact]
    public async Task A_clue_does_not_wait_for_its_photos_and_is_linked_unlinked_and_withdrawn()
    {
        var it = await Passing();
        var (book, wang) = (Yard(it.Wang), it.Wang.Officer);
        (await book.SendNotes()).GetProperty("sighting").ValueKind.ShouldBe(JsonValueKind.Null);
        book.Add("closed", true);
        var sent = await book.SendNotes();
        (await it.Get(ClueOf(sent))).GetProperty("files").GetArrayLength().ShouldBe(0);
        await book.Send();
        (await it.Get(ClueOf(await book.Send()))).GetProperty("files").GetArrayLength().ShouldBe(1);

        (await it.Li.Officer.Take(SightingOf(sent), "link", new { it.Scene.EnterpriseId }).Code()).ShouldBe("sighting-register");
        await wang.Take(SightingOf(sent), "link", new { it.Scene.EnterpriseId }).Done();
        (await it.Get(ClueOf(sent))).Text("enterpriseId").ShouldBe(it.Scene.EnterpriseId);
        await wang.Take(SightingOf(sent), "link").Done();
        (await it.Get(ClueOf(sent))).Text("target").ShouldBe("顺达回收站");
        await wang.Withdraw(SightingOf(sent)[^32..]).Done();

        var again = await book.Send();
        (SightingOf(again), again.GetProperty("sighting").GetProperty("withdrawn").GetBoolean()).ShouldBe((SightingOf(sent), true));
        (await it.Lead.Box("todo")).ShouldNotContain(ClueOf(sent)[^32..]);
    }

    [Fact]
    public async Task The_words_of_a_grid_worker_are_not_filled_into_the_record()
    {
        var it = await Passing();
        using var worker = await host.As(Role.GridWorker, "611002");
        using var dispatcher = await it.Scene.Lead();
        var clue = ClueOf(await Yard(await TestPhone.Enrol(worker, host.Clock)).Send())[^32..];
        await it.Scene.Accepted(dispatcher, it.Wang.Officer, await it.Scene.TaskFor(dispatcher, clue));

        var job = (await it.Wang.Officer.Read("/api/field/pack")).GetProperty("tasks")[0];

        job.Text("facts").ShouldContain("14桶");
        job.GetProperty("known").Text("violation").ShouldBeEmpty();
    }

    [Fact]
    public async Task A_grid_worker_reports_in_his_own_county_and_neither_inspects_nor_reads_more()
    {
        var it = await Passing();
        using var worker = await host.As(Role.GridWorker, "611002");
        var area = await worker.Read("/api/field/surroundings");
        area.Each("counties", "code").ShouldBe(["611002"]);
        area.GetProperty("sources")
            .EnumerateArray()
            .Single(each => each.Id() == it.Scene.EnterpriseId)
            .GetProperty("party")
            .ValueKind.ShouldBe(JsonValueKind.Null);
        var book = Yard(await TestPhone.Enrol(worker, host.Clock), it.Scene.Li, matter: "村民反映夜里倒油，电话13912345678", division: "611021");

        var sent = await book.Send();

        sent.Text("state").ShouldBe("reported");
        var clue = await worker.Read(ClueOf(sent));
        (clue.Text("division"), clue.Text("source"), clue.GetProperty("files").GetArrayLength()).ShouldBe(("611002", "日常检查（网格上报）", 1));
        using var dispatcher = await it.Scene.Lead();
        foreach (var path in new[] { ClueOf(sent), SightingOf(sent), $"{book.Path}/notes" })
            (await dispatcher.Read(path)).ToString().ShouldNotContain("13912345678", customMessage: path);
        foreach (var path in new[] { SightingOf(sent), book.Path, "/api/field/pack" })
            (await worker.GetAsync(path)).StatusCode.ShouldBe(HttpStatusCode.Forbidden, path);
        using var neighbour = await host.As(Role.GridWorker, "611002");
        (await neighbour.PutAsJsonAsync(book.Path, book.Cover)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await worker.Withdraw(clue.Id()).Done();
        (await it.Get($"/api/sightings?clueId={clue.Id()}")).GetProperty("total").GetInt32().ShouldBe(0);
    }
}
