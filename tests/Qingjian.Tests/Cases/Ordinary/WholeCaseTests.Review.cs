using System.Net;
using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Access;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

// The file is reviewed, by people who may review it.
public sealed partial class WholeCaseTests
{
    [Fact]
    public async Task A_reviewer_ticks_the_items_of_art_39_beside_their_material()
    {
        var story = await Investigating();
        await story.AssessAndReport();
        (await story.Beside("pass-review", "程序")).ShouldContain("未责令改正");
        (await story.Beside("pass-review", "时效")).ShouldContain("2026年9月8日");
        (await story.Beside("pass-review", "法律适用与裁量")).ShouldContain("法定100000元至1000000元");
        (await story.Beside("pass-review", "法律适用与裁量")).ShouldContain("处理建议 罚款390000元");
        var choices = (await story.Reviewer.GetFromJsonAsync<JsonNode>($"/api/cases/{story.Case}/choices"))!;
        choices["reviewItems"]!.AsArray().GetValues<string>().ShouldBe(CaseStory.Art39);
        choices["legalItems"]!.AsArray().GetValues<string>().ShouldBe(CaseStory.Art50);

        await story.RefusedUnder("第三十九条第六项", story.Reviewer, "review", Review(CaseStory.Art39[..5]), "review-item");
        await story.RefusedUnder("请退回补充调查", story.Reviewer, "review", Review(CaseStory.Art39, failed: "证据"), "review-failed");

        await story.Refused(story.Reviewer, "review", Review(["本局加审", .. CaseStory.Art39]), "review-unknown");
        await story.Refused(story.Reviewer, "review", Review(CaseStory.Art39, note: new string('长', 201)), "review-note-long");
        await story.Act(story.Reviewer, "review", Review([.. Enumerable.Reverse(CaseStory.Art39)]));
        var kept = (await story.Officer.GetFromJsonAsync<JsonArray>($"/api/approvals/{story.Case}"))!.ShouldHaveSingleItem()!;
        kept["items"]!.AsArray().Select(item => $"{item!["name"]}").ShouldBe(CaseStory.Art39);

        static object Review(string[] names, string? failed = null, string note = "已经核对") =>
            new
            {
                items = names.Select(name => new
                {
                    name,
                    passed = name != failed,
                    note,
                }),
                opinion = "同意",
            };
    }

    [Fact]
    public async Task Whoever_is_new_to_legal_review_needs_the_national_qualification_by_art_58()
    {
        var story = await Investigating();
        var id = await Colleague("新法制", new(2028, 1, 1));
        using var reviewer = await host.As(Role.LegalReviewer, "611000", name: "新法制", personId: id);
        using var keeper = await host.As(Role.SecurityAdministrator, "611000");
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Act(story.Officer, "legal-review/submit", new { });
        await story.RefusedUnder("第五十八条", reviewer, "legal-review", Review(), "legal-unregistered");

        (await Register("unqualified", null)).ShouldBe(HttpStatusCode.OK);
        await story.RefusedUnder("第五十八条", reviewer, "legal-review", Review(), "legal-unqualified");
        (await Register("certified", null)).ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await Register("certified", "A20196110020001")).ShouldBe(HttpStatusCode.OK);
        // A program that does not know the field leaves it as it is.
        (await Register(null, null)).ShouldBe(HttpStatusCode.OK);
        await story.Act(reviewer, "legal-review", Review());
        (await story.Words("DOC23")).ShouldContain("已取得法律职业资格（A20196110020001）");
        (await Lacking(story)).ShouldNotContain(sentence => sentence.Contains("第五十八条"));

        // A corrected name reaches the open case, and no paper that is issued.
        (await Register(null, null, "辛法制")).ShouldBe(HttpStatusCode.OK);
        await host.DeliverEvents();
        (await story.Officer.GetStringAsync($"/api/cases/{story.Case}")).ShouldContain("\"name\":\"辛法制\"");
        (await story.Words("DOC23")).ShouldNotContain("辛法制");

        static object Review() => new { items = CaseStory.ReviewItems(CaseStory.Art50), opinion = "通过" };

        async Task<HttpStatusCode> Register(string? legalStanding, string? legalProof, string name = "新法制")
        {
            var now = (await keeper.GetFromJsonAsync<JsonNode>($"/api/people/{id}"))!;
            var form = new
            {
                name,
                organisationId = now["organisationId"],
                version = now["version"],
                legalStanding,
                legalProof,
            };
            return (await keeper.PutAsJsonAsync($"/api/people/{id}", form)).StatusCode;
        }
    }
}
