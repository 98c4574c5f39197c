using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement.Measurements;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Devices.Laboratory;
using Qingjian.Monitoring.Devices.Samplers;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters.Corrections;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Devices.Laboratory;

/// <summary>The one record of a measurement, from its origins to its verdict.</summary>
[Drives(typeof(ChooseLimit))]
public abstract class MeasurementTests(HostFixture host)
{
    private static readonly DateTimeOffset Sampled = BeijingTime.StartOf(new(2026, 11, 17)).AddHours(23);
    private static readonly object Plating = new { standardNo = "GB 21900-2008", category = "电镀(新建)" };

    [Fact]
    [Trait("run", "quick")]
    public async Task A_firm_without_an_outlet_is_asked_for_its_standard_once_and_a_correction_keeps_the_earlier_value()
    {
        var firm = await RegisterPlatingWorks();
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var report = BuildReport(firm, "车间排口", new("铬", "3.40", ReportedLimit: "1.5"), new("总镍", "0.05L")) with { ReportNo = "衡检字2026第0117号" };
        await Publish(report);
        await Publish(report);
        var rows = await Read(officer, report);
        rows.Select(row => row.Text("sentence")).ShouldBe(["总铬3.40 mg/L，未登记限值", "总镍低于0.05 mg/L，未登记限值"]);

        var path = $"/api/measurements/{rows[0].Id()}";
        var offered = (await officer.Read($"{path}/standards")).GetProperty("standards")[0];
        (offered.Text("standardNo"), offered.Text("limit")).ShouldBe(("GB 21900-2008", "1.0 mg/L"));
        (await officer.PostAsJsonAsync($"{path}/limit", new { standardNo = "GB 4915-2013", category = "全部" }).Code()).ShouldBe("limit-standard");
        using var stranger = await host.As(Role.EnforcementOfficer, "611021");
        (await stranger.PostAsJsonAsync($"{path}/limit", Plating)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await officer.PostAsJsonAsync($"{path}/limit", Plating).Done();
        await host.DeliverEvents();
        rows = await Read(officer, report);
        rows[0].Text("sentence").ShouldBe("总铬3.40 mg/L，超过GB 21900-2008表2的限值1.0 mg/L，超标2.4倍");
        rows[0].GetProperty("verdict").Text("reportDiffers").ShouldStartWith("报告所列的限值是1.5");
        (rows[1].Text("point"), rows[1].GetProperty("verdict").Text("outcome")).ShouldBe(("DW901 车间排口", "compliant"));
        (await officer.PostAsJsonAsync($"{path}/limit", new { limit = "9", reference = "另一个文件" }).Code()).ShouldBe("limit-registered");

        // The next sample of that point is asked nothing, and its form knows the limit.
        var next = BuildReport(firm, "车间排口", new ResultRow("总铬", "0.4"));
        await Publish(next);
        (await Read(officer, next)).Single().GetProperty("verdict").Text("outcome").ShouldBe("compliant");
        var factors = await officer.Read($"/api/measurements/factors?enterpriseId={firm}&point=车间排口&medium=water&day=2026-11-17&wanted=铅、COD、某物");
        factors
            .GetProperty("wanted")
            .EnumerateArray()
            .Select(each => $"{each.GetProperty("name")} {each.GetProperty("limit")} {each.GetProperty("unit")}")
            .ShouldBe(["总铅 0.2 mg/L", "化学需氧量 80 mg/L", "某物  "]);

        await Publish(report with { Revision = 3, Samples = [report.Samples[0] with { Rows = [new("总铬", "0.34")] }] });
        await Publish(report with { Revision = 2 });
        var corrected = (await Read(officer, report)).Single();
        (corrected.Id(), corrected.GetProperty("verdict").Text("outcome")).ShouldBe((rows[0].Id(), "compliant"));
        corrected.Each("earlier", "sentence")[^1].ShouldBe(rows[0].Text("sentence"));
        (await ListChanges(report)).ShouldBe(
            [
                "Recorded >NoLimit",
                "Recorded >NoLimit",
                "Rejudged NoLimit>Compliant",
                "Rejudged NoLimit>Exceeded",
                "Corrected Exceeded>Compliant",
                "Withdrawn Compliant>",
            ],
            ignoreOrder: true
        );

        (await officer.Read("/api/search?q=第0117号")).EnumerateArray().Select(hit => hit.Text("title")).ShouldBe([report.ReportNo]);
        using var party = await host.As(Role.Enterprise, "611002", enterpriseId: firm);
        (await Read(party, report)).ShouldBeEmpty();
        (await party.Read("/api/manual-results")).GetProperty("total").GetInt32().ShouldBe(0);
        (await Read(stranger, report)).ShouldBeEmpty();
    }

    [Fact]
    public async Task The_check_names_every_faulty_row_and_writes_nothing()
    {
        var report = BuildReport(
            await RegisterPlatingWorks(),
            "总排口",
            new("总铬", "三点四"),
            new("化学需样量", "88"),
            new("总镍", "1", "mg/m3"),
            new("pH", "72"),
            new("COD", "88"),
            new("化学需氧量", "89"),
            new("总铜", "-1"),
            new("总锌", "1ug/L", "mg/L"),
            new("总磷", "")
        );
        var refusal = await host.InScope(async services => (await services.GetRequiredService<IMeasurements>().Check(report, default)).Fault());
        refusal
            .ShouldNotBeNull()
            .Fields!.Keys.ShouldBe([
                "rows[0].value",
                "rows[1].unit",
                "rows[2].unit",
                "rows[3].value",
                "rows[5].factor",
                "rows[6].value",
                "rows[7].unit",
                "rows[8].value",
            ]);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        (await Read(officer, report)).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_factor_outside_the_tables_needs_a_name_a_unit_and_a_limit(bool hasFile)
    {
        var firm = await RegisterPlatingWorks();
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var report = BuildReport(hasFile ? firm : null, "渗坑", new("某络合剂", "3", "mg/L"), new("总铬", "2"));
        await Publish(report);
        var rows = await Read(officer, report);
        var path = $"/api/measurements/{rows[0].Id()}/limit";
        (await officer.PostAsJsonAsync(path, new { limit = "0.5" }).Code()).ShouldBe("limit-reference");
        (await officer.PostAsJsonAsync(path, new { limit = "0", reference = "DB13/1" }).Code()).ShouldBe("limit-figure");
        await officer.PostAsJsonAsync(path, new { limit = "0.5", reference = "DB13/1 表1" }).Done();
        await officer.PostAsJsonAsync($"/api/measurements/{rows[1].Id()}/limit", new { standardNo = "GB 8978-1996", category = await FindCategory() }).Done();
        await Publish(report with { Revision = 2 });
        rows = await Read(officer, report);
        rows[0].Text("sentence").ShouldBe("某络合剂3 mg/L，超过DB13/1 表1的限值0.5 mg/L，超标5倍");
        rows[1].GetProperty("verdict").GetProperty("limit").Text("text").ShouldBe("1.5");

        async Task<string> FindCategory() =>
            (await officer.Read($"/api/measurements/{rows[1].Id()}/standards"))
                .GetProperty("standards")
                .EnumerateArray()
                .First(each => each.Text("standardNo") == "GB 8978-1996")
                .Text("category");
    }

    [Fact]
    public async Task The_zone_of_a_noise_reading_is_chosen_afterwards_and_offered_next_time()
    {
        var firm = await RegisterPlatingWorks();
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var conditions = new NoiseConditions(Background: 60, CalibratedBefore: 93.8m, CalibratedAfter: 93.9m, WindSpeed: 1.2m);
        var report = BuildReport(firm, "东厂界", new ResultRow("", "68.4", Noise: conditions));
        await Publish(report);
        var row = (await Read(officer, report)).Single();
        await officer.PostAsJsonAsync($"/api/measurements/{row.Id()}/limit", new { standardNo = "GB 12348-2008", category = "2类" }).Done();
        await Publish(report with { Revision = 2 });
        (await Read(officer, report)).Single().Text("sentence").ShouldBe("噪声68.4 dB(A)，修正后67 dB(A)，超过GB 12348-2008 2类 夜间的限值50 dB(A)，超标17 dB");
        (await officer.Read($"/api/measurements/factors?enterpriseId={firm}&medium=noise")).GetProperty("lastNoise").Text("zone").ShouldBe("2类");
    }

    [Fact]
    public async Task A_further_sample_of_the_day_changes_the_verdict_of_the_first_and_a_point_can_be_placed_at_an_outlet()
    {
        var scene = await SupervisionScene.SewagePlant(host);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var first = BuildReport(scene.EnterpriseId, "DW001", new ResultRow("COD", "70"));
        await Publish(first);
        (await Read(officer, first)).Single().GetProperty("verdict").Text("proof").ShouldBe("insufficient");

        var second = BuildReport(scene.EnterpriseId, "厂门口的排水口", new ResultRow("COD", "20"), new ResultRow("某络合剂", "1", "mg/L"));
        await Publish(second with { Samples = [second.Samples[0] with { TakenAt = Sampled.AddHours(-2) }] });
        var rows = await Read(officer, second);
        await officer.PostAsJsonAsync($"/api/measurements/{rows[0].Id()}/limit", new { outletId = scene.OutletId }).Done();
        (await Read(officer, first)).Single().Text("sentence").ShouldStartWith("化学需氧量70 mg/L，2个样品的均值45 mg/L，未超过");
        (await ListChanges(first)).ShouldBe(["Recorded >Exceeded", "Rejudged Exceeded>Compliant"]);
        (await officer.PostAsJsonAsync($"/api/measurements/{rows[1].Id()}/limit", new { limit = "2", reference = "批复" }).Code()).ShouldBe("limit-monitored");
    }

    [Fact]
    public async Task The_head_of_enforcement_replaces_a_wrong_category_and_keeps_boundary_limits_off_a_new_stack()
    {
        var scene = await Matters.MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var officer = await scene.Officer(scene.Wang, "王执法");
        var report = BuildReport(await RegisterPlatingWorks(), "车间排口", new ResultRow("总铬", "1.2"));
        await Publish(report);
        var path = $"/api/measurements/{(await Read(officer, report)).Single().Id()}/limit";
        await officer.PostAsJsonAsync(path, Plating).Done();
        await host.DeliverEvents();
        var offered = (await lead.Read(path.Replace("/limit", "/standards"))).GetProperty("standards").EnumerateArray();
        var other = offered.First(each => each.Text("limit") == "1.5 mg/L");
        var right = new { standardNo = other.Text("standardNo"), category = other.Text("category") };
        (await officer.PostAsJsonAsync(path, right).Code()).ShouldBe("limit-registered");
        await lead.PostAsJsonAsync(path, right).Done();
        await host.DeliverEvents();
        (await Read(officer, report)).Single().Text("sentence").ShouldMatch("未超过.*的限值1.5 mg/L$");

        var odour = BuildReport(scene.EnterpriseId, "DA001", new ResultRow("臭气浓度", "30"));
        await Publish(odour);
        path = $"/api/measurements/{(await Read(lead, odour)).Single().Id()}/limit";
        (await lead.PostAsJsonAsync(path, new { standardNo = "GB 14554-93", category = "恶臭厂界-二级(新扩改建)" }).Code()).ShouldBe("limit-boundary");
    }

    [Fact]
    public async Task A_limit_of_the_boundary_is_not_saved_to_a_stack()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var report = BuildReport(scene.EnterpriseId, "DA001", new ResultRow("臭气浓度", "30"));
        await Publish(report);
        var path = $"/api/measurements/{(await Read(engineer, report)).Single().Id()}";
        var category = (await engineer.Read($"{path}/standards")).Each("standards", "category").First(name => name.Contains("厂界", StringComparison.Ordinal));
        (await engineer.PostAsJsonAsync($"{path}/limit", new { standardNo = "GB 14554-93", category }).Code()).ShouldBe("limit-boundary");
    }

    [Fact]
    public async Task Imported_results_are_judged_by_the_registered_limit_and_follow_one_that_is_registered_later()
    {
        var scene = await SupervisionScene.SewagePlant(host);
        using var lead = await host.As(Role.EnforcementLead, "611002");
        var name = (await lead.Read($"/api/sources/{scene.EnterpriseId}")).Text("name");
        var table = $"""
            企业名称,排放口编号,采样时间,监测项目,监测结果,单位,标准限值
            {name},DW001,2026-03-01,COD,180,,
            {name},DW001,2026-03-02,COD,88,,100
            {name},DW001,2026-03-03,某络合剂,3,mg/L,5
            {name},DW001,2026-03-04,某络合剂,1,mg/L,5
            """;
        var batch = await Lists.AsPage(lead, "results", table);
        Lists.Faults(batch).ShouldBeEmpty();
        await lead.TakeIn(batch);
        (await List()).Select(row => row.Text("outcome")).ShouldBe(["exceeded", "exceeded", "noLimit", "noLimit"]);
        var exported = await lead.GetStringAsync($"/api/manual-results/export?format=csv&outletId={scene.OutletId}");
        exported.ShouldContain("GB 18918-2002");
        var again = await Lists.AsPage(lead, "results", exported, changes: true);
        Lists.Faults(again).ShouldBeEmpty();
        again.GetProperty("rows").EnumerateArray().Sum(row => row.GetProperty("changes").GetArrayLength()).ShouldBe(0);

        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        await engineer.PostAsJsonAsync($"/api/measurements/{(await List())[3].Id()}/limit", new { limit = "2", reference = "环评批复" }).Done();
        await host.DeliverEvents();
        (await List()).Select(row => row.Text("outcome")).ShouldBe(["exceeded", "exceeded", "exceeded", "compliant"]);

        // A new verdict is nobody's work on a result, so the import can still be undone.
        await lead.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "导错了" }).Done();
        (await List()).ShouldBeEmpty();

        async Task<List<JsonElement>> List() =>
            [.. (await lead.Read($"/api/manual-results?outletId={scene.OutletId}&sort=sampledAt")).GetProperty("items").EnumerateArray()];
    }

    [Fact]
    public async Task A_firm_imports_only_its_own_monitoring_and_cannot_take_back_an_exceedance()
    {
        var scene = await SupervisionScene.SewagePlant(host);
        using var firm = await scene.Enterprise();
        var batch = await Lists.AsPage(
            firm,
            "results",
            "排放口编号,采样时间,监测项目,监测结果,监测类型\nDW001,2026-11-01,COD,62,\nDW001,2026-11-02,COD,31,\nDW001,2026-11-03,COD,31,执法监测"
        );
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("只能导入自行监测");
        await firm.TakeIn(batch);
        (await firm.Read("/api/manual-results")).Each("items", "purpose").ShouldBe(["own", "own"]);
        await firm.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "导错了" }).Done();
        (await firm.Read("/api/manual-results")).Each("items", "outcome").ShouldBe(["exceeded"]);
    }

    [Fact]
    public async Task The_result_of_a_kept_bottle_is_a_measurement_and_follows_its_correction()
    {
        var scene = await SupervisionScene.SewagePlant(host);
        var id = await ReceiveKeptBottle(scene);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        using var lead = await host.As(Role.EnforcementLead, "611002");
        (await EnterResult("mg/m3").Code()).ShouldBe("result-unfit");
        await EnterResult("mg/L").Done();
        (await ReadSentence()).ShouldStartWith("化学需氧量86.5 mg/L，超过GB 18918-2002");
        await officer.CorrectApproved(lead, id, "检测结果", "检测结果", "36.5");
        (await ReadSentence()).ShouldStartWith("化学需氧量36.5 mg/L，未超过");

        Task<HttpResponseMessage> EnterResult(string resultUnit) =>
            officer.PostAsJsonAsync(
                $"/api/samplers/samples/{id}/result",
                new
                {
                    version = 1,
                    resultValue = 86.5m,
                    resultUnit,
                    reportNo = "监测1号",
                }
            );

        async Task<string> ReadSentence()
        {
            await host.DeliverEvents();
            return (await officer.Read($"/api/measurements?originId={id}")).EnumerateArray().Single().Text("sentence");
        }
    }

    [Fact]
    public async Task The_migration_judges_an_old_result_by_the_registered_limit_and_tells_nobody()
    {
        var scene = await SupervisionScene.SewagePlant(host);
        var id = NewId.Make();
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<MonitoringDb>();
            db.Add(
                new ManualResult
                {
                    Id = id,
                    OriginId = id,
                    EnterpriseId = scene.EnterpriseId,
                    EnterpriseName = "某厂",
                    Division = "611002",
                    OutletId = scene.OutletId,
                    OutletName = "DW001 总排口",
                    Medium = MeasuredMedium.Water,
                    Factor = "w01018",
                    FactorName = "化学需氧量",
                    Purpose = ManualPurpose.Supervisory,
                    SampledAt = Sampled,
                    Value = 88,
                    Unit = "mg/L",
                    LimitText = "100",
                    Exceeded = false,
                    MadeBy = "某人",
                }
            );
            await db.Commit(new AuditRecord("test.result", "manual-result", id, "旧的结果"), default);
            await services.GetRequiredService<DataMigrations>().Run(DataMigration.ResultVerdicts, default);
            return true;
        });
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var row = (await officer.Read($"/api/manual-results?outletId={scene.OutletId}")).GetProperty("items")[0];
        (row.Text("outcome"), row.Text("limitText"), row.GetProperty("reportedExceeded").GetBoolean()).ShouldBe(("exceeded", "100", false));
        (await LoadEvents()).ShouldNotContain(each => each.Origin.Id == id);
    }

    // The origin is an inspection record that does not exist, so that no other module acts on the events.
    private static MeasurementsReported BuildReport(string? enterpriseId, string point, params ResultRow[] rows)
    {
        var id = NewId.Make();
        return new(
            new(MeasurementOriginKind.Inspection, id),
            Revision: 1,
            "611002",
            enterpriseId,
            "某电镀厂",
            [new("W1", Medium: null, OutletId: null, point, Sampled, rows)],
            "王五"
        )
        {
            InspectionId = id,
        };
    }

    private static async Task<List<JsonElement>> Read(HttpClient reader, MeasurementsReported report) =>
        [.. (await reader.Read($"/api/measurements?originId={report.Origin.Id}")).EnumerateArray()];

    private Task<string> RegisterPlatingWorks()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        return host.InScope(async services =>
        {
            var (db, id) = (services.GetRequiredService<RegistryDb>(), NewId.Make());
            db.Add(
                new Enterprise
                {
                    Id = id,
                    Name = $"演示{id[..6]}电镀厂",
                    Division = "611002",
                    Industry = "3360",
                    CreatedAt = db.Now,
                }
            );
            await db.Commit(new AuditRecord("test.source", "source", id, "登记企业"), default);
            return id;
        });
    }

    private Task<string> ReceiveKeptBottle(SupervisionScene scene) =>
        host.InScope(async services =>
        {
            var sampler = new Sampler
            {
                Id = NewId.Make(),
                EnterpriseId = scene.EnterpriseId,
                EnterpriseName = "演示",
                Division = "611002",
                OutletId = scene.OutletId,
                OutletName = "总排口",
                Mn = scene.Mn,
                Name = "采样器",
            };
            services.GetRequiredService<MonitoringDb>().Add(sampler);
            var sample = new Sample
            {
                Id = NewId.Make(),
                SamplerId = sampler.Id,
                TaskId = "t",
                EnterpriseId = scene.EnterpriseId,
                EnterpriseName = "演示",
                OutletName = "总排口",
                Division = "611002",
                Number = scene.Mn[..8],
                State = SampleState.Received,
                SampledAt = Sampled,
                Factor = "w01018",
            };
            var workflow = services.GetRequiredService<Workflow<Sample>>();
            await workflow.Commit(sample, workflow.BeginCreate(sample, "test", "测试", default));
            return sample.Id;
        });

    private async Task Publish(MeasurementsReported report)
    {
        await host.InScope(async services =>
        {
            await services
                .GetRequiredService<PlatformDb>()
                .Commit(new AuditRecord("test.report", "report", report.Origin.Id, "登记结果").Publish(report), default);
            return true;
        });
        await host.DeliverEvents();
    }

    private async Task<List<string>> ListChanges(MeasurementsReported report) =>
        [
            .. from message in await LoadEvents()
            where message.Origin == report.Origin
            from change in message.Changes
            select $"{change.Kind} {change.Before}>{change.After}",
        ];

    private async Task<List<MeasurementsChanged>> LoadEvents()
    {
        var contents = await host.InScope(services =>
            services
                .GetRequiredService<PlatformDb>()
                .Outbox.Where(row => row.Type == StoredNameAttribute.Of(typeof(MeasurementsChanged)))
                .OrderBy(row => row.Position)
                .Select(row => row.Content)
                .ToListAsync()
        );
        return contents.ConvertAll(content => JsonSerializer.Deserialize<MeasurementsChanged>(content, StoredJson.Options)!);
    }
}

[Trait("run", "full")]
public sealed class MeasurementsOnSqlite(SqliteHost host) : MeasurementTests(host), IClassFixture<SqliteHost>;

// The verdicts are saved by statements that change rows directly, so the engine matters.
[Trait("run", "full")]
public sealed class MeasurementsOnPostgres(PostgresHost host) : MeasurementTests(host), IClassFixture<PostgresHost>;
