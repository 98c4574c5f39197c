using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Rectification;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Discretion;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.ImportedHistory;

// Registers that say in words what the template has a column for.
public abstract partial class PastTests
{
    private const string Reported3 = "reported-faults-3";

    [Fact]
    public async Task The_unit_of_a_fine_comes_from_the_words_or_is_asked_once_for_the_column()
    {
        var past = await PastStory.Begin(host);
        var batch = await past.Check(
            "old-decisions",
            Decisions(past, "罚款金额", "罚款陆拾万元整,60.000000", "罚款5000元,5000", ",80", ",2.5", "罚款3万元,4", "处以贰万元罚款,")
        );
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行4 金额单位", "行5 金额单位", "行6 金额单位"]);
        var doubt = batch.GetProperty("doubts").EnumerateArray().ShouldHaveSingleItem();
        var answer = new
        {
            column = doubt.GetProperty("column"),
            typed = "",
            options = doubt.GetProperty("options"),
            chosen = "万元",
        };
        batch = await past.Lead.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/settle", new { answers = new[] { answer } }).Done();
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("此处为40000元，但处罚内容中为30000元");
        await past.Lead.TakeIn(batch);
        (await past.Lead.ReadImportedFines(past.Firm)).ShouldBe([600_000, 5000, 800_000, 25_000, 20_000]);

        // The answer is kept with the row.
        await past.Correct((await past.Rows($"演{past.Tag}环罚〔2023〕3号")).Single()!["id"].Word(), "违法事实", "氨氮超标").Done();
        (await past.Lead.ReadImportedFines(past.Firm))[2].ShouldBe(800_000);
    }

    [Fact]
    public async Task A_heading_with_the_wrong_unit_does_not_outweigh_the_words()
    {
        var past = await PastStory.Begin(host);
        var batch = await past.Check(
            "old-decisions",
            Decisions(past, "罚款金额（元）", "罚款60万元,60", ",60.000000", "没收违法所得3万元,200", "罚款2万元；罚款3万元,")
        );
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldStartWith("行3");
        await past.Lead.TakeIn(batch);
        (await past.Lead.ReadImportedFines(past.Firm)).ShouldBe([600_000, 200, null]);
    }

    [Fact]
    public async Task A_unit_above_the_table_holds_for_its_fines_and_words_that_fit_many_causes_choose_none()
    {
        var past = await PastStory.Begin(host);
        var batch = (await past.Check("old-decisions", $"单位：万元\n{Decisions(past, "罚款金额", ",5", ",50000")}")).GetRawText();
        batch.ShouldContain("数额很大");
        batch.ShouldNotContain("按文字推定");
    }

    [Fact]
    public async Task A_stored_fine_that_disagrees_with_its_words_is_listed_until_somebody_corrects_it()
    {
        var past = await PastStory.Begin(host);
        await past.Import("old-decisions", Decisions(past, "罚款金额（元）", ",60", ",", "罚款1万元,10000"));
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            foreach (var row in await db.Set<BroughtIn>().Where(each => each.Name == past.Firm).ToListAsync())
                row.Cells = new(row.Cells) { ["处罚内容"] = row.Cells.GetValueOrDefault("处罚内容", "罚款人民币陆拾万元整") };
            await db.Commit(new AuditRecord("test.seed", "test", "past", "测试数据"), default);
            return 0;
        });
        var listed = await Doubtful(past.Lead);
        listed.Count.ShouldBe(2);
        listed[0].Text("why").ShouldContain("600000元");
        (await past.Lead.ReadImportedFines(past.Firm)).ShouldBe([60, null, 10_000]);
        using var elsewhere = await host.As(Role.EnforcementLead, "610100");
        (await Doubtful(elsewhere)).ShouldBeEmpty();

        foreach (var row in listed)
            await past.Correct(row.Id(), "违法事实", "超标排放").Done();
        (await past.Lead.ReadImportedFines(past.Firm)).ShouldBe([600_000, 600_000, 10_000]);
        (await Doubtful(past.Lead)).ShouldBeEmpty();

        async Task<List<JsonElement>> Doubtful(HttpClient who) =>
            [.. (await who.Read("/api/old-decisions/doubtful")).EnumerateArray().Where(row => row.Text("party") == past.Firm)];
    }

    [Fact]
    public async Task The_result_of_a_visit_is_read_from_its_words_where_they_are_plain()
    {
        var past = await PastStory.Begin(host);
        (string Words, bool? Found)[] visits =
        [
            ("现场正常生产，未发现环境违法行为。", false),
            ("正常", false),
            ("无异常", false),
            ("发现问题已责令改正", true),
            ("台账不全，限期整改", true),
            ("不合格", true),
            ("料场未苫盖，其他未发现问题", null),
            ("废水处理设施运行未见异常，危废间标识缺失", null),
            ("在线设备无异常，厂区物料露天堆放", null),
            ("上次发现问题已整改", null),
            ("企业停产", null),
        ];
        await past.Import(
            "past-inspections",
            string.Join('\n', visits.Select((one, at) => $"{past.Firm},2023.7.{at + 1},{one.Words}").Prepend("抽查对象,抽查日期,抽查结果"))
        );
        (await Found(past.Firm)).ShouldBe(visits.Select(one => one.Found));
    }

    [Fact]
    public async Task The_summary_of_tasks_counts_imported_visits_as_on_site_unless_they_say_otherwise()
    {
        var past = await PastStory.Begin(host);
        string[] kinds = ["日常检查", "专项检查", "非现场检查"];
        await past.Import(
            "past-inspections",
            string.Join('\n', kinds.Select((kind, at) => $"{past.Firm},2019.3.{at + 4},{kind}").Prepend("抽查对象,抽查日期,检查类型"))
        );
        var summary = await past.Lead.Read("/api/linkage?from=2019-03-04&to=2019-03-06");
        (Count("tasks"), Count("imported"), Count("visited")).ShouldBe((3, 3, 2));

        int Count(string name) => summary.GetProperty(name).GetInt32();
    }

    [Fact]
    public async Task A_term_in_words_gives_its_last_day_or_stays_in_words()
    {
        var past = await PastStory.Begin(host);
        string[] terms = ["立行立改，长期坚持", "2023年6月底前", "2023年底前完成", "2023年4月15日前", "三十日内", "3个月内", "2023.5.6", "6月底前"];
        const string head = "对象,发现日期,问题,来源,责任单位,整改时限,状态";
        await past.Import(
            "past-problems",
            string.Join('\n', terms.Select((term, at) => $"{past.Firm},2023-03-01,问题{at},上级督察,分局,{term},已销号").Prepend(head))
        );
        var stored = await Problems(past.Firm);
        stored.Select(each => $"{each.MendBy:MM-dd}").ShouldBe(["", "06-30", "12-31", "04-15", "03-31", "06-01", "05-06", ""]);
        stored[0].Demand.ShouldBe("整改期限：立行立改，长期坚持");
        var open = await past.Check(
            "past-problems",
            $"{head}\n{past.Firm},2023-03-01,在改,上级督察,分局,立行立改,正在整改\n{past.Firm},2023-03-01,错字,上级督察,分局,2023-13-01,已销号"
        );
        Lists.Faults(open).Select(fault => fault.Split('：')[0]).ShouldBe(["行2 整改期限", "行3 整改期限"]);
    }

    [Fact]
    public async Task A_complaint_that_is_not_closed_is_handed_back_and_a_partly_true_one_says_so()
    {
        var past = await PastStory.Begin(host);
        var batch = await past.Check(
            "past-complaints",
            $"""
            编号,收到日期,渠道,反映内容,是否属实,处理结果,是否办结
            {past.Tag}A1,2023-05-01,12345,砖厂夜里冒烟,部分属实,"一、已停产。{'\t'}二、已处罚。",已办结
            {past.Tag}A2,2023-05-01,12345,料场扬尘,属实,正在苫盖。,阶段性办结
            """
        );
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("请用“热线工单”导入");
        await past.Lead.TakeIn(batch);
        var one = (await past.Lead.Read($"/api/complaints/{(await past.Rows($"{past.Tag}A1")).Single()!["id"].Word()}")).GetProperty("thing");
        (one.GetProperty("proved").GetBoolean(), one.Text("provedAs"), one.Text("reply")).ShouldBe((true, "部分属实", "一、已停产。 二、已处罚。"));
    }

    [FactWithShared(Reported3)]
    public async Task The_reported_registers()
    {
        const string plant = "演示丹凤古渡污水处理有限公司",
            boiler = "演示丹凤怀远热力有限公司";
        var past = await PastStory.Begin(host);
        foreach (
            var (kind, file) in new[]
            {
                ("old-decisions", "amount-without-unit"),
                ("past-inspections", "result-words"),
                ("past-inspections", "random-check-headings"),
                ("past-problems", "terms-in-words"),
            }
        )
            await past.Import(kind, await Shared($"{kind}-{file}"));
        (await past.Lead.ReadImportedFines(boiler)).ShouldBe([600_000, 100_000]);
        (await Found(plant)).ShouldBe([false, true, true, false]);
        (await Problems(boiler)).Select(each => $"{each.State} {each.MendBy:O}").ShouldBe(["Closed ", "Closed 2023-06-30"], ignoreOrder: true);
        var open = Lists.Faults(await past.Check("past-complaints", await Shared("past-complaints-not-all-closed")));
        open.Select(fault => fault.Contains("请用“热线工单”导入")).ShouldBe([true, true]);
        // The import that the message names takes the same table.
        Lists.Faults(await past.Check("complaints", await Shared("past-complaints-not-all-closed"))).ShouldBeEmpty();

        static Task<string> Shared(string name) => File.ReadAllTextAsync(SharedData.PathOf($"{Reported3}/{name}.csv"));
    }

    private static string Decisions(PastStory past, string heading, params string[] rows) =>
        string.Join(
            '\n',
            rows.Select((row, at) => $"演{past.Tag}环罚〔2023〕{at + 1}号,{past.Firm},超标排放,2023-06-0{at + 1},{row}")
                .Prepend($"文号,当事人,违法事实,决定日期,处罚内容,{heading}")
        );

    private Task<List<bool?>> Found(string target) =>
        host.InScope(all =>
            all.GetRequiredService<MattersDb>()
                .Set<FieldTask>()
                .Where(task => task.Target == target && task.ImportedOn != null)
                .OrderBy(task => task.VisitOn)
                .Select(task => task.Found)
                .ToListAsync()
        );

    private Task<List<Problem>> Problems(string target) =>
        host.InScope(all => all.GetRequiredService<MattersDb>().Set<Problem>().Where(each => each.Target == target).OrderBy(each => each.Matter).ToListAsync());
}
