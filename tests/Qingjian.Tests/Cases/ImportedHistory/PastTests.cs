using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Collection.Ledger;
using Qingjian.Cases.ImportedHistory;
using Qingjian.Matters;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Matters.Rectification;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Cases.Discretion;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.ImportedHistory;

/// <summary>What a bureau brings along counts everywhere, troubles nobody, and can be put right.</summary>
[Drives(typeof(ImportOldDecisions), typeof(ImportOpenCases), typeof(RecordService), typeof(CorrectPast))]
public abstract partial class PastTests(HostFixture host)
{
    [Fact]
    public async Task Decisions_count_in_file_credit_and_statistics_and_wait_for_nobody()
    {
        var past = await PastStory.Begin(host);
        var fines = await past.Counted("decisions", "fines") ?? 0;
        await past.Import(
            "old-decisions",
            $"""
            文号,当事人,违法事实,决定日期,罚款金额（万元）,立案文号
            演{past.Tag}环罚[2026]1号,{past.Firm},超标排放水污染物,2026-10-08,20,演{past.Tag}环立〔2026〕7号
            演{past.Tag}环罚〔2026〕2号,{past.Firm},某种目录里找不到的事,2026-10-09,20,
            演{past.Tag}环罚〔2026〕3号,{past.Firm},另一件事,2026-10-10,,
            """
        );
        await Run<CatchUpLedger>();
        await host.DeliverEvents();

        var history = await past.Lead.GetStringAsync($"/api/sources/{past.Case.EnterpriseId}/history");
        history.ShouldContain($"演{past.Tag}环罚〔2026〕2号：{past.Firm}环境违法案，罚款200", customMessage: history);
        history.ShouldContain("处罚内容未记载（历史导入）");
        (await past.Lead.GetStringAsync($"/api/sources/{past.Case.EnterpriseId}/credit")).ShouldContain($"演{past.Tag}环罚〔2026〕1号");
        (await past.Case.Party.Get("/api/my/cases"))["items"]!
            .AsArray()
            .Select(each => each!["outcome"].Word())
            .ShouldContain($"演{past.Tag}环罚〔2026〕1号 罚款200000元");
        (await past.Counted("decisions", "fines")).ShouldBe(fines + 400_000);
        (await past.Lead.Get($"/api/case-tallies?q=演{past.Tag}环"))["items"]![0]!["article"].Word().ShouldBe("历史导入（未归类）");
        (await past.Lead.Get($"/api/fines?q={past.Firm}"))["total"].Amount().ShouldBe(0);
        var cases = (await past.Lead.Get($"/api/cases?q={past.Firm}"))["items"]!.AsArray();
        cases.Select(each => (each!["state"].Word(), each["importedOn"].Word())).ShouldBe(Enumerable.Repeat(("closed", "2026-11-18"), 3));
        (await past.Case.Legal.GetStringAsync("/api/publications?size=200")).ShouldNotContain(past.Firm);
        foreach (var id in cases.Select(each => each!["id"].Word()))
        {
            await past.EveryPartOpens(id);
            var file = await past.Lead.Get($"/api/cases/{id}");
            file["importedOn"].Word().ShouldBe("2026-11-18");
            foreach (var part in new[] { "papers", "evidence", "clocks", "next" })
                file[part]!.AsArray().ShouldBeEmpty(part);
            (await past.Lead.Get($"/api/cases/{id}/quality"))["defects"]!.AsArray().ShouldBeEmpty();
            foreach (var box in new[] { "todo", "urged", "done" })
                (await past.Lead.Box(box)).ShouldNotContain(id);
        }
        (await Reported()).ShouldNotContain(cases[0]!["id"].Word());
        var numbers = await host.InScope(all => all.GetServices<IEarlierNumbers>().OfType<PastNumbers>().Single().ListForYear(2026, default));
        numbers.Where(each => each.Contains($"演{past.Tag}环", StringComparison.Ordinal)).Count().ShouldBe(4);
    }

    [Fact]
    public async Task A_table_doubles_nothing_corrects_what_it_changes_and_is_taken_back()
    {
        var past = await PastStory.Begin(host);
        string Table(int fine) =>
            $"""
                决定书文号,当事人,违法事实,决定日期,罚款金额（元）
                演{past.Tag}环罚〔2025〕1号,{past.Firm},超标排放水污染物,2025-03-01,{fine}
                演{past.Tag}环罚〔2025〕2号,{past.Firm},超标排放水污染物,2025-04-01,50000
                """;
        Task<List<decimal?>> Fines() => past.Lead.ReadImportedFines(past.Firm);
        var first = await past.Import("old-decisions", Table(10_000));
        await past.Import("old-decisions", Table(10_000));
        (await Fines()).ShouldBe([10_000, 50_000]);
        Lists.Faults(await Lists.AsPage(past.Lead, "old-decisions", Table(10_000))).ShouldAllBe(fault => fault.Contains("已经导入过"));

        var third = await past.Import("old-decisions", Table(100_000));
        (await Fines()).ShouldBe([100_000, 50_000]);
        (await past.Lead.Get($"{first}/undo"))["keptRows"]!["named"]![0]!["why"].Word().ShouldContain("请先撤销后续的导入");
        (await past.Lead.PostAsJsonAsync($"{third}/undo", new { reason = "表不对" }).Done()).GetProperty("restored").GetInt32().ShouldBe(1);
        (await Fines()).ShouldBe([10_000, 50_000]);

        // The wrong firm, and a day that cannot be.
        var id = (await past.Rows())[0]!["id"].Word();
        (await past.Correct(id, "决定日期", "2027-01-01").Refused()).Problem.GetRawText().ShouldContain("不能晚于今天");
        (await past.Correct(id, "决定书文号", $"演{past.Tag}环罚[2025]第01号").Code()).ShouldBe("past-cell");
        await past.Correct(id, "当事人", $"{past.Tag}砖厂").Done();
        (await past.Lead.Get($"/api/cases/{id}"))["case"]!["enterpriseId"].ShouldBeNull();
        (await past.Lead.GetStringAsync($"/api/sources/{past.Case.EnterpriseId}/history")).ShouldNotContain(id);

        using var stranger = await host.As(Role.EnforcementLead, "610100");
        (await stranger.PostAsJsonAsync($"/api/past/{id}/remove", new { reason = "不对" }).Code()).ShouldBe("not-found");
        var undone = await past.Lead.PostAsJsonAsync($"{first}/undo", new { reason = "表不对" }).Done();
        (undone.GetProperty("removed").GetInt32(), undone.GetProperty("kept").GetInt32()).ShouldBe((1, 1));
        undone.GetProperty("keptRows").GetProperty("named")[0].GetProperty("path").GetString().ShouldEndWith(id);
        await past.Lead.PostAsJsonAsync($"/api/past/{id}/remove", new { reason = "不对" }).Done();
        (await past.Lead.GetAsync($"/api/cases/{id}").Code()).ShouldBe("not-found");
        await past.Import("old-decisions", Table(10_000));
        (await Fines()).Count.ShouldBe(2);
    }

    [Fact]
    public async Task An_unknown_party_is_told_what_to_do_and_joins_its_file_once_it_is_registered()
    {
        var past = await PastStory.Begin(host);
        var late = $"演示{past.Tag}后登记公司";
        var table = $"""
            决定书文号,当事人,违法事实,决定日期
            演{past.Tag}环罚〔2025〕1号,不详,倾倒废物,2025-03-01
            演{past.Tag}环罚〔2025〕2号,{late},倾倒废物,2025-04-01
            """;
        var batch = await past.Check("old-decisions", table);
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("请查对原件");
        batch.GetRawText().ShouldContain("未登记为污染源");
        (await past.Lead.TakeIn(batch)).GetProperty("rows")[0].GetRawText().ShouldContain("倾倒废物");

        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<Qingjian.Registry.RegistryDb>();
            (await db.Enterprises.SingleAsync(each => each.Id == past.Case.EnterpriseId)).LegalName = late;
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return 0;
        });
        await past.Lead.TakeIn(await past.Check("old-decisions", table));
        (await past.Rows(late)).Single()!["enterpriseId"].Word().ShouldBe(past.Case.EnterpriseId);
    }

    [Fact]
    public async Task Inspections_count_against_the_cap_and_numbers_go_on_above_theirs()
    {
        var past = await PastStory.Begin(host);
        var visits = await past.Counted("inspections", "count") ?? 0;
        var table = $"""
            企业名称,检查时间,编号,任务类型,执法人员,是否发现问题
            {past.Firm},2026/3/2,演环任务〔2026〕900号,日常,{past.Officers},否
            {past.Firm},2026/5/6,,双随机一公开,张调离 李调离,是
            {past.Firm},2026/6/7,,信访投诉,,
            {past.Firm},2025/6/7,,,,
            """;
        await past.Import("past-inspections", table);
        await past.Import("past-inspections", table);

        var row = (await past.Lead.Get($"/api/visits?year=2026&q={past.Firm}"))["items"]!.AsArray().Single()!;
        (row["made"].Amount(), row["cap"].Amount(), row["byClue"].Amount()).ShouldBe((2, 2, 1));
        (await past.Counted("inspections", "count")).ShouldBe(visits + 4);
        foreach (var id in (await past.Rows()).Select(each => each!["id"].Word()))
        {
            var task = await past.Lead.Get($"/api/tasks/{id}");
            (task["state"].Word(), task["stepDue"], task["inspections"]!.AsArray().Count).ShouldBe(("closed", null, 0));
            (await past.Lead.Box("todo")).ShouldNotContain(id);
        }
        var next = await host.InScope(async all =>
        {
            var source = await all.GetRequiredService<ISources>().FindEnterprise(past.Case.EnterpriseId, default);
            var task = await all.GetRequiredService<Qingjian.Matters.Inquiry.Tasks.MakeTask>().ForSource(source!, "water", "日常检查", default);
            var refusal = await all.GetRequiredService<Qingjian.Matters.Inquiry.Tasks.VisitBudget>().CheckCap(task, new(2026, 11, 20), default);
            await all.GetRequiredService<MattersDb>().DiscardChanges();
            return (task.Number, refusal?.Code);
        });
        next.ShouldBe(("演环任务〔2026〕901号", "visit-cap"));
        var one = (await past.Rows())[0]!["id"].Word();
        await past.Correct(one, "检查类型", "日常检查").Done();
        (await past.Lead.Get($"/api/visits?year=2026&q={past.Firm}"))["items"]![0]!["made"].Amount().ShouldBe(3);
        (await past.Case.Legal.PostAsJsonAsync($"/api/past/{one}/remove", new { reason = "重复" }).Code()).ShouldBe("no-duty");
        await past.Lead.PostAsJsonAsync($"/api/past/{one}/remove", new { reason = "重复" }).Done();
        (await past.Rows()).Count.ShouldBe(3);
    }

    [Fact]
    public async Task Closed_complaints_and_problems_are_not_overdue_and_an_open_problem_goes_on()
    {
        var past = await PastStory.Begin(host);
        var before = await past.Lead.Get("/api/complaints/rates");
        await past.Import(
            "past-complaints",
            $"""
            编号,收到日期,渠道,反映内容,污染类型,被举报单位,处理结果,是否属实,办结日期,办理期限,满意度
            231号,2026-04-16,12345,夜间有臭味,大气,{past.Firm},已责令整改,属实,2026-04-20,2026-04-30,不满意
            231号,2025-04-16,来信,污水外排,水,{past.Firm},未发现,不属实,,2025-05-01,
            """
        );
        await past.Import(
            "past-problems",
            $"""
            对象,问题,来源,发现日期,状态,责任单位,整改期限,销号日期
            {past.Firm},料场未封闭,日常检查,2025-03-01,,,2025-04-01,2025-05-01
            {past.Firm},危废间不规范,中央环保督察,2026-03-01,整改中,{past.Firm},2026-06-30,
            """
        );
        await Run<WatchProblems>();

        var rows = (await past.Rows()).ToLookup(each => each!["kind"].Word(), each => each!["id"].Word());
        var waiting = (await past.Lead.Box("todo")).Concat(await past.Lead.Box("urged")).ToList();
        waiting.Intersect(rows["complaint"].Append(rows["problem"].Last())).ShouldBeEmpty();
        (await past.Counted("complaints", "in-time-rate")).ShouldBe(100);
        var rates = await past.Lead.Get("/api/complaints/rates");
        "received due looked proved".Split(' ').Select(count => rates[count].Amount() - before[count].Amount()).ShouldBe([2, 1, 2, 1]);
        var open = await past.Lead.Get($"/api/problems/{rows["problem"].First()}");
        (open["thing"]!["state"].Word(), open["papers"]!.AsArray().Count).ShouldBe(("assigned", 0));
        (await past.Case.Party.Box("todo")).ShouldContain(rows["problem"].First());

        await past.Case.ToInvestigation();
        (await past.Case.Ask("weighing"))["known"].With("fact", "complaints")["value"].Amount().ShouldBe(1);
    }

    [Fact]
    public async Task Decisions_that_format_2_imported_become_cases_at_the_start()
    {
        var past = await PastStory.Begin(host);
        var id = NewId.Make();
        await host.InScope(all =>
            all.GetRequiredService<MattersDb>()
                .Database.ExecuteSqlAsync(
                    $"""
                    INSERT INTO matters_old_decision (id, division, number, number_key, no_penalty, party, party_key, credit_code, cause_code, cause_name,
                      facts, found_on, decided_on, fine, imported_by_name, imported_at)
                    VALUES ({id}, '611002', '演环罚〔2024〕77号', '演环罚/2024/77', FALSE, {past.Firm}, {past.Firm}, NULL, 'V025', '未批先建', '擅自开工建设',
                      '2024-03-01', '2024-05-01', 13258350, '原导入人', 1790000000000)
                    """
                )
        );
        await host.Migrate(DataMigration.OldDecisions);
        await host.Migrate(DataMigration.OldDecisions);

        var row = (await past.Rows()).Single()!;
        (row["id"].Word(), row["byName"].Word()).ShouldBe((id, "原导入人"));
        (await past.Lead.ReadImportedFines(past.Firm)).ShouldBe([132_583.5m]);
        (await past.Lead.Get($"/api/cases/{id}"))["case"]!["enterpriseId"].Word().ShouldBe(past.Case.EnterpriseId);
        (await host.InScope(all => all.GetRequiredService<MattersDb>().Set<OldDecision>().CountAsync())).ShouldBe(0);
    }

    [Fact]
    public async Task Old_decisions_that_cannot_become_cases_are_listed_with_their_reasons_and_spoil_no_other()
    {
        var past = await PastStory.Begin(host);
        string[] numbers = ["演环罚〔2023〕81号", "演环罚[2023]81号", "演环罚〔2019〕82号", "演环罚〔2023〕83号"];
        foreach (var (at, number) in numbers.Index())
            await host.InScope(all =>
                all.GetRequiredService<MattersDb>()
                    .Database.ExecuteSqlAsync(
                        $"""
                        INSERT INTO matters_old_decision (id, division, number, number_key, no_penalty, party, party_key, cause_code, cause_name,
                          facts, found_on, decided_on, imported_by_name, imported_at)
                        VALUES ({NewId.Make()}, '611002', {number}, {number}, FALSE, {past.Firm}, {past.Firm}, 'V025', '未批先建', '擅自开工建设',
                          '2023-03-01', '2023-05-01', '原导入人', {1790000000000 + at})
                        """
                    )
            );
        await host.Migrate(DataMigration.OldDecisions);

        (await past.Rows()).Count.ShouldBe(2);
        var left = (await past.Lead.Get("/api/old-decisions/left")).AsArray().ToDictionary(each => each!["number"].Word(), each => each!);
        left.Count.ShouldBe(2);
        left[numbers[1]]["why"].Word().ShouldContain("重复");
        left[numbers[2]]["why"].Word().ShouldContain("年份2019不符");
        foreach (var one in left.Values)
            await past.Lead.PostAsJsonAsync($"/api/old-decisions/{one["id"].Word()}/remove", new { reason = "已重新导入" }).Done();
        (await past.Lead.Get("/api/old-decisions/left")).AsArray().ShouldBeEmpty();
    }

    [Fact]
    public async Task The_basis_of_an_old_decision_is_kept_and_shown()
    {
        const string basis = "《中华人民共和国大气污染防治法》第一百零八条第一项";
        var past = await PastStory.Begin(host);
        await past.Import(
            "old-decisions",
            $"文号,当事人,违法事实,决定日期,处罚依据\n演{past.Tag}环罚〔2025〕5号,{past.Firm},废气未密闭收集,2025-10-08,{basis}"
        );
        var id = (await past.Rows()).Single()!["id"].Word();
        (await past.Lead.Get($"/api/cases/{id}"))["case"]!["causeName"].Word().ShouldNotContain("扬尘");
        (await past.Lead.Get($"/api/past/{id}"))["cells"].With("title", "处罚依据")["text"].Word().ShouldBe(basis);
    }

    private Task<int> Run<TJob>()
        where TJob : Qingjian.Platform.Operations.Schedule.IRecurringJob =>
        host.InScope(async all =>
        {
            await ActivatorUtilities.CreateInstance<TJob>(all).Run(default);
            return 0;
        });

    private Task<List<string>> Reported() =>
        host.InScope(all =>
            all.GetServices<IReportable>()
                .Single(each => each.Subject == "案件")
                .Read(null, null, default)
                .Select(each => each.Matter.Id)
                .ToListAsync()
                .AsTask()
        );
}

[Trait("run", "quick")]
public sealed class PastOnSqlite(SqliteHost host) : PastTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PastOnPostgres(PostgresHost host) : PastTests(host), IClassFixture<PostgresHost>;
