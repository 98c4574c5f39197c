using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Corrections;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Corrections;

/// <summary>The entry mistakes of an office, each corrected through the routes that the page calls.</summary>
[Drives(typeof(AskCorrection), typeof(ApproveCorrection), typeof(RefuseCorrection), typeof(DoubleEntries), typeof(CorrectionSettings))]
public abstract class SlipTests(HostFixture host)
{
    [Fact]
    public async Task A_wrong_enterprise_is_corrected_through_clue_and_task_at_once_and_can_be_corrected_again()
    {
        using var it = await SlipScene.Set(host);
        var (complaint, clue) = await it.Accepted("SL001");
        var task = await it.Scene.TaskFor(it.Lead, clue);
        await it.Scene.Accepted(it.Lead, it.Wang, task);

        var preview = await it.Wang.Preview(complaint, ("enterpriseId", it.Right)).Done();
        preview.Each("changes", "label").ShouldBe(["被反映方", "地址", "区县", "行业"]);
        preview.Each("consequences", "subject").ShouldContain(subject => subject.StartsWith("任务 ", StringComparison.Ordinal));
        preview.GetProperty("approvers").EnumerateArray().Select(name => name.GetString()).ShouldContain("支队长");
        using var outsider = await host.As(Role.EnforcementOfficer, name: "组外执法");
        (await outsider.Preview(clue, ("place", "河滨路8号")).Code()).ShouldBe("correction-barred");
        var asked = await it.Wang.Correct(complaint, ("enterpriseId", it.Right)).Done();
        using var county = await host.As(Role.EnforcementLead, "611002");
        (await county.GetAsync($"/api/corrections/{asked.Id()}").Code()).ShouldBe("not-found");
        asked.Text("state").ShouldBe("waiting");
        (await it.Thing($"/api/corrections/{asked.Id()}")).Each("consequences", "subject").ShouldContain("检查任务");
        (await it.Lead.Read($"/api/corrections/of/{clue}?fields=true")).GetProperty("thing").Each("fields", "key").ShouldNotContain("opinion");
        (await it.Lead.Box("todo")).ShouldContain(asked.Id());
        (await Firms(complaint, clue, task)).ShouldAllBe(firm => firm == it.Wrong);
        (await it.Wang.Take($"/api/tasks/{task}", "arrive", new { }).Code()).ShouldBe("correction-waiting");
        (await it.Wang.Take($"/api/corrections/{asked.Id()}", "approve").Code()).ShouldBe("correction-approver");

        host.Clock.Advance(TimeSpan.FromSeconds(1));
        await it.Lead.Take($"/api/corrections/{asked.Id()}", "approve").Done();
        (await Firms(complaint, clue, task)).ShouldAllBe(firm => firm == it.Right);
        var sent = await it.Lead.Read($"/api/tasks/{task}");
        (sent.Text("state"), sent.Text("place")).ShouldBe(("dispatched", "商州区河滨路6号"));
        var cancelled = new List<bool>();
        foreach (var notice in await InScope(db => db.Set<Paper>().Where(p => p.OwnerId == task && p.Code == "DOC03").OrderBy(p => p.IssuedAt).ToListAsync()))
        {
            var check = await host.Anonymous().Read($"/api/public/papers/check?digest={notice.ContentSha256}&number={notice.Number}");
            cancelled.Add(check.GetProperty("cancelled").GetBoolean());
        }
        cancelled.ShouldBe([true, false]);
        (
            await InScope(db => Qingjian.Platform.Core.Workflows.OpenMatters.ListOpenMatters(db, it.Wrong, ["complaint", "clue", "task"], null, default))
        ).ShouldBeEmpty();
        var line = (await it.Lead.Read($"/api/complaints/{complaint}")).GetProperty("steps")[0];
        line.Text("title").ShouldMatch("^更正被反映方：秦岭.*水泥有限公司 → 长宏.*食品加工厂$");
        line.Text("reason").ShouldContain("王执法申请，支队长批准");
        (await Evidence(complaint)).ShouldMatch("\"old\":\"秦岭.*\"new\":\"长宏");

        it.Later();
        await it.Approve(await it.Lead.Correct(clue, ("enterpriseId", it.Wrong)).Done());
        (await Firms(complaint, clue, task)).ShouldAllBe(firm => firm == it.Wrong);
        (await it.Lead.Read($"/api/corrections/of/{complaint}")).Each("corrections", "state").ShouldBe(["done", "done"]);
        (await county.Read($"/api/corrections/of/{complaint}")).Each("corrections", "state").ShouldBe(["done", "done"]);

        it.Later();
        await it.Approve(await it.Lead.Correct(complaint, ("enterpriseId", "")).Done());
        (await Firms(complaint, clue, task)).ShouldAllBe(firm => firm == null);
        (await it.Lead.Read($"/api/clues/{clue}")).Text("target").ShouldBe("未认定");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task After_its_clue_was_dismissed_the_order_gets_a_new_one_and_leaves_the_wrong_file()
    {
        using var it = await SlipScene.Set(host);
        var (complaint, clue) = await it.Accepted("SL002");
        await it.Lead.Take($"/api/clues/{clue}", "dismiss", new { reason = "不是这家企业" }).Done();
        await it.Approve(await it.Lead.Correct(complaint, ("enterpriseId", it.Right)).Done());
        var renewed = await it.Lead.Read($"/api/clues/{(await it.Thing($"/api/complaints/{complaint}")).Text("clueId")}");
        (renewed.Text("state"), renewed.Text("enterpriseId")).ShouldBe(("registered", it.Right));
        (await InScope(db => db.Clues.CountAsync(each => each.EnterpriseId == it.Wrong))).ShouldBe(0);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_typo_in_a_reply_leaves_the_page_of_the_citizen_and_no_informant_reaches_the_log()
    {
        using var it = await SlipScene.Set(host);
        using var citizen = host.Anonymous();
        var order = await it.Order("SL003").Done();
        var path = $"/api/complaints/{order.Id()}";
        (await it.Wang.Preview(order.Id(), ("text", "张三丰说污水发黑")).Done()).Each("changes", "new").ShouldBe(["张三丰说污水发黑"]);
        (await it.Lead.Correct(order.Id(), ("text", "张三丰说污水发黑，电话13900001234"), ("receivedAt", "2026-11-10T09:00:00+08:00")).Done())
            .Text("state")
            .ShouldBe("done");
        // The right name in place of its mask is answered as a wrong one is, and leaves a request under the asker's name.
        var guess = await it.Wang.Correct(order.Id(), ("text", "张三丰说污水发黑，电话13900001234")).Done();
        await it.Wang.Take($"/api/corrections/{guess.Id()}", "take-back").Done();
        (await it.Lead.Correct(order.Id(), ("phone", "13900005678")).Done()).Text("state").ShouldBe("done");
        (await it.Lead.Correct(order.Id(), ("receivedAt", "2026-11-19T09:00:00+08:00")).Code()).ShouldBe("complaint-received");
        (await it.Lead.Correct(order.Id(), ("text", " ")).Code()).ShouldBe("correction-value");
        (await it.Lead.Take(path, "informant", new { reason = "回访" }).Done()).ToString().ShouldContain("13900005678");
        await it.Lead.Take(path, "forward", new { to = "商州区城市管理局", reply = "已转城官局办理" }).Done();

        await it.Approve(await it.Lead.Correct(order.Id(), ("reply", "已转城管局办理")).Done());
        (await citizen.Read($"/api/public/complaints/{order.Text("code")}")).Text("reply").ShouldBe("已转城管局办理");
        var kept = await Evidence(order.Id()) + await it.Lead.Read(path) + await it.Lead.Read("/api/corrections");
        foreach (var id in (await it.Lead.Read($"/api/corrections/of/{order.Id()}")).Each("corrections", "id"))
            kept += await it.Lead.Read($"/api/corrections/{id}") + await Evidence(id);
        foreach (var id in (await it.Wang.Read($"/api/corrections/of/{order.Id()}")).Each("corrections", "id"))
            (await it.Wang.Read($"/api/corrections/{id}")).ToString().ShouldNotContain("污水有臭味");
        kept.ShouldContain("污水发黑");
        kept.ShouldNotMatch("张三丰|1390000");
        (await Evidence(order.Id())).ShouldNotContain("污水发黑");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_withdrawn_order_takes_clue_and_task_along_stays_readable_and_can_be_entered_anew()
    {
        using var it = await SlipScene.Set(host);
        var (complaint, clue) = await it.Accepted("SL004");
        var task = await it.Scene.TaskFor(it.Lead, clue);
        await it.Scene.Accepted(it.Lead, it.Wang, task);
        (await it.Order("SL004").Code()).ShouldBe("complaint-known");
        (await it.Lead.Preview(clue).Code()).ShouldBe("correction-complaint");

        await it.Approve(await it.Lead.Withdraw(complaint).Done());
        foreach (var (list, id) in new[] { ("complaints", complaint), ("clues", clue), ("tasks", task) })
        {
            (await it.Lead.Read($"/api/{list}?size=100")).Each("items", "id").ShouldNotContain(id);
            (await it.Lead.Read($"/api/{list}/{id}")).GetProperty("next").GetArrayLength().ShouldBe(0);
            (await it.Lead.Read($"/api/corrections/of/{id}")).GetProperty("withdrawn").GetBoolean().ShouldBeTrue();
            (await it.Lead.Box("todo")).Concat(await it.Wang.Box("todo")).ShouldNotContain(id);
        }
        await it.Order("SL004").Done();
    }

    [Fact]
    public async Task A_dispatched_task_gets_another_day_and_crew_and_once_called_off_frees_the_yearly_cap()
    {
        using var it = await SlipScene.Set(host);
        var check = new
        {
            enterpriseId = it.Wrong,
            element = "air",
            matter = "治污设施",
        };
        var task = (await it.Lead.PostAsJsonAsync("/api/tasks", check).Done()).Id();
        await it.Lead.Take($"/api/tasks/{task}", "dispatch", new { lead = it.Scene.Wang, second = it.Scene.Li }).Done();
        (await it.Lead.Preview(task, ("secondPersonId", it.Scene.Expired)).Code()).ShouldBe("correction-value");
        (await it.Lead.Preview(task, ("visitOn", "2026-11-17")).Code()).ShouldBe("visit-past");

        // Correcting his own mistake of a moment ago needs nobody else.
        (await it.Lead.Correct(task, ("visitOn", "2026-11-25"), ("leadPersonId", it.Scene.Li), ("secondPersonId", it.Scene.Wang)).Done())
            .Text("state")
            .ShouldBe("done");
        var sent = await InScope(db => db.Tasks.SingleAsync(each => each.Id == task));
        (sent.VisitOn, sent.Crew[0].Name).ShouldBe((new DateOnly(2026, 11, 25), "李执法"));
        it.Later();
        await it.Approve(await it.Lead.Correct(task, ("enterpriseId", it.Right)).Done());
        (await Visits(it.Wrong), await Visits(it.Right)).ShouldBe((0, 1));

        it.Later();
        (await it.Lead.Preview(task).Done()).Each("consequences", "text").ShouldContain(text => text.EndsWith("1 → 0 次", StringComparison.Ordinal));
        await it.Approve(await it.Lead.Withdraw(task).Done());
        (await Visits(it.Right)).ShouldBe(0);

        Task<int> Visits(string firm) =>
            InScope(db => VisitBudget.DispatchedInYear(db.Tasks.IgnoreQueryFilters(), 2026).CountAsync(each => each.EnterpriseId == firm));
    }

    [Fact]
    public async Task A_problem_that_was_pressed_gets_its_right_unit_and_day_and_can_still_be_withdrawn()
    {
        using var it = await SlipScene.Set(host);
        var id = await Problem(it, "料场未封闭");
        var path = $"/api/problems/{id}";
        var handed = new
        {
            owner = "洛南分局",
            demand = "封闭料场",
            mendBy = "2026-11-19",
        };
        await it.Lead.Registers(handed.owner);
        await it.Lead.Registers("商州分局");
        await it.Lead.Take(path, "assign", handed).Done();
        using var county = await host.As(Role.EnforcementLead, "611002");
        (await county.Preview(id, ("mendBy", "2027-06-30")).Code()).ShouldBe("correction-barred");
        host.Clock.SetBeijing(2026, 11, 26, 10);
        await it.Lead.Take(path, "urge", new { demand = "立即整改" }).Done();

        await it.Approve(await it.Lead.Correct(id, ("owner", "商州分局"), ("mendBy", "2026-12-19")).Done());
        var file = await it.Lead.Read(path);
        var now = file.GetProperty("thing");
        (now.Text("state"), now.Text("owner"), now.Text("mendBy")).ShouldBe(("assigned", "商州分局", "2026-12-19"));
        file.Each("papers", "code").Count(code => code == "PROBLEM").ShouldBe(2);

        host.Clock.SetBeijing(2026, 12, 28, 10);
        await it.Lead.Take(path, "urge", new { demand = "立即整改" }).Done();
        await it.Approve(await it.Lead.Withdraw(id).Done());
        (await it.Thing(path)).Text("state").ShouldBe("withdrawn");
        (await it.Lead.Read("/api/problems?size=100")).Each("items", "id").ShouldNotContain(id);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_request_is_refused_taken_back_or_found_stale_and_strangers_get_nothing()
    {
        using var it = await SlipScene.Set(host);
        using var elsewhere = await host.As(Role.EnforcementLead, "611021");
        using var firm = await host.As(Role.Enterprise, "611002", it.Wrong);
        var id = await Problem(it, "危废间没有标识");
        (await elsewhere.Correct(id, ("matter", "别的")).Code()).ShouldBe("not-found");
        (await firm.Withdraw(id).Code()).ShouldBe("not-found");

        var first = $"/api/corrections/{(await it.Wang.Correct(id, ("matter", "危废间没有台账")).Done()).Id()}";
        (await it.Wang.Withdraw(id).Code()).ShouldBe("correction-waiting");
        (await firm.GetAsync(first).Code()).ShouldBe("not-found");
        await it.Wang.Take(first, "take-back").Done();

        var second = $"/api/corrections/{(await it.Wang.Withdraw(id).Done()).Id()}";
        var handed = new
        {
            owner = "商州分局",
            demand = "张贴标识",
            mendBy = "2026-11-30",
        };
        await it.Lead.Registers(handed.owner);
        await it.Lead.Take($"/api/problems/{id}", "assign", handed).Done();
        (await it.Lead.Take(second, "approve").Code()).ShouldBe("correction-stale");
        await it.Lead.Take(second, "refuse", new { reason = "已经交办" }).Done();
        (await it.Thing($"/api/problems/{id}")).Text("matter").ShouldBe("危废间没有标识");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Who_entered_a_record_mends_it_alone_and_another_head_may_correct_but_not_withdraw_it_alone()
    {
        using var it = await SlipScene.Set(host);
        using var head = await host.As(Role.EnforcementLead, name: "副支队长");
        var (own, corrected, withdrawn) = (await Problem(it, "料场未苫盖"), await Problem(it, "雨水口有油污"), await Problem(it, "台账缺页"));
        (await it.Lead.Correct(own, ("matter", "料场未苫盖")).Code()).ShouldBe("correction-same");
        (await it.Lead.Correct(own, ("state", "closed")).Code()).ShouldBe("correction-field");
        (await it.Lead.Correct(own, ("matter", " ")).Code()).ShouldBe("correction-value");
        (await it.Lead.Correct(own, ("matter", "煤场未苫盖")).Done()).Text("state").ShouldBe("done");
        (await it.Thing($"/api/problems/{own}")).Text("matter").ShouldBe("煤场未苫盖");
        (await it.Lead.Withdraw(own).Done()).Text("state").ShouldBe("done");

        (await head.Withdraw(withdrawn).Done()).Text("state").ShouldBe("waiting");
        (await head.Correct(corrected, ("matter", "雨水口有泡沫")).Done()).Text("state").ShouldBe("done");
        // Now somebody else has acted on it.
        (await it.Lead.Correct(corrected, ("matter", "雨水口有浮渣")).Done()).Text("state").ShouldBe("waiting");
        (await it.Thing($"/api/problems/{corrected}")).Text("matter").ShouldBe("雨水口有泡沫");
    }

    [Fact]
    public async Task A_grid_worker_corrects_his_report_until_the_bureau_takes_it_up()
    {
        using var it = await SlipScene.Set(host);
        using var worker = await host.As(Role.GridWorker, "611002");
        var seen = new
        {
            sourceCode = "routine_inspection",
            sourceSubcode = "grid",
            foundAt = host.Clock.GetUtcNow(),
            target = "河滩作坊",
            division = "611002",
            place = "桥下",
            element = "water",
            content = "沟里有黑水",
        };
        var clue = (await worker.PostAsJsonAsync("/api/clues", seen).Done()).Id();
        await worker.Preview(clue, ("place", "桥东")).Done();
        await it.Scene.TaskFor(it.Lead, clue);
        (await worker.Preview(clue, ("place", "桥东")).Code()).ShouldBe("correction-barred");
    }

    [Fact]
    public async Task A_double_is_shown_before_saving_and_refuses_nobody()
    {
        using var it = await SlipScene.Set(host);
        var id = await Problem(it, "原料堆场未封闭，扬尘明显");
        (await Doubles("problem", new { enterpriseId = it.Wrong, text = "原料堆场未封闭" })).ShouldBe([$"/problems/{id}"]);
        (await Doubles("problem", new { enterpriseId = it.Wrong, text = "在线监测设备未验收" })).ShouldBeEmpty();
        (await Doubles("problem", new { enterpriseId = it.Right, text = "原料堆场未封闭" })).ShouldBeEmpty();
        await Problem(it, "原料堆场未封闭，扬尘明显");

        var order = (await it.Order("SL005", "烧烤店夜里油烟很大，窗户不敢开").Done()).Id();
        var again = new
        {
            division = "611002",
            place = "河滨路口",
            text = "烧烤店油烟很大，不敢开窗户",
            outerNumber = "",
        };
        (await Doubles("complaint", again)).ShouldBe([$"/complaints/{order}"]);
        (await Doubles("complaint", again with { outerNumber = "SL105" })).ShouldBeEmpty();
        var (_, clue) = await it.Accepted("SL006");
        var task = await it.Scene.TaskFor(it.Lead, clue);
        (await Doubles("clue", new { enterpriseId = it.Wrong, text = "污水有臭味。" })).ShouldBe([$"/clues/{clue}"]);
        (await Doubles("task", new { enterpriseId = it.Wrong })).ShouldBe([$"/tasks/{task}"]);

        var rows = new KnownMatters([("12号", new(null, "611002", "北新街", "烧烤店油烟扰民"))]);
        rows.Note("第2行", new(null, "611002", "北新街东段", "烧烤店油烟很扰民")).ShouldBe("12号");
        rows.Note("第3行", new(null, "611002", "江滨路", "工地夜间施工噪声")).ShouldBeNull();
        rows.Note("第4行", new(null, "611002", "江滨路", "工地夜间施工噪声大")).ShouldBe("第3行");

        async Task<List<string>> Doubles(string type, object matter) =>
            [.. (await it.Lead.PostAsJsonAsync("/api/corrections/doubles", new { type, matter }).Done()).EnumerateArray().Select(one => one.Text("path"))];
    }

    private static async Task<string> Problem(SlipScene it, string matter)
    {
        var body = new
        {
            source = "stationed",
            matter,
            enterpriseId = it.Wrong,
        };
        return (await it.Lead.PostAsJsonAsync("/api/problems", body).Done()).Id();
    }

    private Task<T> InScope<T>(Func<MattersDb, Task<T>> ask) => host.InScope(services => ask(services.GetRequiredService<MattersDb>()));

    private Task<string?[]> Firms(string complaint, string clue, string task) =>
        InScope<string?[]>(async db =>
            [
                (await db.Set<Qingjian.Matters.Complaints.Complaint>().SingleAsync(each => each.Id == complaint)).EnterpriseId,
                (await db.Clues.SingleAsync(each => each.Id == clue)).EnterpriseId,
                (await db.Tasks.SingleAsync(each => each.Id == task)).EnterpriseId,
            ]
        );

    private Task<string> Evidence(string id) =>
        InScope(async db => string.Join('\n', await db.Set<EvidenceRow>().Where(row => row.ObjectId == id).Select(row => row.Content).ToListAsync()));
}

[Trait("run", "full")]
public sealed class SlipOnSqlite(SqliteHost host) : SlipTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SlipOnPostgres(PostgresHost host) : SlipTests(host), IClassFixture<PostgresHost>;
