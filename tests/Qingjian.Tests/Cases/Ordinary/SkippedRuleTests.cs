using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary;
using Qingjian.Platform.Access;
using Qingjian.Platform.Rules;
using Qingjian.Platform.Storage;
using Qingjian.Registry;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>What a program of an earlier release may leave out, what the file then says, and what it may never do.</summary>
[Trait("run", "quick")]
public sealed class SkippedRuleTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly object Approval = new { opinion = "同意立案" };

    [Fact]
    public async Task History_audit_and_the_check_of_the_file_name_a_skipped_rule_and_the_decision_asks_for_it_again()
    {
        var story = await CaseStory.Begin(host);
        using var head = await host.As(Role.EnforcementLead, name: "大队长");
        await story.Leader.AsReleasedProgram(() => story.ToInvestigation());
        await story.Officer.AsReleasedProgram(() => story.AssessAndReport(150_000));
        await story.ReviewAndNotify();
        story.Day(10, 23);

        string[] skipped = ["承办机构负责人已经对立案签署意见", "作为证据的自动监测数据已经审核", "违法行为的每个要件都有证据，或者写明了理由"];
        var history = (await story.Leader.Read($"/api/cases/{story.Case}")).Each("steps", "title");
        var audited = await host.InScope(all => all.GetRequiredService<PlatformDb>().Audit.Where(row => row.ObjectId == story.Case).ToListAsync());
        foreach (var note in skipped.Select(condition => $"（未满足：{condition}）"))
        {
            history.Count(line => line.Contains(note, StringComparison.Ordinal)).ShouldBe(1, note);
            JsonSerializer.Serialize(audited, HouseJson.Options).ShouldContain(note);
        }
        var found = await Findings(story);
        foreach (var words in new[] { "还没有对立案签署意见", "自动监测数据未经审核", "还没有证据" })
            found.ShouldContain(words);

        await story.Refused(story.Leader, "decide", new { }, "unit-opinion");
        await story.Act(head, "endorse-filing", Approval);
        $"{(await story.Refused(story.Leader, "decide", new { }, "monitor-unreviewed"))["title"]}".ShouldContain("退回补充调查");
        await story.Act(story.Leader, "return", new { reason = "监控记录没有审核" });
        await story.AssessAndReport(150_000);
        (await Findings(story)).ShouldNotMatch("还没有对立案签署意见|未经审核|还没有证据");
    }

    [Fact]
    public async Task Nobody_approves_a_filing_that_the_head_of_the_unit_sent_back()
    {
        var story = await CaseStory.Begin(host);
        using var head = await host.As(Role.EnforcementLead, name: "大队长");
        await story.ProposeFiling();
        await story.Act(head, "return-filing", new { reason = "案由不对" });

        (await story.Leader.EitherWay(() => story.Try(story.Leader, "approve-filing", Approval)).Code()).ShouldBe("unit-opinion");
    }

    [Fact]
    public async Task No_program_replaces_the_party_without_a_head()
    {
        var story = (await CaseStory.Begin(host)).ByReleasedProgram();
        await host.InScope(all =>
            all.GetRequiredService<RegistryDb>()
                .Enterprises.Where(each => each.Id == story.EnterpriseId)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.CreditCode, (string?)null))
        );
        await story.ToInvestigation();
        var person = new
        {
            kind = "person",
            name = "赵雨",
            address = "商州区",
            reason = "是个人",
        };

        await story.Act(story.Officer, "correct-party", person);

        $"{(await story.Read(story.Leader))["case"]!["party"]!["name"]}".ShouldBe("演示丹江水质净化有限公司");
    }

    [Fact]
    public async Task Every_rule_of_a_step_can_be_read_and_none_about_who_acts_is_skipped()
    {
        var steps = await host.InScope(all => Task.FromResult(all.GetRequiredService<CaseSteps>().All()));
        var rules = steps.SelectMany(step => step.Conditions).ToList();

        rules.Count.ShouldBeGreaterThan(200);
        rules.ShouldAllBe(rule => rule.Code.Length > 0 && rule.Text.Length > 3 && !rule.Text.Contains('。'));
        rules.Where(rule => rule.Code is "same-person" or "not-a-head" or "legal-unregistered").ShouldAllBe(rule => rule.Class == RuleClass.WhoActs);
        rules.Where(rule => rule.Defect is not null).ShouldAllBe(rule => rule.Rechecked);
    }

    private static async Task<string> Findings(CaseStory story) =>
        JsonSerializer.Serialize(await story.Leader.Read($"/api/cases/{story.Case}/quality"), HouseJson.Options);
}
