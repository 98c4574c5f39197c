using System.Text.Json;
using System.Text.Json.Nodes;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;

namespace Qingjian.Tests.Cases.Discretion;

// Several violations in one decision (办法30 art 55)
public sealed partial class WeighingTests
{
    [Fact]
    public async Task Complete_case_with_three_violations_of_which_two_are_fined_and_one_is_pardoned()
    {
        var story = await Investigating(host);
        var officer = story.Officer;
        await story.RefusedBy(officer, "add-violation", Further("V003", "又一次超标", "2026-09-01"), "act-twice", "行政处罚法第二十九条");
        await story.RefusedBy(officer, "add-violation", Further("V025", "早年未批先建", "2023-08-01", "2023-08-02"), "limitation", "追责期限");
        await story.Act(officer, "add-violation", Further("V029", "查无实据的一项"));
        await story.Act(officer, "add-violation", Further("V014", "未按规定开展自行监测"));
        await story.Act(officer, "add-violation", Further("V022", "未如实记录管理台账"));
        await story.Act(officer, "claim-ground", Of(4, await story.Claim("first-offence", "may", "first", "slight-harm", "corrected")));
        var piece = (await story.Read(officer))["evidence"]![0]!["evidence"]!["id"].Word();
        await story.Act(officer, "link-evidence", new { links = new[] { "conduct/2", "when/3" }.Select(elementId => new { elementId, evidenceId = piece }) });

        // What was shown for the later ones moves up with them.
        await story.Refused(officer, "drop-violation", new { violation = 1, reason = "不成立" }, "first-violation");
        await story.Act(officer, "drop-violation", new { violation = 2, reason = "证据不足" });
        await story.Refused(
            officer,
            "basis",
            new
            {
                key = "V022/code",
                reason = "法典",
                violation = 4,
            },
            "no-violation"
        );
        var file = await story.Read(officer);
        file["violations"]!.AsArray().Select(one => one!["causeCode"].Word()).ShouldBe(["V003", "V014", "V022"]);
        file["elements"]!
            .AsArray()
            .Where(one => one!["element"]!["id"].Word().Contains('/') && one["evidenceIds"]!.AsArray().Count > 0)
            .Select(one => one!["element"]!["name"].Word())
            .ShouldBe(["第二项：时间和地点"]);
        file["goal"]!["lacks"]!.AsArray().Where(one => one!["act"]?.Word() == "assessFine").Select(one => one!["violation"].Amount()).ShouldBe([1, 2]);
        (await story.Ask("weighing"))["known"].With("fact", "repeats")["said"].Word().ShouldContain("本案第二项、第三项违法行为发生在本项之前");
        (await story.Ask("weighing?violation=3"))["grounds"]!.AsArray().Count.ShouldBe(1);
        (await story.Ask("weighing?violation=2"))["known"]!.AsArray().ShouldNotContain(one => one!["fact"].Word() == "multiple");

        await story.Basis();
        await story.Act(officer, "assess", await story.ByTable(null, 150000));
        await story.RefusedBy(officer, "submit-report", ReportOf(), "no-basis", "第二项违法行为");
        foreach (var (violation, key) in new[] { (2, "V014/code"), (3, "V022/code") })
            await story.Act(
                officer,
                "basis",
                new
                {
                    key,
                    violation,
                    reason = "行为时的法律",
                    violated = "生态环境法典第100条",
                }
            );
        await story.RefusedBy(officer, "submit-report", ReportOf(), "no-assessment", "第二项违法行为");
        await story.Refused(officer, "assess", Of(2, await story.ByTable(null, 200001)), "fine-over");
        await story.Act(officer, "assess", Of(2, await story.ByTable(null, 60000)));
        await story.Act(officer, "submit-report", ReportOf());

        // Neither fine alone opens the hearing; their sum does.
        await story.ReviewAndNotify();
        (await story.TextOf("DOC18H")).ShouldContain("合计罚款210000元");
        await story.Discuss();
        story.Day(10, 23);
        await story.Refused(story.Leader, "decide", new { fine = 200000, reason = "只改总数" }, "fine-parts");
        await story.Refused(story.Leader, "decide", Fines(100000, 70000, null), "heavier-than-notice");
        await story.Refused(story.Leader, "decide", Fines(100000, 60000, 20000), "heavier-than-notice");
        await story.RefusedBy(story.Leader, "decide", Fines(null, 19999, null), "fine-under", "第二项违法行为");
        await story.DecideAndClose(190000, Fines(null, 40000, null));

        (await story.Read(story.Party))["decision"]!["parts"]!
            .AsArray()
            .Select(part => part.Word().Split('：')[1])
            .ShouldBe(["罚款150000元", "罚款40000元", "不予行政处罚"]);
        var decision = await story.TextOf("DOC25");
        decision.ShouldContain("（二）未按规定开展自行监测。该行为的时间：2026年9月1日至2026年9月9日");
        decision.ShouldMatch("第一项行为违反了.*应处罚款150000元.*第二项行为违反了.*应处罚款40000元.*第三项行为违反了.*对该项行为不予行政处罚");
        decision.ShouldMatch("第五十五条第二款的规定一并处理.*合计罚款190000元（大写：人民币壹拾玖万元整）");
        decision.ShouldNotContain("查无实据");
        (await story.Leader.Get("/api/case-grounds/counts?from=2026-10-23")).With("id", "first-offence")["decisions"]!["value"].Amount().ShouldBe(1);
        decision.ShouldContain("第二项行为的罚款由告知的60000元减为40000元");
        var published = (await story.Legal.Get("/api/publications?size=100"))["items"].With("caseId", story.Case)["id"].Word();
        var shown = (await story.Legal.Get($"/api/public/decisions/{published}")).ToJsonString(Readable);
        shown.ShouldContain("未按规定开展自行监测");
        shown.ShouldNotContain("管理台账");
        (await story.Ask("like?violation=2"))["cases"]!.AsArray().ShouldNotContain(one => one!["path"].Word() == $"/cases/{story.Case}");
    }

    [Fact]
    public async Task A_daily_fine_counts_from_the_fine_of_the_violation_that_goes_on()
    {
        var story = await Investigating(host);
        var officer = story.Officer;
        await story.Act(officer, "add-violation", Further("V002", "锅炉烟气二氧化硫超标"));
        foreach (var (violation, key, fine) in new[] { (1, "V003/code", 150000), (2, "V002/code", 100000) })
        {
            await story.Act(
                officer,
                "basis",
                new
                {
                    key,
                    violation,
                    reason = "行为时的法律",
                }
            );
            await story.Act(officer, "assess", Of(violation, await story.ByTable(null, fine)));
        }
        await story.Refused(officer, "submit-report", ReportOf(), "act-maybe-twice");
        var report = System.Text.Json.JsonSerializer.SerializeToNode(ReportOf())!;
        report["anotherAct"] = "一项是废水，一项是锅炉烟气";
        await story.Act(officer, "submit-report", report);
        await story.ReviewAndNotify();
        var order = await story.Act(officer, "order-rectification", new { content = "立即停止超标排放", due = "2026-10-13" });
        await story.Serve(officer, order["paperId"].Word(), new(2026, 10, 13));
        await story.Discuss();
        story.Day(10, 23);
        await story.Act(story.Leader, "decide", new { });
        await story.Act(
            officer,
            "reinspection",
            new
            {
                on = "2026-10-23",
                finding = "continuing",
                note = "烟气仍然超标",
            }
        );

        await story.Refused(officer, "propose-daily-fine", new { reason = "拒不改正" }, "no-violation");
        await story.Act(officer, "propose-daily-fine", new { reason = "拒不改正", violation = 2 });
        var daily = (await story.Ask("rounds"))["cases"]![0]!;
        daily["total"].Amount().ShouldBe(10 * 100000);
        (await officer.Get($"/api/cases/{daily["id"].Word()}"))["case"]!["causeCode"].Word().ShouldBe("V002");
    }

    [Fact]
    public async Task A_stop_and_a_detention_name_only_the_violation_that_carries_them_and_a_change_keeps_the_minima()
    {
        var story = await Investigating(host);
        var officer = story.Officer;
        await story.Facts("V014", "2026-09-01", "2026-09-08", "未如实保存监测记录");
        await story.Act(officer, "add-violation", Further("V005", "通过暗管排放渗滤液"));
        await Transfers.TransferStory.NoCrime(story);
        foreach (var (violation, key, fine) in new[] { (1, "V014/code", 30000), (2, "V005/code", 300000) })
        {
            await story.Act(
                officer,
                "basis",
                new
                {
                    key,
                    violation,
                    reason = "行为时的法律",
                    violated = "生态环境法典第100条",
                }
            );
            await story.Act(officer, "assess", Of(violation, await story.ByTable(null, fine)));
        }
        var report = JsonSerializer.SerializeToNode(ReportOf())!;
        report["other"] = new JsonArray("限制开展生产经营活动");
        await story.Act(officer, "submit-report", report);
        await story.ReviewAndNotify();
        (await story.TextOf("DOC18H")).ShouldMatch("第二项行为违反了.*第一千一百零八条.*的规定，应处罚款300000元（[^）]*），并处限制开展生产经营活动。");
        await story.Discuss();
        story.Day(10, 23);
        var decision = await story.Act(story.Leader, "decide", new { });
        await story.Serve(officer, decision["paperId"].Word(), new(2026, 10, 23));

        var ground = (await story.Ask("detention-grounds"))[0]!["code"].Word();
        await story.Act(
            officer,
            "propose-detention",
            new
            {
                ground,
                persons = "赵雨",
                noCrime = true,
            }
        );
        var transfer = (await officer.Get("/api/detention-transfers?size=100"))["items"].With("caseId", story.Case);
        transfer["facts"].Word().ShouldBe("通过暗管排放渗滤液");

        await story.RefusedBy(story.Leader, "change-decision", Change(null), "fine-under", "120,000");
        await story.Act(story.Leader, "change-decision", Change("主动消除危害后果"));
        (await story.TextOf("AMEND")).ShouldContain("第三十二条的规定减轻处罚：主动消除危害后果");

        static object Change(string? mitigation) =>
            new
            {
                ground = "improper",
                reason = "过罚不当",
                fine = 119999,
                mitigation,
            };
    }

    private static readonly JsonSerializerOptions Readable = new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private static object Further(string causeCode, string facts, string actFrom = "2026-09-01", string actTo = "2026-09-09") =>
        new
        {
            causeCode,
            facts,
            place = "厂区",
            actFrom,
            actTo,
            foundOn = "2026-09-09",
            harm = "none",
        };

    private static object Fines(params decimal?[] fines) => new { fines, reason = "第二项已经改正" };

    private static JsonNode Of(int violation, object request)
    {
        var body = JsonSerializer.SerializeToNode(request)!;
        body["violation"] = violation;
        return body;
    }
}
