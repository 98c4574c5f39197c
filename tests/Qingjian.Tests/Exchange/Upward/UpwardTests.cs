using System.Net;
using System.Text.Json;
using Qingjian.Exchange.Batches;
using Qingjian.Exchange.Forms;
using Qingjian.Exchange.Parcels;
using Qingjian.Exchange.Returns;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange.Upward;

/// <summary>Matters leave in a platform's form, and refused ones return. The tests share one installation: each has a county of its own.</summary>
[Drives(
    typeof(AddUpwardForm),
    typeof(MakeUpwardBatch),
    typeof(RecheckUpwardBatch),
    typeof(SealUpwardBatch),
    typeof(SendUpwardBatch),
    typeof(DropUpwardBatch),
    typeof(SupplyUpwardRow),
    typeof(MendReturnedRow),
    typeof(PackUpwardBatch),
    typeof(KnowSender),
    typeof(ReceiveParcel)
)]
public abstract partial class UpwardTests(HostFixture host)
{
    private const string Columns = "列名,字段代码,取自,固定值,必填,回执标识,最多字数,格式,代码对照\n单位名称,DWMC,企业名称,,是,是\n";
    private const string WithAddress = Columns + "地址,DZ,地址,,是,,8\n";

    [Fact]
    public async Task A_batch_takes_what_is_new_or_changed_in_its_area_and_holds_back_what_lacks_something()
    {
        const string form = "洛南污染源";
        using var clerk = await host.Engineer("611021");
        using var neighbour = await host.Engineer("611022");
        await neighbour.Sources("邻县厂,611022,东路1号");
        await clerk.Sources("A厂,611021,东路1号", "B厂,611021,", "C厂,611021,一条很长很长很长的路1号");
        await clerk.AddForm(form, "污染源", WithAddress + "状态,ZT,状态,,是,,,,在产=1；停产=2\n来源,LY,,县局\n流域,,,,是,,,[甲乙]河").Done();

        var first = await clerk.Batch(form);
        (await clerk.Lines(first)).ShouldBe(["A厂 new held 缺少流域", "B厂 new held 缺少地址；缺少流域", "C厂 new held 地址超过8个字；缺少流域"]);
        (await clerk.Take(first, "seal").Code(), await clerk.NoBatch(form), await neighbour.NoBatch(form)).ShouldBe(("batch-empty", "batch-open", "no-form"));
        var rows = await clerk.RowsOf(first);
        (await clerk.Look($"/api{rows[1].Text("path")}")).Text("name").ShouldBe("B厂");
        (await Supply(clerk, rows[0], "地址", "别处").Code()).ShouldBe("not-blank");
        (await Supply(neighbour, rows[0], "流域", "甲河")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        foreach (var (row, river) in rows.Zip(["甲河", "乙河", "丙河"]))
            await Supply(clerk, row, "流域", river).Done();
        await clerk.Sources("B厂,611021,=西路2号");
        await clerk.Take(first, "recheck").Done();
        (await clerk.Lines(first)).ShouldBe(["A厂 new ready", "B厂 new ready", "C厂 new held 地址超过8个字；流域“丙河”不合格式"]);

        // What is given or taken back after the check is not in the file: the cell says so, and the batch is not sealed without it.
        var ready = (await clerk.RowsOf(first))[0];
        foreach (var river in (string[])["乙河", ""])
        {
            await Supply(clerk, ready, "流域", river).Done();
            var cells = (await clerk.Look($"/api/upward-rows/{ready.Id()}")).GetProperty("cells");
            (cells[4].Text("text"), cells[4].Text("supplied"), cells[4].GetProperty("pending").GetBoolean()).ShouldBe(("甲河", river, true));
            cells[2].GetProperty("choices").EnumerateArray().Select(word => word.GetString()).ShouldBe(["在产", "停产"], ignoreOrder: true);
            (await clerk.Take(first, "seal").Code()).ShouldBe("batch-unchecked");
        }
        await clerk.Take(first, "recheck").Done();
        (await clerk.Lines(first))[0].ShouldBe("A厂 new held 缺少流域");
        await Supply(clerk, (await clerk.RowsOf(first))[0], "流域", "甲河").Done();
        await clerk.Take(first, "recheck").Done();

        (await clerk.GetAsync($"{first}/file").Code()).ShouldBe("batch-not-sealed");
        await clerk.Send(first);
        (await clerk.Table($"{first}/file")).ShouldBe(["单位名称|地址|状态|来源|流域", "A厂|东路1号|1|县局|甲河", "B厂|=西路2号|1|县局|乙河"]);
        (await clerk.GetStringAsync($"{first}/file?format=csv")).ShouldBe("DWMC,DZ,ZT,LY,流域\r\nA厂,东路1号,1,县局,甲河\r\nB厂,'=西路2号,1,县局,乙河\r\n");
        (await neighbour.GetAsync($"{first}/file")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        await clerk.Sources("A厂,611021,东路9号");
        var dropped = await clerk.Batch(form);
        await clerk.Take(dropped, "drop", new { reason = "改用新版报表" }).Done();
        (await clerk.Lines(await clerk.Batch(form))).Select(line => line.Split('；')[0]).ShouldBe(["A厂 changed ready", "C厂 new held 地址超过8个字"]);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_refused_row_lies_at_its_matter_and_before_whoever_can_mend_it_until_it_has_left_again()
    {
        const string form = "商南污染源";
        using var head = await host.As(Role.EnforcementLead, "611023");
        using var engineer = await host.Engineer("611023");
        using var officer = await host.As(Role.EnforcementOfficer, "611023");
        await engineer.Sources("D厂,611023,东路1号", "E厂,611023,东路2号", "F厂(一期),611023,东路3号", "G厂,611023,东路4号");
        await head.AddForm(form, "污染源", WithAddress).Done();
        var batch = await head.Batch(form);
        const string receipt =
            "省平台校验结果\n序号,DWMC,校验结果,错误原因\n1,D厂,校验通过,\n2,E厂,不通过,地址不详\n3,E厂,不通过,缺门牌\n4,F厂（一期）,失败,系统繁忙\n5,G厂,未入库,重复\n";
        Lists.Faults(await head.Receipt(form, receipt)).Count.ShouldBe(5, "nothing has left yet");
        await head.Send(batch);

        var denied = await head.Receipt(form, "DWMC,结果,原因\nD厂,未退回,\nD厂,无错误,\nD厂,未发现异常,\nD厂,处理成功,\nD厂,合格,\nD厂,,校验通过，无异常\n");
        Lists.Faults(denied).ShouldHaveSingleItem().ShouldContain("无法判断“未退回”");
        await head.TakeIn(denied);
        Lists.Faults(await head.Receipt(form, "DWMC,结果,原因\nD厂,,待审核\n")).ShouldHaveSingleItem().ShouldContain("无法判断“待审核”");
        var turned = await head.Receipt(form, "DWMC,结果,原因\nD厂,不予退回,\nD厂,无需退回,\nD厂,撤销退回,\nD厂,不予接收,\n");
        Lists.Faults(turned).Count.ShouldBe(3, "only 不予接收 is a refusal");
        (await head.Lines(batch))[0].ShouldBe("D厂 new accepted");

        var read = await head.Receipt(form, receipt + "6,没有的厂,失败,不详\n7,D厂,处理中,\n");
        Lists.Faults(read).Select(fault => fault[..fault.IndexOf('：', StringComparison.Ordinal)]).ShouldBe(["行8 单位名称", "行9 结果"]);
        var undecided = read.GetProperty("rows").EnumerateArray().Single(line => line.GetProperty("number").GetInt32() == 9);
        undecided.GetProperty("notes").GetArrayLength().ShouldBe(0, "a result that is not understood goes back to nobody");
        await head.TakeIn(read);
        await head.TakeIn(await head.Receipt(form, receipt));
        (await head.Lines(batch)).ShouldBe(["D厂 new accepted", "E厂 new refused 地址不详；缺门牌", "F厂(一期) new refused 系统繁忙", "G厂 new refused 重复"]);
        (await head.Look(batch)).GetProperty("thing").GetProperty("refused").GetInt32().ShouldBe(3);
        var matters = (await head.RowsOf(batch)).ConvertAll(row => row.Text("path").Split('/')[^1]);
        var returned = new List<string>();
        foreach (var matter in matters[1..])
            returned.Add((await officer.Returned(matter)).Single().Id());
        (await engineer.Box("todo")).Intersect(returned).Count().ShouldBe(3);
        (await officer.Box("todo")).Intersect(returned).ShouldBeEmpty();
        (await officer.Take($"/api/returned-rows/{returned[0]}", "mend").Code()).ShouldBe("not-mender");
        (await head.NoBatch(form)).ShouldBe("nothing-to-report");

        // One is mended at its file and no more is done, one was the platform's fault, one is given up.
        await engineer.Sources("E厂,611023,东路2号院");
        await engineer.Take($"/api/returned-rows/{returned[1]}", "mend").Done();
        await head.Take($"/api/returned-rows/{returned[2]}", "waive", new { reason = "省平台已有" }).Done();
        var next = await head.Batch(form);
        await head.Send(next);
        (await head.Lines(next)).ShouldBe(["E厂 again sent", "F厂(一期) again sent"]);
        (await engineer.Box("todo")).Intersect(returned).ShouldBeEmpty();
        (await officer.Returned(matters[1])).ShouldBeEmpty();

        var number = (await head.Look(batch)).GetProperty("thing").Text("number");
        await head.TakeIn(await head.Receipt(form, $"上报批次,单位名称,原因\n{number},E厂,迟到的回执"));
        (await head.Lines(next))[0].ShouldBe("E厂 again sent");
        (await head.NoBatch(form)).ShouldBe("nothing-to-report");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_bureau_makes_its_form_of_a_shipped_one_and_a_wrong_sheet_says_where()
    {
        using var clerk = await host.Engineer("611024");
        using var other = await host.Engineer("611025");
        var shipped = (await clerk.Look("/api/upward-forms")).GetProperty("forms").EnumerateArray().ToList();
        shipped.Count.ShouldBe(8);
        foreach (var form in shipped)
        {
            var (name, subject) = (form.Text("name"), form.Text("subject"));
            var sheet = await clerk.GetByteArrayAsync($"/api/upward-forms/sheet?name={Uri.EscapeDataString(name)}");
            var read = await clerk.PostAsJsonAsync("/api/upward-forms/preview", new { subject, fileIds = await clerk.Stored(sheet, "报表.xlsx") }).Done();
            read.GetProperty("columns").GetRawText().ShouldBe(form.GetProperty("columns").GetRawText());
            (await clerk.AddForm(name, subject, sheet, "报表.xlsx").Code()).ShouldBe("form-name");
            await clerk.AddForm($"山阳{name}", subject, sheet, "报表.xlsx").Done();
            var own = (await clerk.Look("/api/upward-forms")).GetProperty("forms").EnumerateArray().Single(one => one.Text("name") == $"山阳{name}");
            (own.GetProperty("columns").GetRawText(), own.Text("knownBy")).ShouldBe((form.GetProperty("columns").GetRawText(), form.Text("knownBy")));
        }

        await clerk.Sources("H厂,611024,东路1号");
        await clerk.AddForm("山阳表", "污染源", Columns).Done();
        var old = await clerk.Batch("山阳表");
        await clerk.Send(old);
        (await clerk.AddForm("山阳表", "污染源", WithAddress).Done()).GetProperty("edition").GetInt32().ShouldBe(2);
        (await clerk.Table($"{old}/file")).ShouldBe(["单位名称", "H厂"]);
        (await clerk.Lines(await clerk.Batch("山阳表"))).ShouldBe(["H厂 changed ready"]);
        (await other.AddForm("山阳表", "污染源", Columns).Code()).ShouldBe("form-name");

        (string Sheet, string Said)[] wrong =
        [
            ("名称,代码\n甲,1", "未找到“列名”"),
            ("列名,取自\n名称,企业名称", "回执标识"),
            (Columns + "电话,,联系电话", "污染源没有该项"),
            (Columns + "单位名称,,地址", "重复"),
            (Columns + "地址,,地址,,,,,([", "正则表达式"),
            (Columns + "状态,,状态,,,,,,在产", "第3行“代码对照”"),
        ];
        foreach (var (sheet, said) in wrong)
            (await clerk.AddForm("山阳错表", "污染源", sheet).Refused()).Problem.Text("title").ShouldContain(said);
    }

    private static Task<HttpResponseMessage> Supply(HttpClient who, JsonElement row, string heading, string text) =>
        who.PostAsJsonAsync($"/api/upward-rows/{row.Id()}/supply", new { heading, text });
}

[Trait("run", "full")]
public sealed class UpwardOnSqlite(SqliteHost host) : UpwardTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class UpwardOnPostgres(PostgresHost host) : UpwardTests(host), IClassFixture<PostgresHost>;
