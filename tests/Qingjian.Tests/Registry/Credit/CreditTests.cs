using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Credit;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Credit;

[Drives(
    typeof(RateEnterprises),
    typeof(TellRating),
    typeof(UntellRating),
    typeof(EnterRatingObjection),
    typeof(WithdrawRatingObjection),
    typeof(ObjectToRating),
    typeof(StrikeDeductions),
    typeof(PublishRating),
    typeof(SendMeasures),
    typeof(AskForRepair)
)]
public abstract class CreditTests(HostFixture host)
{
    [Fact]
    public async Task A_result_is_told_disputed_reviewed_by_another_published_sent_on_and_repaired()
    {
        // An exceedance that an officer found to be true on the tenth of September.
        var story = await CaseStory.Begin(host);
        host.Clock.SetBeijing(2026, 12, 1);
        using (var early = await host.Engineer())
            (await early.PostAsJsonAsync("/api/credit-ratings", new { year = 2026, enterpriseId = story.EnterpriseId }).Refused())
                .Problem.Text("title")
                .ShouldContain("2026年尚未结束");
        host.Clock.SetBeijing(2027, 1, 4);
        using var engineer = await host.Engineer();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var firm = await host.As(Role.Enterprise, "611002", story.EnterpriseId);
        (await engineer.PostAsJsonAsync("/api/credit-ratings", new { year = 2026, enterpriseId = story.EnterpriseId }).Done())
            .GetProperty("rated")
            .GetInt32()
            .ShouldBe(1);
        (await engineer.PostAsJsonAsync("/api/credit-ratings", new { year = 2026, enterpriseId = story.EnterpriseId }).Refused()).Status.ShouldBe(422);

        var rating = (await firm.GetAsync("/api/credit-ratings").Done()).GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        var path = $"/api/credit-ratings/{rating.Id()}";
        (rating.GetProperty("points").GetInt32(), rating.Text("level"), rating.Text("objectUntil")).ShouldBe((97, "green", "2027-01-19"));
        var deduction = rating.GetProperty("deductions").EnumerateArray().ShouldHaveSingleItem();
        deduction.GetProperty("most").GetInt32().ShouldBe(15);
        deduction.Text("what").ShouldContain((await engineer.GetAsync($"/api{deduction.Text("path")}").Done()).Text("number"));

        (await lead.PostAsJsonAsync($"{path}/publish", new { version = 1 }).Refused()).Problem.Text("title").ShouldContain("2027年1月19日以前可以提出异议");
        var turn = (await firm.Read(path)).GetProperty("progress").GetProperty("turns").EnumerateArray().ShouldHaveSingleItem();
        (turn.Text("step"), turn.GetProperty("optional").GetBoolean()).ShouldBe(("提出异议", true));
        (await firm.Read("/api/credit-ratings?cells=true")).GetProperty("cells")[0].GetProperty("next").GetProperty("optional").GetBoolean().ShouldBeTrue();
        (await firm.Read("/api/credit-ratings?waitsForMe=true")).GetProperty("total").GetInt32().ShouldBe(0);
        var (badge, todo) = (await firm.Read("/api/inbox/open"), (await firm.Read("/api/inbox")).GetProperty("items").EnumerateArray().ToList());
        todo.Where(item => item.GetProperty("optional").GetBoolean()).ShouldHaveSingleItem().Id().ShouldBe(rating.Id());
        badge.GetProperty("own").GetInt32().ShouldBe(todo.Count - 1);
        await firm.PostAsJsonAsync($"{path}/object", new { version = 1, reason = "当日为标准气校准" }).Done();
        (await engineer.Take(path, "withdraw-objection", new { reason = "选错了企业" }).Code()).ShouldBe("rating-objection-own");
        using var officer = await host.As(Role.SupervisionOfficer, "611000");
        (
            await officer
                .PostAsJsonAsync(
                    $"{path}/review",
                    new
                    {
                        version = 2,
                        reason = "情况属实",
                        struck = new[] { 4 },
                    }
                )
                .Refused()
        ).Status.ShouldBe(422);
        await officer
            .PostAsJsonAsync(
                $"{path}/review",
                new
                {
                    version = 2,
                    reason = "情况属实",
                    struck = Array.Empty<int>(),
                }
            )
            .Done();
        await lead.PostAsJsonAsync($"{path}/publish", new { version = 3 }).Done();
        await lead.PostAsJsonAsync($"{path}/send", new { version = 4 }).Done();
        var file = await lead.GetAsync(path).Done();
        file.GetProperty("papers").EnumerateArray().ShouldHaveSingleItem().Text("title").ShouldContain("信用评价结果通报函");

        (await firm.PostAsJsonAsync($"{path}/ask-repair", new { version = 4, reason = "已完成整改" }).Refused())
            .Problem.Text("title")
            .ShouldContain("2027年4月4日以后申请");
        host.Clock.SetBeijing(2027, 4, 4);
        using var later = await host.As(Role.Enterprise, "611002", story.EnterpriseId);
        using var decides = await host.As(Role.SupervisionOfficer, "611000");
        await later.PostAsJsonAsync($"{path}/ask-repair", new { version = 4, reason = "已完成整改" }).Done();
        await decides.PostAsJsonAsync($"{path}/refuse-repair", new { version = 5, reason = "整改报告不全" }).Done();
        await later.PostAsJsonAsync($"{path}/ask-repair", new { version = 6, reason = "已补充整改报告" }).Done();
        await decides
            .PostAsJsonAsync(
                $"{path}/repair",
                new
                {
                    version = 7,
                    reason = "复查合格",
                    struck = new[] { 0 },
                }
            )
            .Done();
        var credit = await decides.GetAsync($"/api/sources/{story.EnterpriseId}/credit").Done();
        (credit.Text("level"), credit.GetProperty("year").GetInt32()).ShouldBe(("green", 2026));
        (await decides.GetAsync(path).Done()).GetProperty("thing").GetProperty("points").GetInt32().ShouldBe(100);
        (await decides.GetAsync($"/api/sources?credit=green&q={Uri.EscapeDataString("丹江水质")}").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Select(row => row.Id())
            .ShouldContain(story.EnterpriseId);
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public async Task A_firm_without_an_account_may_object_from_the_day_on_which_it_is_told_on_paper()
    {
        host.Clock.SetBeijing(2027, 1, 4);
        using var rater = await host.Engineer();
        var firm = await rater.NewEnterprise("洛水砖瓦有限公司");
        await rater.PostAsJsonAsync("/api/credit-ratings", new { year = 2026, enterpriseId = firm }).Done();
        host.Clock.SetBeijing(2027, 3, 1);
        using var engineer = await host.Engineer();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var rows = (await engineer.GetAsync("/api/credit-ratings").Done()).GetProperty("items").EnumerateArray();
        var path = $"/api/credit-ratings/{rows.Single(row => row.Text("enterpriseId") == firm).Id()}";

        (await lead.Take(path, "publish").Code()).ShouldBe("rating-untold");
        (await lead.GetAsync(path).Done()).GetProperty("thing").Text("objectionEnd").ShouldBe("未起算");
        (await engineer.Take(path, "tell", new { on = "2027-01-03" }).Code()).ShouldBe("rating-day");
        await engineer.Take(path, "tell", new { on = "2027-01-10" }).Done();
        await engineer.Take(path, "untell", new { reason = "选错了企业" }).Done();
        string[] fileIds = [await MattersScene.Upload(engineer, "异议书.png", 1)];
        await engineer
            .Take(
                path,
                "enter-objection",
                new
                {
                    on = "2027-01-12",
                    reason = "另一家企业的异议",
                    fileIds,
                }
            )
            .Done();
        (await lead.GetAsync(path).Done()).GetProperty("thing").Text("objectionEnd").ShouldBe("未起算");
        await engineer.Take(path, "withdraw-objection", new { reason = "是另一家企业交来的" }).Done();
        (await lead.Take(path, "publish").Code()).ShouldBe("rating-untold");
        await engineer.Take(path, "tell", new { on = "2027-02-20" }).Done();
        (await lead.Take(path, "publish").Code()).ShouldBe("rating-objection-runs");
        await engineer.Take(path, "tell", new { on = "2027-02-02" }).Done();
        (await engineer.Take(path, "enter-objection", new { on = "2027-02-18", reason = "当日为标准气校准" }).Code()).ShouldBe("rating-objection-late");
        await engineer.Take(path, "enter-objection", new { on = "2027-02-17", reason = "当日为标准气校准" }).Done();
        (await lead.GetAsync(path).Done()).GetProperty("thing").Text("state").ShouldBe("disputed");

        // Once it has an account, the firm reads its own objection and nothing of the other firm's.
        using var party = await host.As(Role.Enterprise, "611002", firm);
        var read = await party.Read(path);
        read.ToString().ShouldNotContain("另一家企业");
        read.Each("steps", "reason").ShouldContain("当日为标准气校准");
        (await party.GetAsync($"/api/files/{fileIds[0]}").Refused()).Status.ShouldBe(404);
        (await lead.Read(path)).ToString().ShouldContain("另一家企业的异议");
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }
}

[Trait("run", "quick")]
public sealed class CreditOnSqlite(SqliteHost host) : CreditTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CreditOnPostgres(PostgresHost host) : CreditTests(host), IClassFixture<PostgresHost>;
