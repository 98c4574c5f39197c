using System.Net;
using System.Text.Json;
using DocumentFormat.OpenXml.Packaging;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient;
using Qingjian.Ambient.Appraisal.Audits;
using Qingjian.Ambient.Appraisal.Plans;
using Qingjian.Ambient.Appraisal.Rounds;
using Qingjian.Ambient.Appraisal.Scores;
using Qingjian.Ambient.Laboratories.Records;
using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Tests.Staff.Equipment;
using Shouldly;
using Xunit;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Qingjian.Tests.Ambient.Laboratories;

/// <summary>Stations, their records, and the appraisal of their counties. Each story has a city of its own, on 18 November 2026 at ten.</summary>
[Drives(
    typeof(KeepLaboratory),
    typeof(KeepAccreditation),
    typeof(ReceiveLabSample),
    typeof(AnalyseSample),
    typeof(StrikeAnalysis),
    typeof(ExplainOmission),
    typeof(ReviewLabSample),
    typeof(SignLabReport),
    typeof(CorrectLabReport),
    typeof(BeginMonitoringPlan),
    typeof(PlanSite),
    typeof(DropPlannedSite),
    typeof(SubmitMonitoringPlan),
    typeof(SendBlindSamples),
    typeof(AnswerBlindSample),
    typeof(CloseBlindRound),
    typeof(BeginStationAudit),
    typeof(NoteStationFinding),
    typeof(TellStationFindings),
    typeof(MendStation),
    typeof(SubmitAppraisal),
    typeof(ConcludeAppraisal)
)]
public abstract partial class LaboratoryTests(HostFixture host)
{
    private static readonly object Why = new { reason = "核对后更正" };

    [Fact]
    public async Task A_sample_passes_three_hands_within_the_accreditation_and_becomes_a_value_of_its_site()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var analyst = await host.As(Role.MonitoringEngineer, "610700", name: "何分析", personId: "analyst");
        using var analystAsHead = await host.As(Role.BureauLeader, "610700", personId: "analyst");
        using var reviewer = await host.As(Role.SupervisionOfficer, "610700", name: "施审核");
        using var head = await host.As(Role.BureauLeader, "610700", name: "沈签发");
        using var neighbour = await host.As(Role.MonitoringEngineer, "610703");
        var laboratoryId = await host.Station(analyst, "汉台站", "610702");
        var station = $"/api/laboratories/{laboratoryId}";
        (await analyst.Read(station)).Lines("checks", "has", "needs").ShouldBe(["- 1000", "2 3", "0 4", "1 5"]);
        await analyst
            .Take(
                station,
                "amend",
                new
                {
                    name = "汉台站",
                    area = 860,
                    certificate = "２６２７０１",
                }
            )
            .Done();
        const string annex = """
            监测站,类别（产品/项目/参数）,产品/项目/参数,依据的标准（方法）名称及编号（含年号）,方法检出限,单位,有效期,保存期（小时）
            汉台站,水（含大气降水）和废水,砷,原子荧光法 HJ 694-2014,0.3 μg/L,,2029年12月31日,
            汉台站,地表水,总磷,钼酸铵分光光度法 GB 11893-89,0.01,毫克/升,2026/11/16,
            汉台站,水和废水,氨氮（以N计）,纳氏试剂分光光度法HJ535-2009,0.025,mg/L,2030-12-31,
            别处站,水和废水,铅,石墨炉法,1,μg/L,2029-12-31,
            汉台站,水和废水,pH,电极法 HJ 1147-2020,/,无量纲,2029-12-31,2
            汉台站,水和废水,总汞,原子荧光法 HJ 694-2014,0.04,μg/L,2029-12-31,
            汉台站,土壤和水系沉积物,铅,石墨炉法,0.1,mg/kg,2029-12-31,
            """;
        var batch = await Lists.AsPage(analyst, "accredited-items", annex, changes: true);
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldStartWith("行5 监测站");
        await analyst.TakeIn(batch);
        const string renewal = """
            填报单位：汉中市
            监测站,类别,产品/项目/参数,,方法,单位,有效期
            监测站,类别,序号,名称,方法,单位,有效期
            汉台站,水和废水,1.1,pH,电极法 HJ 1147-2020,无量纲,2029-12-31
            汉台站,水和废水,1.2,总汞,原子荧光法 HJ 694-2014,,2029-12-31
            """;
        (await analyst.Accredit(laboratoryId, "1.1", "无", "2027-01-01").Code()).ShouldBe("accredited-name");
        await analyst.TakeIn(await Lists.AsPage(analyst, "accredited-items", renewal, changes: true));
        await analyst.Accredit(laboratoryId, "误录", "无", "2027-01-01").Done();
        var wrong = (await analyst.Read(station)).GetProperty("items").EnumerateArray().Single(item => item.Text("name") == "误录").Id();
        await analyst.PostAsync($"{station}/items/{wrong}/remove", null).Done();
        var (photometer, lapsed) = (await Instrument("L01", "2026-11-17"), await Instrument("L03", "2026-11-16"));
        var page = await head.Read(station);
        page.Lines("items", "matrix", "name", "unit", "detectionLimit", "holdingHours", "usualHours", "validUntil")
            .ShouldBe([
                "water pH 无量纲 - 2 12 2029-12-31",
                "water 总汞 μg/L 0.04 - 336 2029-12-31",
                "water 总磷 mg/L 0.01 - 24 2026-11-16",
                "water 氨氮 mg/L 0.025 - 24 2030-12-31",
                "water 砷 μg/L 0.3 - 336 2029-12-31",
                "soil 铅 mg/kg 0.1 - - 2029-12-31",
            ]);
        page.Lines("checks", "has", "needs").ShouldBe(["860 1000", "2 3", "0 4", "2 5"]);
        page.GetProperty("checks")[2].GetProperty("lacks")[0].GetString().ShouldBe("紫外可见分光光度计（检定已于2026年11月17日到期）");

        var siteId = await analyst.Section("L1", "610702", "city");
        using var countyHead = await host.As(Role.BureauLeader, "610702", name: "沈签发");
        var receipt = new
        {
            laboratoryId,
            siteId,
            takenAt = "2026-11-16T09:00:00+08:00",
            takenBy = "王采样",
            receivedAt = "2026-11-16T15:00:00+08:00",
            wanted = "氨氮 （以 N 计）和砷等",
        };
        var sample = await analyst.Open("/api/lab-samples", receipt);
        string[] fileIds = [await analyst.Stored("原始记录.txt", "吸光度 0.213"u8.ToArray())];
        (await analyst.Take(sample, "submit").Code()).ShouldBe("lab-no-analysis");
        (await Analyse("铅", 1).Code()).ShouldBe("lab-item");
        (await Analyse("氨氮", 1, method: "水杨酸法").Code()).ShouldBe("lab-method");
        await analyst.TakeIn(await Lists.AsPage(analyst, "accredited-items", "监测站,类别,项目,方法,单位,有效期\n汉台站,水和废水,总铜,原子吸收法,,2029-12-31"));
        (await Analyse("总铜", 1).Code()).ShouldBe("lab-unit");
        (await Analyse("总磷", 1).Code()).ShouldBe("lab-accreditation");
        (await Analyse("氨氮", 1, with: lapsed).Code()).ShouldBe("lab-calibration");
        (await Analyse("氨氮", -1).Code()).ShouldBe("laboratory-value");
        (await Analyse("氨氮", 1, duplicate: decimal.MaxValue).Code()).ShouldBe("laboratory-value");

        // 0.16 of 1.00 is above the 15 in a hundred of this band; 0.15 is just within, and so are a recovery of 110 and the last hour of holding.
        await Analyse("氨氮", 0.42m, duplicate: 0.58m).Done();
        (await analyst.Take(sample, "submit").Code()).ShouldBe("lab-control-failed");
        (await Analyse("氨氮", 0.425m).Code()).ShouldBe("lab-again");
        await Analyse("氨氮", 0.425m, duplicate: 0.575m, spikeFound: 1.05m, why: "重做").Done();
        (await analyst.Take(sample, "submit").Code()).ShouldBe("lab-missing");
        await Analyse("砷", 0.2m).Done();
        (await head.Thing(sample)).Text("doubts").ShouldBeEmpty();
        await analyst.Take(sample, "submit").Done();
        await reviewer.Take(sample, "send-back", Why).Done();
        await analyst.Take(sample, "submit").Done();
        (await analyst.Take(sample, "review").Code()).ShouldBe("lab-same-person");
        ((await analyst.Box("todo")).Contains(sample.Last()), (await reviewer.Box("todo")).Contains(sample.Last())).ShouldBe((false, true));
        await reviewer.Take(sample, "review").Done();
        await head.Take(sample, "return", Why).Done();
        await Review();
        (await analystAsHead.Take(sample, "sign").Code()).ShouldBe("lab-same-person");
        (await host.ManualValues(siteId)).ShouldBeEmpty();
        await countyHead.Take(sample, "sign").Done();
        (await head.Thing(sample)).Text("results").ShouldBe("氨氮 0.500 mg/L；砷 0.3L μg/L");
        (await host.ManualValues(siteId)).ShouldBe(["w20141 0.00015", "w21003 0.5"]);

        await reviewer.Take(sample, "correct", new { reason = "稀释倍数算错" }).Done();
        (await analyst.Take(sample, "void", Why).Code()).ShouldBe("lab-reported");
        await Analyse("氨氮", 1m, why: "稀释倍数算错").Done();
        await analyst.Take(sample, "strike", new { item = "砷", reason = "取错了样" }).Done();
        await analyst.Take(sample, "omit", new { reason = "余样不足" }).Done();
        await Review();
        await countyHead.Take(sample, "sign").Done();
        (await host.ManualValues(siteId)).ShouldBe(["w21003 1"]);
        var corrected = await head.Thing(sample);
        corrected.Lines("analyses", "reported").ShouldBe(["0.500", "0.500", "0.3L", "1.00"]);
        corrected.Text("doubts").ShouldBe("缺项（砷）、更正过");
        var reports = corrected.GetProperty("reports");
        var paper = string.Concat((await head.Read($"/api/papers/{reports[1].Text("paperId")}")).Lines("lines", "text"));
        paper.ShouldContain($"本报告代替{reports[0].Text("number")}。更正原因：稀释倍数算错。");
        paper.ShouldContain("　mg/L　1.00", customMessage: "unit and result have a cell each, so neither is broken");
        paper.ShouldMatch(@"分析日期：\d{4}年\d+月\d+日（");
        paper.ShouldContain("待测项目中的砷没有列出结果：余样不足。");
        paper.ShouldContain("分析：何分析　　审核：施审核　　签发：沈签发");
        using var docx = WordprocessingDocument.Open(new MemoryStream(await head.GetByteArrayAsync($"/api/papers/{reports[1].Text("paperId")}/docx")), false);
        var results = docx.MainDocumentPart!.Document!.Descendants<W.Table>().Last();
        results
            .ElementsAfter()
            .Where(line => line.InnerText.Length > 0)
            .SkipLast(2)
            .Prepend(results.LastChild!)
            .ShouldAllBe(line => line.Descendants<W.KeepNext>().Any(), "the last result and the notes stand on the page of the seal");
        (await neighbour.GetAsync(sample)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await head.Read("/api/lab-samples?q=断面L1")).Lines("items", "results").ShouldBe(["氨氮 1.00 mg/L"]);
        (await head.Read("/api/datasets/lab-analyses/table?measures=count,passed-rate&from=2026-11-01&to=2026-11-30"))
            .Lines("total", "value")
            .ShouldBe(["4", "50"]);

        // At a site of the city a county corrects its own report, and replaces no other value. A minute past the holding time nothing counts.
        sample = await analyst.Open("/api/lab-samples", receipt with { wanted = "" });
        await Analyse("氨氮", 0.1m).Done();
        await Review();
        (await countyHead.Take(sample, "sign").Code()).ShouldBe("site-level");
        await head.Take(sample, "return", Why).Done();
        await Analyse("氨氮", 0.2m, why: "重做", at: "09:01").Done();
        await Review();
        await countyHead.Take(sample, "sign").Done();
        (await host.ManualValues(siteId)).ShouldBe(["w21003 1"]);

        // The site lies in another county than the station. A pH of 72 is none, rivers have no 总汞, and this station holds pH for two hours.
        siteId = await analyst.Section("L2", "610703");
        sample = await analyst.Open(
            "/api/lab-samples",
            receipt with
            {
                siteId = siteId,
                takenAt = "2026-11-17T06:00:00+08:00",
                receivedAt = "2026-11-17T08:00:00+08:00",
                wanted = "PH, 总汞",
            }
        );
        (await Analyse("pH值", 72).Code()).ShouldBe("lab-impossible");
        (await Analyse("氨氮", 12, duplicate: 12000).Code()).ShouldBe("lab-impossible");
        foreach (var (item, value) in new[] { ("pH值", 7.2m), ("总汞", 0.1m), ("氨氮", 12m) })
            await Analyse(item, value).Done();
        await Review();
        (await countyHead.Take(sample, "sign").Code()).ShouldBe("lab-site-foreign");
        await head.Take(sample, "sign").Done();
        (await host.ManualValues(siteId)).ShouldBe(["w21003 12"]);
        var foreign = await head.Thing(sample);
        (foreign.Text("results"), foreign.Text("doubts")).ShouldBe(("pH 7.2 无量纲；总汞 0.10 μg/L；氨氮 12.0 mg/L", "超过保存期"));
        (await head.Read(sample)).Lines("steps", "reason")[0].ShouldStartWith("pH只列入报告，未计入点位：超过了保存期，仅供参考。总汞只列入报告");

        var bottle = await host.Bottle("610702");
        var ofBottle = new
        {
            laboratoryId,
            bottleId = bottle.Id,
            matrix = "water",
            receivedAt = host.Clock.GetUtcNow(),
            condition = "封条完好",
        };
        var first = $"/api/lab-samples/{(await analyst.Open("/api/lab-samples/of-bottle", ofBottle)).Last()}";
        (await analyst.PostAsJsonAsync("/api/lab-samples/of-bottle", ofBottle).Code()).ShouldBe("lab-bottle");
        var now = host.Clock.GetUtcNow();
        (
            await analyst
                .Take(
                    first,
                    "analyse",
                    new
                    {
                        item = "pH",
                        instrumentId = photometer,
                        at = now,
                        value = 72,
                        fileIds,
                    }
                )
                .Code()
        ).ShouldBe("lab-impossible");
        await analyst.Take(first, "void", Why).Done();
        var second = (await analyst.Open("/api/lab-samples/of-bottle", ofBottle)).Last();
        (await analyst.Read($"/api/lab-samples/{second}")).ToString().ShouldNotContain("造纸厂");
        await host.InScope(async all =>
        {
            (await all.GetRequiredService<ILaboratoryRecords>().ListRecordIds([bottle.InspectionId], default)).ShouldBe(
                [first.Last(), second],
                ignoreOrder: true
            );
            var db = all.GetRequiredService<AmbientDb>();
            db.Add(
                new CaseSeal
                {
                    CaseId = "case",
                    ObjectId = bottle.InspectionId,
                    Readers = NameList.Of(["analyst"]),
                }
            );
            await db.Commit(new AuditRecord("test.seal", "case", "case", "测试"), default);
            return true;
        });
        ((await analyst.Read("/api/lab-samples")).Figure("total"), (await reviewer.Read("/api/lab-samples")).Figure("total")).ShouldBe((5, 3));

        // The signed report on a bottle goes to the officers' sample, so that nobody types its results again.
        photometer = await Instrument("L01", "2027-11-17");
        bottle = await host.Bottle("610702");
        sample = $"/api/lab-samples/{(await analyst.Open("/api/lab-samples/of-bottle", ofBottle with { bottleId = bottle.Id })).Last()}";
        await analyst
            .Take(
                sample,
                "analyse",
                new
                {
                    item = "氨氮",
                    instrumentId = photometer,
                    at = now,
                    value = 18.6m,
                    fileIds,
                }
            )
            .Done();
        await Review();
        await head.Take(sample, "sign").Done();
        var published = await host.InScope(all => all.GetRequiredService<PlatformDb>().Outbox.SingleAsync(row => row.Type == nameof(BottleAnalysed)));
        var analysed = JsonSerializer.Deserialize<BottleAnalysed>(published.Content, StoredJson.Options)!;
        (analysed.BottleId, analysed.Rows.Single().Factor, analysed.Rows[0].Value, analysed.Rows[0].Unit).ShouldBe((bottle.Id, "氨氮", "18.6", "mg/L"));

        async Task<string> Instrument(string kindCode, string until)
        {
            var device = await analyst.Device(
                new
                {
                    kindCode,
                    model = "演示",
                    organisationId = laboratoryId,
                }
            );
            await analyst.Calibrate(device, "1号", "2025-11-18", until).Done();
            return device.Last();
        }

        async Task Review()
        {
            await analyst.Take(sample, "submit").Done();
            await reviewer.Take(sample, "review").Done();
        }

        Task<HttpResponseMessage> Analyse(
            string item,
            decimal value,
            string? method = null,
            string? with = null,
            decimal? duplicate = null,
            decimal? spikeFound = null,
            string? why = null,
            string at = "09:00"
        ) =>
            analyst.Take(
                sample,
                "analyse",
                new
                {
                    item,
                    method,
                    instrumentId = with ?? photometer,
                    at = $"2026-11-17T{at}:00+08:00",
                    value,
                    fileIds,
                    duplicate,
                    blank = spikeFound * 0,
                    spikeAdded = spikeFound is null ? (decimal?)null : 0.5m,
                    spikeFound,
                    why,
                }
            );
    }
}

[Trait("run", "quick")]
public sealed class LaboratoryOnSqlite(SqliteHost host) : LaboratoryTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class LaboratoryOnPostgres(PostgresHost host) : LaboratoryTests(host), IClassFixture<PostgresHost>;
