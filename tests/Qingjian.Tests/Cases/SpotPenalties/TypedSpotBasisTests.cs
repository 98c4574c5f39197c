using Qingjian.Tests.Cases.Collection;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.SpotPenalties;

/// <summary>Has a host of its own, because it completes the bureau's details, which change the words of papers.</summary>
[Trait("run", "quick")]
public sealed class TypedSpotBasisTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task Articles_typed_on_the_page_are_checked_as_in_an_ordinary_case()
    {
        var story = await CaseStory.Begin(host);
        await story.CompleteAgency();
        var request = new
        {
            party = new
            {
                form = "naturalPerson",
                name = "王五",
                idNumber = "610102198503152216",
                address = "商州区东新路88号",
            },
            fine = 100,
            basisKey = (string?)null,
            violated = "某条例第10条",
            basis = "某条例第30条",
            provides = (object?)new { fineMin = 50, fineMax = 150 },
        };
        await SummaryTests.Decide(story, request with { basis = "生态环境法典第1106条" }).Barred("no-basis", "已在案由目录中");
        await SummaryTests.Decide(story, request with { basis = "生态环境法典第1132条" }).Barred("no-basis", "款、项已在案由目录中");
        await SummaryTests.Decide(story, request with { violated = "水污染防治法第10条" }).Barred("no-basis", "不适用于此后终了的行为");
        await SummaryTests.Decide(story, request with { basis = "环境法典第1132条" }).Barred("no-basis", "请填写全称");
        await SummaryTests
            .Decide(
                story,
                new
                {
                    request.party,
                    request.fine,
                    facts = "废水超标3倍",
                }
            )
            .Barred("exceedance-unproven", "不能当场认定");
        await SummaryTests
            .Decide(
                story,
                new
                {
                    request.party,
                    request.fine,
                    facts = "2026年7月30日没有填报",
                }
            )
            .Barred("days-differ", "适用的法律不同");
        await SummaryTests.Decide(story, request with { provides = null }).Barred("no-basis", "罚款的最高额");
        await SummaryTests.Decide(story, request with { provides = new { fineMin = 150, fineMax = 50 } }).Barred("no-basis", "最低额不能高于最高额");
        await SummaryTests.Decide(story, request with { fine = 49 }).Barred("spot-range", "未规定该处罚");
        await SummaryTests.Decide(story, request with { fine = 151 }).Barred("spot-range", "未规定该处罚");
        string[] warning = ["警告"],
            licence = ["吊销许可证件"];
        await SummaryTests.Decide(story, request with { provides = new { may = warning } }).Barred("spot-range", "没有罚款");
        await SummaryTests.Decide(story, request with { provides = new { fineMax = 150, shall = warning } }).Barred("ordered-by-law", "应当给予警告");
        await SummaryTests.Decide(story, request with { provides = new { fineMax = 150, shall = licence } }).Barred("ordered-by-law", "不能当场作出");
        await SummaryTests
            .Decide(
                story,
                new
                {
                    request.party,
                    request.fine,
                    request.basisKey,
                    request.violated,
                    request.basis,
                    request.provides,
                    warning = true,
                }
            )
            .Barred("spot-range", "未规定该处罚");
        var decided = await SummaryTests.Decide(story, request).Taken();
        (await story.Officer.GetStringAsync($"/api/spot-penalties/{decided!["id"]}")).ShouldContain("自填依据规定的处罚：罚款");
    }
}
