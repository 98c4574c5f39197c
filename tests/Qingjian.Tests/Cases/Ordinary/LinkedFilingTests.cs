using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

[Trait("run", "full")]
public sealed class LinkedFilingTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly string[] Names = ["丁大山", "马小川"];

    [Fact]
    public async Task One_signature_files_the_firm_and_its_people_each_under_a_number_and_with_a_record_of_its_own()
    {
        var story = await CaseStory.Begin(host);
        story.Day(9, 16);
        var request = new
        {
            causeCode = "V027",
            reason = "未经验收即投产",
            responsible = new { persons = Names.Select(name => new { name, position = "总经理" }) },
            conditions = new FilingConditions(true, true, true, true),
        };
        var firm = (await story.Officer.PostAsJsonAsync($"/api/clues/{story.Clue}/case", request, StoredJson.Options).Done()).Id();
        await story.TurnTo(firm);
        using var head = await host.As(Role.EnforcementLead, "611000", name: "韩立新");
        await story.Act(head, "endorse-filing", new { opinion = "同意", linked = true });
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案", linked = true });

        List<string> numbers = [];
        foreach (var id in (await story.Officer.Read($"/api/cases/{firm}/linked")).Each("cases", "id").Append(firm))
        {
            await story.TurnTo(id);
            var file = await story.Read(story.Leader);
            $"{file["case"]!["state"]} {file["case"]!["filing"]!["unit"]!["byName"]}".ShouldBe("filed 韩立新");
            file["papers"]!.AsArray().Count.ShouldBe(1);
            file["steps"]!.AsArray().Count(step => $"{step!["title"]}".StartsWith("批准立案", StringComparison.Ordinal)).ShouldBe(1);
            $"{file["heading"]}".ShouldContain("涉嫌");
            numbers.Add($"{file["case"]!["number"]}");
        }
        numbers.Distinct().Count().ShouldBe(3);
    }

    [Fact]
    public async Task The_words_of_a_complaint_are_no_facts()
    {
        var story = await CaseStory.Begin(host);
        var draft = await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            var clue = await db.Set<Clue>().AsNoTracking().SingleAsync(each => each.Id == story.Clue);
            // As a complaint that nobody has visited yet.
            var told = db.Entry(clue);
            told.Property(each => each.SourceCode).CurrentValue = "public_complaint";
            told.Property(each => each.ThreadId).CurrentValue = "another";
            told.Property(each => each.Content).CurrentValue = "老板天天半夜偷排废水";
            return await all.GetRequiredService<CaseOrigin>().BuildDraft(clue, [], default);
        });
        draft.Facts.ShouldBeEmpty();
        draft.SuggestedCauses.ShouldContain("V005");
    }
}
