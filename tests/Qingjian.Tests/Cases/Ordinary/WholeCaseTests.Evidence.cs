using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Files;
using Qingjian.Registry;
using Qingjian.Registry.Cameras;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

// What the case may rest on.
public sealed partial class WholeCaseTests
{
    [Fact]
    public async Task A_case_takes_over_one_clip_a_day_of_the_outlet_and_period_of_its_clue()
    {
        var story = await CaseStory.Begin(host);
        var kept = await host.InScope(async all =>
        {
            await all.GetRequiredService<MattersDb>()
                .Clues.Where(c => c.Id == story.Clue)
                .ExecuteUpdateAsync(set => set.SetProperty(c => c.OutletId, "filmed"));
            var (db, files) = (all.GetRequiredService<RegistryDb>(), new List<StoredFile>());
            foreach (var (outlet, day, hour) in new[] { ("filmed", 8, 3), ("filmed", 8, 4), ("filmed", 9, 5), ("other", 8, 2) })
            {
                using var film = new MemoryStream([.. Fixtures.MediaStandIn.Film, (byte)hour]);
                (await all.GetRequiredService<FileStore>().SaveEvidence(film, "球机.mp4", CaseStory.County, null, default))
                    .Try(out var file, out _)
                    .ShouldBeTrue();
                var at = CaseStory.Beijing(2026, 9, day, hour);
                files.Add(file!);
                db.Add(
                    new CameraClip
                    {
                        Id = NewId.Make(),
                        Division = CaseStory.County,
                        EnterpriseId = story.EnterpriseId,
                        CameraId = outlet,
                        Camera = "球机",
                        OutletId = outlet,
                        EventKey = $"{hour}",
                        Reason = "超标",
                        At = at,
                        FromAt = at,
                        ToAt = at.AddMinutes(2),
                        AskedBy = "系统",
                        FileId = file!.Id,
                        Sha256 = file.Sha256,
                    }
                );
            }
            await db.Commit(new AuditRecord("test.seed", "test", "clips", "测试数据"), default);
            return files[0];
        });
        await story.ProposeFiling();
        var clip = (await story.Read(story.Officer))["evidence"]!
            .AsArray()
            .Select(each => each!["evidence"]!)
            .Single(each => $"{each["name"]}" == "监控录像“球机”");
        ($"{clip["sha256"]}", $"{clip["proves"]}").ShouldBe((kept.Sha256, "2026年9月8日3时00分00秒至3时02分00秒该点位的现场情况"));
        (await story.Officer.GetByteArrayAsync($"/api/files/{clip["fileId"]}")).LongLength.ShouldBe(kept.Size);
    }

    [Fact]
    public async Task Complete_case_with_a_second_visit_whose_record_comes_back_by_itself()
    {
        var story = await Investigating();
        await story.RefusedUnder("第九条", story.Officer, "request-visit", new { purpose = "reinspection", matter = "看是否改正" }, "order-not-served");
        await story.Act(story.Officer, "request-visit", new { purpose = "supplement", matter = "调取加药记录" });
        await story.Refused(story.Officer, "request-visit", new { purpose = "supplement", matter = "再去一次" }, "visit-out");
        var before = await story.Read(story.Officer);
        before["next"]!.AsArray().Single(next => next!["act"]!.GetValue<string>() == "submitReport")!["blocked"]!.GetValue<string>().ShouldContain("尚未反馈");
        var task = before["visits"]![0]!["taskId"]!.GetValue<string>();
        using var lead = await host.As(Role.EnforcementLead, "611000", name: "支队长");
        await MattersScene.Post(
            lead,
            $"/api/tasks/{task}/dispatch",
            new
            {
                version = await MattersScene.TaskVersion(lead, task),
                lead = story.OfficerId,
                second = story.SecondId,
            }
        );
        await MattersScene.Post(story.Officer, $"/api/tasks/{task}/accept", new { version = await MattersScene.TaskVersion(lead, task) });
        var scene = new MattersScene
        {
            Host = host,
            Bureau = "",
            EnterpriseId = story.EnterpriseId,
            OutletId = "",
            Wang = story.OfficerId,
            Li = story.SecondId,
            Expired = "",
            Uncertified = "",
        };
        await host.InScope(async all =>
        {
            // The scene answers the questions of a cement works.
            var db = all.GetRequiredService<RegistryDb>();
            (await db.Enterprises.SingleAsync(each => each.Id == story.EnterpriseId)).Industry = "3011";
            await db.Commit(new AuditRecord("test.seed", "test", story.EnterpriseId, "测试数据"), default);
            return 0;
        });
        var record = await scene.Arrived(story.Officer, task);
        await scene.Filled(story.Officer, record);
        var sealing = await scene.Seal(story.Officer, record);
        sealing.IsSuccessStatusCode.ShouldBeTrue(await sealing.Content.ReadAsStringAsync());

        var after = await story.Read(story.Officer);
        after["evidence"]!
            .AsArray()
            .Skip(before["evidence"]!.AsArray().Count)
            .Select(each => each!["evidence"]!["origin"]!.GetValue<string>())
            .ShouldBe(["inspection", "photo"]);
        after["visits"]![0]!["inspectionId"]!.GetValue<string>().ShouldBe(record);
        after["case"]!["evidenceVersion"]!.GetValue<int>().ShouldBe(before["case"]!["evidenceVersion"]!.GetValue<int>() + 1);
        (await lead.GetFromJsonAsync<JsonNode>($"/api/clues?enterpriseId={story.EnterpriseId}"))!["total"]!
            .GetValue<int>()
            .ShouldBe(1, "what it finds belongs to the case");
        await story.Refresh();
        await story.AssessAndReport(150000);
        await story.RefusedUnder("第四十条", story.Officer, "request-visit", new { purpose = "supplement", matter = "再查" }, "visit-after-report");
        await story.ReviewAndNotify();
        story.Day(10, 22);
        await story.DecideAndServe();
        (await story.Words("DOC25")).ShouldContain("窑尾脱硫设施");
        await story.PublishPayAndClose(150000);
        (await lead.GetFromJsonAsync<JsonNode>($"/api/tasks/{task}"))!["state"]!.GetValue<string>().ShouldBe("closed");
    }

    [Fact]
    public async Task Complete_case_of_a_branch_in_its_own_name_whose_monitor_fails_its_review()
    {
        var story = await CaseStory.Begin(host);
        story.Day(9, 16);
        var filing = new
        {
            causeCode = "V003",
            reason = "属实",
            ownName = true,
            conditions = new
            {
                primaFacie = true,
                punishable = true,
                ownJurisdiction = true,
                withinLimitation = true,
            },
        };
        (await (await story.Officer.PostAsJsonAsync($"/api/clues/{story.Clue}/case", filing)).Content.ReadAsStringAsync()).ShouldContain("no-own-name");
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            db.Add(
                new Organisation
                {
                    Id = NewId.Make(),
                    Division = CaseStory.County,
                    Kind = OrganisationKind.Branch,
                    Name = "演示市生态环境局商州分局",
                    ShortName = "商州分局",
                    DocumentPrefix = "演环(商州)",
                    Address = "商州区北新街2号",
                    Phone = "0914-0000002",
                }
            );
            NumberBook.BeginAtOne(db, CaseStory.County);
            await db.Commit(new AuditRecord("test.seed", "test", "branch", "测试数据"), default);
            var powers = all.GetRequiredService<IssuingPowers>();
            (powers.BranchMayPunish(new(2026, 8, 14)), powers.BranchMayPunish(new(2026, 8, 15))).ShouldBe((false, true));
            return 0;
        });
        await story.ProposeFiling(ownName: true);
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意" });
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
        var data = (await story.Read(story.Officer))["evidence"]!
            .AsArray()
            .Select(each => each!["evidence"]!)
            .Single(each => each["origin"]!.GetValue<string>() == "verdict")["id"];
        await story.RefusedUnder(
            "第三十条",
            story.Officer,
            "exclude-evidence",
            new
            {
                evidenceId = data,
                ground = "siteDataPrevail",
                reason = "不一致",
            },
            "no-site-data"
        );
        await story.Act(
            story.Officer,
            "review-monitor",
            new
            {
                document = "无",
                conforms = false,
                published = true,
                faithful = true,
            }
        );
        await story.Act(
            story.Officer,
            "evidence",
            new
            {
                kind = "documentary",
                name = "私自录得的材料",
                fileId = await MattersScene.Upload(story.Officer, "材料.png", 1),
                takenOn = "2026-09-16",
                provider = "某人",
                proves = "排放",
                monitoringReport = false,
            }
        );
        var added = (await story.Read(story.Officer))["evidence"]!.AsArray()[^1]!["evidence"]!["id"];
        await story.Act(
            story.Officer,
            "exclude-evidence",
            new
            {
                evidenceId = added,
                ground = "unlawful",
                reason = "来源不明",
            }
        );
        var monitored = new
        {
            kind = "documentary",
            name = "监测报告",
            fileId = await MattersScene.Upload(story.Officer, "报告.png", 2),
            takenOn = "2026-09-16",
            provider = "市监测站",
            proves = "排放超过限值",
            monitoringReport = true,
        };
        await story.Act(story.Officer, "evidence", monitored);
        var told = new
        {
            evidenceId = (await story.Read(story.Officer))["evidence"]!.AsArray()[^1]!["evidence"]!["id"],
            body = "演示市环境监测站",
            reportNumber = "演环监字〔2026〕18号",
            result = "化学需氧量88mg/L",
            exceeded = "超过限值50mg/L",
        };
        await story.Serve(story.Officer, $"{(await story.Act(story.Officer, "tell-result", told))["paperId"]}", story.Today());
        await story.AssessAndReport(150000);
        await story.ReviewAndNotify();
        story.Day(10, 22);
        await story.DecideAndServe();
        var decision = await story.Words("DOC25");
        decision.ShouldContain("演环(商州)罚〔2026〕1号");
        decision.ShouldContain("现场检查（勘察）笔录");
        decision.ShouldNotContain("自动监测数据及判定记录");
        decision.ShouldNotContain("私自录得");
        await story.PublishPayAndClose(150000);
    }

    [Fact]
    public async Task Monitoring_data_are_reviewed_before_the_report_by_art_41()
    {
        var story = await Investigating();
        await story.Act(story.Officer, "basis", new { key = "V003/code", reason = "行为时的法律" });
        await story.RefusedUnder("第四十一条", story.Officer, "submit-report", Report([]), "monitor-unreviewed");
        await story.ReviewMonitor();
        await story.Act(story.Officer, "submit-report", Report([]));
        (await story.Words("DOC16")).ShouldContain("审核了监控设备和记录（审核文件：验收意见）：符合要求");
        (await Lacking(story)).ShouldNotContain(sentence => sentence.Contains("第四十一条"));
    }

    [Fact]
    public async Task The_result_of_a_report_is_not_told_before_the_report_is_there_nor_in_the_future()
    {
        var story = await Investigating();
        var fileId = await MattersScene.Upload(story.Officer, "监测报告.png", 14);
        await story.Refused(story.Officer, "evidence", ToldOn("2026-09-11"), "told-day");
        await story.Refused(story.Officer, "evidence", ToldOn("2026-12-01"), "told-day");
        await story.Act(story.Officer, "evidence", ToldOn("2026-09-12"));

        object ToldOn(string resultToldOn) =>
            new
            {
                kind = "appraisal",
                name = "报告",
                fileId,
                takenOn = "2026-09-12",
                provider = "监测站",
                proves = "超标",
                monitoringReport = true,
                resultToldOn,
            };
    }
}
