using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>No caller skips a rule. What version 0.1.0 let one skip, the check of the file names and the decision asks for again.</summary>
[Trait("run", "quick")]
public sealed class SkippedRuleTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly object Approval = new { opinion = "同意立案" };

    private static readonly string Migration = File.ReadAllText(Path.Combine(HostFixture.Repository, "src/Qingjian.Cases/Migrations/2150-skipped-rule.sql"));

    [Fact]
    public async Task A_script_with_a_token_alone_is_bound_as_the_pages_are()
    {
        var story = await CaseStory.Begin(host);
        using var head = await host.As(Role.EnforcementLead, name: "大队长");
        await story.ProposeFiling();
        story.Leader.DefaultRequestHeaders.Remove("X-Requested-With");

        await story.Refused(story.Leader, "approve-filing", Approval, "unit-opinion");
    }

    [Fact]
    public async Task A_stored_note_gets_its_code_and_is_named_in_the_present_wording_of_the_rule()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(150_000);
        (await Findings(story)).ShouldNotContain("办理时未满足");

        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            await db.Set<Step>()
                .Where(step => step.ObjectId == story.Case && step.Kind == "case.submit-report")
                .ExecuteUpdateAsync(set =>
                    set.SetProperty(step => step.Title, step => step.Title + "（未满足：用于认定超标的监测报告附有采样记录，登记了采样情况）")
                );
            return await db.Database.ExecuteSqlRawAsync(Migration[Migration.IndexOf("WITH note", StringComparison.Ordinal)..]);
        });

        (await Findings(story)).ShouldContain($"办理时未满足“{MeasurementRules.SamplingEntered.Condition}”");
    }

    [Fact]
    public async Task The_code_of_each_stored_note_names_one_rule_in_each_step_that_has_it()
    {
        var steps = await host.InScope(all => Task.FromResult(all.GetRequiredService<CaseSteps>().ListSteps()));
        var codes = Regex.Matches(Migration, "', '([a-z-]+)'").Select(match => match.Groups[1].Value).Distinct().ToList();

        codes.Count.ShouldBe(13);
        foreach (var code in codes)
            steps
                .Where(step => step.Kind.StartsWith("case.", StringComparison.Ordinal))
                .Max(step => step.Conditions.Count(rule => rule.Code == code && !rule.Rechecked))
                .ShouldBe(1, code);
    }

    [Fact]
    public async Task The_check_of_the_file_names_what_a_stored_case_lacks_and_the_decision_asks_for_it_again()
    {
        var story = await CaseStory.Begin(host);
        using var head = await host.As(Role.EnforcementLead, name: "大队长");
        await story.ToInvestigation();
        await story.AssessAndReport(150_000);
        await story.ReviewAndNotify();
        story.Day(10, 23);
        await story.Rewrite(caseFile => (caseFile.Filing, caseFile.MonitorReview) = (caseFile.Filing with { Unit = new(UnitStanding.Asked) }, null));

        var found = await Findings(story);
        foreach (var words in new[] { "尚未对立案签署意见", "自动监测数据或监控录像未经审核" })
            found.ShouldContain(words);

        await story.Refused(story.Leader, "decide", new { }, "unit-opinion");
        await story.Act(head, "endorse-filing", Approval);
        $"{(await story.Refused(story.Leader, "decide", new { }, "monitor-unreviewed"))["title"]}".ShouldContain("退回补充调查");
        await story.Act(story.Leader, "return", new { reason = "监控记录没有审核" });
        await story.AssessAndReport(150_000);
        (await Findings(story)).ShouldNotMatch("尚未对立案签署意见|未经审核");
    }

    [Fact]
    public async Task Nobody_approves_a_filing_that_the_head_of_the_unit_sent_back()
    {
        var story = await CaseStory.Begin(host);
        using var head = await host.As(Role.EnforcementLead, name: "大队长");
        await story.ProposeFiling();
        await story.Act(head, "return-filing", new { reason = "案由不对" });

        (await story.Try(story.Leader, "approve-filing", Approval).Code()).ShouldBe("unit-opinion");
    }

    [Fact]
    public async Task Nobody_replaces_the_party_without_a_head()
    {
        var story = await CaseStory.Begin(host);
        await host.InScope(all =>
            all.GetRequiredService<RegistryDb>()
                .Enterprises.Where(each => each.Id == story.EnterpriseId)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.CreditCode, (string?)null))
        );
        await story.ToInvestigation();
        var person = new
        {
            form = "naturalPerson",
            name = "赵雨",
            address = "商州区",
            reason = "是个人",
        };

        await story.Act(story.Officer, "correct-party", person);

        $"{(await story.Read(story.Leader))["case"]!["party"]!["name"]}".ShouldBe("演示丹江水质净化有限公司");
    }

    [Fact]
    public async Task Every_rule_of_a_step_can_be_read()
    {
        var steps = await host.InScope(all => Task.FromResult(all.GetRequiredService<CaseSteps>().ListSteps()));
        var rules = steps.SelectMany(step => step.Conditions).ToList();

        rules.Count.ShouldBeGreaterThan(200);
        rules.ShouldAllBe(rule => rule.Code.Length > 0 && rule.Text.Length > 3 && !rule.Text.Contains('。'));
        rules.Where(rule => rule.Defect is not null).ShouldAllBe(rule => rule.Rechecked);
    }

    private static async Task<string> Findings(CaseStory story) =>
        JsonSerializer.Serialize(await story.Leader.Read($"/api/cases/{story.Case}/quality"), StoredJson.Options);
}
