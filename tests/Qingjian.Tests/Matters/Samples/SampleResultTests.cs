using System.Net;
using System.Text.Json;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Samples;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Papers;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Samples;

/// <summary>What follows from the result of a sample.</summary>
[Drives(typeof(EnterReport), typeof(JudgeSample), typeof(IssueResultNotice), typeof(TellAlong), typeof(VoidSample), typeof(TakeResults), typeof(ConcludeVisit))]
public abstract class SampleResultTests(HostFixture host)
{
    private readonly string first = $"W{NewId.Make()[^6..].ToUpperInvariant()}-01";

    private string Second => first[..^1] + "2";

    [Fact]
    [Trait("run", "quick")]
    public async Task An_exceedance_gives_one_inbox_entry_a_notice_and_a_filing_with_the_day_of_sampling()
    {
        using var scene = await SampleScene.Create(host);
        var (officer, samples) = (scene.Officer, await scene.Sample([first, Second]));
        var sampledOn = BeijingTime.DayOf((await ReadSample(scene, samples[0])).GetProperty("takenAt").GetDateTimeOffset());
        var digest = (await officer.Read(scene.RecordPath)).Text("sha256");
        (await ReadTask(scene)).ShouldBe(("awaitingResults", null));
        (await scene.ListSteps()).ShouldBe(["登记结果"]);
        (await ReadSample(scene, samples[0])).Text("bottle").ShouldBe(first);
        var sheet = string.Concat((await officer.GetByteArrayAsync($"{scene.RecordPath}/sheets/0")).Lines());
        foreach (
            var fact in new[]
            {
                first,
                "聚乙烯瓶",
                "加硝酸",
                "流量3.5 m³/h",
                "吴某（环保负责人）在场",
                "现场即时采样",
                "性状浑浊",
                "被检查人（签名）：",
                "检查人（签名）：王执法",
            }
        )
            sheet.ShouldContain(fact);

        host.Clock.Advance(TimeSpan.FromDays(7));
        var report = await scene.BuildReport(("总铬", "3.40"));
        report["others"] = JsonSerializer.SerializeToNode(new[] { new { id = samples[1][^32..], rows = new[] { new { factor = "COD", value = "88" } } } });
        await officer.Take(samples[0], "report", report).Done();
        await scene.DeliverEvents();
        (await ReadTask(scene)).ShouldBe(("feedback", true));
        (await scene.List("inspections")).Single().GetProperty("found").GetBoolean().ShouldBeTrue();
        (await scene.ListSteps()).ShouldBe(["告知当事人"]);
        (await ListOpenProblems(scene)).ShouldHaveSingleItem().ShouldMatch("总铬.*化学需氧量");
        var work = await officer.Read($"{samples[0]}/work");
        work.Each("thresholds", "working").ShouldContain(working => working.Contains("3.4", StringComparison.Ordinal));
        work.Each("laboratories", "accreditation").ShouldContain("222712050001");
        work.GetProperty("clue").GetProperty("mayFile").GetBoolean().ShouldBeTrue();

        await officer.Take(samples[0], "issue-notice").Done();
        (await officer.Take(samples[1], "issue-notice").Code()).ShouldBe("notice-made");
        var notice = $"/api/papers/{(await officer.Read($"{samples[1]}/work")).GetProperty("notice").Id()}";
        var text = string.Concat((await officer.GetByteArrayAsync($"{notice}/docx")).Lines());
        foreach (var fact in new[] { "监测结果告知书", "市监测站", "监字第1号", "总铬", "超标2.4倍", "化学需氧量", "88" })
            text.ShouldContain(fact);
        await scene.Tell(samples[0]);
        (await ReadSample(scene, samples[1])).Text("state").ShouldBe("told");
        (await scene.ListSteps()).ShouldBe(["提出立案"]);

        var clue = (await scene.List("clues")).ShouldHaveSingleItem();
        var draft = await officer.Read($"/api/clues/{clue.Id()}/case-draft");
        (draft.Text("actFrom"), draft.Text("actTo")).ShouldBe(($"{sampledOn:yyyy-MM-dd}", $"{sampledOn:yyyy-MM-dd}"));
        draft.Text("inspectionId").ShouldBe(scene.RecordPath[^32..]);
        (await scene.List("tasks")).Count.ShouldBe(1);
        (await officer.Read(scene.RecordPath)).Text("sha256").ShouldBe(digest);
    }

    [Fact]
    public async Task The_clue_of_a_visit_names_the_exceedance_of_a_second_bottle_too()
    {
        using var scene = await SampleScene.Create(host);
        var samples = await scene.Sample([first, Second]);
        await scene.Report(samples[0], "report", ("总铬", "3.4"));
        await scene.Report(samples[1], "report", ("化学需氧量", "160"));
        var clue = await scene.Officer.Read($"/api/clues/{(await scene.List("clues")).Single().Id()}");
        clue.Text("content").ShouldMatch("总铬3.4.*化学需氧量160");
    }

    [Fact]
    public async Task A_corrected_value_changes_finding_and_inbox_and_the_served_notice_is_replaced()
    {
        using var scene = await SampleScene.Create(host);
        var sample = (await scene.Sample([first]))[0];
        await scene.Report(sample, "report", ("总铬", "3.4"));
        await scene.Officer.Take(sample, "issue-notice").Done();
        await scene.Report(sample, "correct", ("总铬", "3.3"));
        (await scene.Officer.Read($"{sample}/work")).GetProperty("notice").ValueKind.ShouldBe(JsonValueKind.Null);
        await scene.Officer.Take(sample, "issue-notice").Done();
        await scene.Tell(sample);
        var served = (await ReadSample(scene, sample)).GetProperty("notices")[0].Text("paperNumber");

        await scene.Report(sample, "correct", ("总铬", "0.34"));
        (await ReadTask(scene)).ShouldBe(("feedback", false));
        (await scene.List("clues")).Single().Text("state").ShouldBe("unfounded");
        (await ListOpenProblems(scene)).ShouldBeEmpty();
        (await scene.ListSteps()).ShouldBe(["告知当事人"]);
        await scene.Officer.Take(sample, "issue-notice").Done();
        var work = await scene.Officer.Read($"{sample}/work");
        work.GetProperty("thresholds").GetArrayLength().ShouldBe(0);
        work.GetProperty("clue").GetProperty("mayFile").GetBoolean().ShouldBeFalse();
        var text = string.Concat((await scene.Officer.GetByteArrayAsync($"/api/papers/{work.GetProperty("notice").Id()}/docx")).Lines());
        text.ShouldContain(served);
        text.ShouldContain("均未超过限值");
        await scene.Tell(sample);
        (await scene.ListSteps()).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_clue_waits_for_every_bottle_and_is_confirmed_even_after_its_task_has_ended()
    {
        using var scene = await SampleScene.Create(host);
        var clue = $"/api/clues/{(await scene.Matters.ClueFromExceedance(scene.Lead)).Id()}";
        var samples = await scene.Sample([first, Second], clueId: clue[^32..]);
        await scene.Report(samples[0], "report", ("总铬", "0.5"));
        (await scene.Lead.Read(clue)).Text("state").ShouldBe("inspecting");
        (await scene.Lead.Take(scene.TaskPath, "verify", new { remark = "" }).Code()).ShouldBe("act-not-allowed");
        (await scene.Officer.Take(scene.TaskPath, "conclude", new { result = "clean", findings = "不等了" }).Code()).ShouldBe("samples-open");

        await scene.Report(samples[1], "report", ("COD", "30"));
        (await scene.Lead.Read(clue)).Text("state").ShouldBe("unfounded");
        await scene.Lead.Take(scene.TaskPath, "verify", new { remark = "" }).Done();
        await scene.Lead.Take(scene.TaskPath, "close", new { remark = "" }).Done();
        await scene.Tell(samples[0]);

        await scene.Report(samples[1], "correct", ("COD", "130"));
        (await ReadTask(scene)).ShouldBe(("closed", true));
        (await scene.List("clues")).Single().Text("state").ShouldBe("confirmed");
        await scene.Tell(samples[1]);
        (await scene.ListSteps()).ShouldBe(["提出立案"]);
    }

    [Fact]
    public async Task A_limit_that_is_registered_later_decides_a_result_that_was_told()
    {
        using var scene = await SampleScene.Create(host);
        var sample = (await scene.Sample([first]))[0];
        await scene.Report(sample, "report", ("总镍", "1.86"));
        await scene.Tell(sample);
        (await ReadTask(scene)).ShouldBe(("awaitingResults", null));
        (await scene.ListSteps()).ShouldBe(["认定检查结果"]);

        var measurement = (await ReadSample(scene, sample)).GetProperty("verdict").GetProperty("measurementIds")[0].GetString();
        await scene.Officer.PostAsJsonAsync($"/api/measurements/{measurement}/limit", new { limit = "0.5", reference = "91610000TEST0001P" }).Done();
        await scene.DeliverEvents();
        (await ReadTask(scene)).ShouldBe(("feedback", true));
        (await scene.ListSteps()).ShouldBe(["告知当事人"]);
    }

    [Fact]
    public async Task The_officers_conclude_a_visit_whose_samples_are_void()
    {
        using var scene = await SampleScene.Create(host);
        var samples = await scene.Sample([first, Second]);
        await scene.Officer.Take(samples[0], "void", new { reason = "破损" }).Done();
        (await scene.ListSteps()).ShouldBe(["登记结果"]);
        await scene.Officer.Take(samples[1], "void", new { reason = "破损" }).Done();
        (await scene.ListSteps()).ShouldBe(["认定检查结果"]);
        var conclusion = new { result = "clean", findings = "样品破损，另行采样。" };
        using var other = await host.As(Role.EnforcementOfficer, "611000");
        (await other.Take(scene.TaskPath, "conclude", conclusion)).IsSuccessStatusCode.ShouldBeFalse();
        await scene.Officer.Take(scene.TaskPath, "conclude", conclusion).Done();
        (await ReadTask(scene)).ShouldBe(("feedback", false));
        (await scene.ListSteps()).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("clean", "不能写“未发现违法行为”")]
    [InlineData("doubled", "重复登记")]
    [InlineData("unsampled", "才能选“待监测结果”")]
    public async Task A_record_is_not_sealed_with_a_conclusion_or_bottles_that_cannot_be(string fault, string words)
    {
        using var scene = await SampleScene.Create(host);
        string[] bottles = fault switch
        {
            "doubled" => [first, first.Replace("-", "", StringComparison.Ordinal)],
            "unsampled" => [],
            _ => [first],
        };
        await scene.Visit(bottles, content =>
        {
            if (fault == "clean")
                (content["found"], content["awaitsResults"]) = (false, null);
        });
        (await scene.Officer.Read($"{scene.RecordPath}/check")).Each("faults", "message").ShouldHaveSingleItem().ShouldContain(words);
        (await scene.Officer.Take(scene.RecordPath, "seal").Code()).ShouldBe("record-incomplete");
    }

    [Fact]
    public async Task A_report_is_refused_without_readable_rows_or_with_a_bottle_of_another_visit()
    {
        using var scene = await SampleScene.Create(host);
        var (earlier, sample) = ((await scene.Sample([first]))[0], (await scene.Sample([Second]))[0]);
        (await scene.Officer.Take(sample, "report", await scene.BuildReport()).Code()).ShouldBe("required");
        (await scene.Officer.Take(sample, "report", await scene.BuildReport(("总铬", "很高"))).Refused()).Problem.ToString().ShouldContain("rows[0].value");
        var report = await scene.BuildReport(("总铬", "3.4"));
        report["others"] = JsonSerializer.SerializeToNode(new[] { new { id = earlier[^32..], rows = report["rows"] } });
        (await scene.Officer.Take(sample, "report", report).Code()).ShouldBe("sample-other");

        (report["others"], report["receivedAt"]) = (null, host.Clock.GetUtcNow());
        (await scene.Officer.Take(sample, "report", report).Code()).ShouldBe("sample-seal");
        report["seal"] = "whole";
        await scene.Officer.Take(sample, "report", report).Done();
        (await ReadSample(scene, sample)).GetProperty("receipt").Text("laboratory").ShouldBe("市监测站");
        using var elsewhere = await host.As(Role.EnforcementOfficer, "611021");
        foreach (var path in new[] { $"{sample}/work", $"{scene.RecordPath}/sampling-choices" })
            (await elsewhere.GetAsync(path)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_own_laboratorys_report_is_entered_once_without_typing()
    {
        using var scene = await SampleScene.Create(host);
        var (sample, now) = ((await scene.Sample([first]))[0], host.Clock.GetUtcNow());
        var signed = new BottleAnalysed(
            sample[^32..],
            "市监测站",
            "222712050001",
            "孙某",
            now,
            "封条完好",
            "paper",
            "测1号",
            now,
            "站长",
            [new("总铬", "3.4")]
        );
        await scene.Matters.Tell(signed);
        await scene.Matters.Tell(signed);
        var stored = await ReadSample(scene, sample);
        stored.Each("reports", "number").ShouldBe(["测1号"]);
        stored.GetProperty("receipt").Text("by").ShouldBe("孙某");
        (await ReadTask(scene)).ShouldBe(("feedback", true));
    }

    [Fact]
    public async Task Readings_of_noise_and_pollutants_in_a_sealed_record_become_measurements()
    {
        using var scene = await SampleScene.Create(host);
        var at = host.Clock.GetUtcNow().AddMinutes(10);
        var readings = new[]
        {
            ("东厂界", "等效声级", "68.4", "dB(A)"),
            ("DW001 总排口", "pH值", "3.2", ""),
            ("料场", "堆高", "3", "m"),
            ("料场", "pH值", "偏酸", ""),
        }.Select(each => new
        {
            point = each.Item1,
            item = each.Item2,
            value = each.Item3,
            unit = each.Item4,
            method = "便携式仪器",
            at,
        });
        await scene.Sample([first], content => content["measurements"] = JsonSerializer.SerializeToNode(readings));
        await scene.DeliverEvents();
        var measurements = (await scene.Officer.Read($"/api/measurements?inspectionId={scene.RecordPath[^32..]}")).EnumerateArray();
        measurements.Select(each => $"{each.Text("medium")} {each.Text("valueText")}").ShouldBe(["noise 68.4", "water 3.2"], ignoreOrder: true);

        var outlet = (await scene.Officer.Read($"{scene.RecordPath}/sampling-choices"))
            .GetProperty("outlets")
            .EnumerateArray()
            .Single(each => each.Id() == scene.OutletId);
        outlet.GetProperty("factors").EnumerateArray().Select(each => each.GetString()).ShouldBe(["总铬", "化学需氧量"], ignoreOrder: true);
    }

    [Fact]
    public async Task An_imported_exceedance_of_the_last_weeks_is_told_and_filed_like_a_sample()
    {
        using var scene = await SampleScene.Create(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var (name, day) = ((await engineer.Read($"/api/sources/{scene.Matters.EnterpriseId}")).Text("name"), scene.Today.AddDays(-5));
        var list = $"""
            单位名称,点位名称,监测日期,监测项目,监测结果(mg/L),标准限值
            {name},DW001,{day:yyyy-MM-dd},COD,88,100
            {name},DW001,{day:yyyy-MM-dd},总铬,3.4,
            {name},DW001,{day.AddDays(-1):yyyy-MM-dd},COD,30,
            {name},DW001,{day.AddDays(-200):yyyy-MM-dd},COD,180,
            """;
        await engineer.TakeIn(await Lists.AsPage(engineer, "results", list));
        await scene.DeliverEvents();
        (await scene.ListSteps()).ShouldBe(["告知当事人"]);

        var sample = $"/api/samples/{(await scene.Officer.Read($"/api/samples?q={name}")).Each("items", "id").ShouldHaveSingleItem()}";
        (await scene.Officer.Take(sample, "correct", await scene.BuildReport(("COD", "8"))).Code()).ShouldBe("sample-imported");
        await scene.Report(sample, "correct");
        await scene.Officer.Take(sample, "issue-notice").Done();
        await scene.Tell(sample);
        (await scene.ListSteps()).ShouldBe(["提出立案"]);
        var draft = await scene.Officer.Read($"/api/clues/{(await scene.List("clues")).ShouldHaveSingleItem().Id()}/case-draft");
        (draft.Text("actFrom"), draft.Text("actTo")).ShouldBe(($"{day:yyyy-MM-dd}", $"{day:yyyy-MM-dd}"));
        (await scene.List("tasks")).ShouldBeEmpty();
    }

    private static async Task<IEnumerable<string>> ListOpenProblems(SampleScene scene) =>
        from problem in await scene.List("problems")
        where problem.Text("enterpriseId") == scene.Matters.EnterpriseId && problem.Text("state") != "withdrawn"
        select problem.Text("matter");

    private static async Task<JsonElement> ReadSample(SampleScene scene, string path) => (await scene.Officer.Read(path)).GetProperty("thing");

    private static async Task<(string State, bool? Found)> ReadTask(SampleScene scene)
    {
        var task = await scene.Lead.Read(scene.TaskPath);
        return (task.Text("state"), task.GetProperty("found").Deserialize<bool?>());
    }
}

[Trait("run", "full")]
public sealed class SampleResultOnSqlite(SqliteHost host) : SampleResultTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SampleResultOnPostgres(PostgresHost host) : SampleResultTests(host), IClassFixture<PostgresHost>;
