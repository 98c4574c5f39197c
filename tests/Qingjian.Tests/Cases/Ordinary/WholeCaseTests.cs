using System.Text.Json.Nodes;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Tests.Fixtures;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Cases from the clue to the closing, through months, each with something in its way. One file a subject, all on one host.</summary>
[Drives(
    typeof(PauseDecision),
    typeof(ResumeDecision),
    typeof(RequestVisit),
    typeof(RequestRecusal),
    typeof(DecideRecusal),
    typeof(ReplaceOfficer),
    typeof(NameAgent),
    typeof(ReportHearing),
    typeof(ReviewMonitor),
    typeof(ExcludeEvidence)
)]
[Trait("run", "full")]
public sealed partial class WholeCaseTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private async Task<CaseStory> Investigating()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        return story;
    }

    // Reviewed and notified on 13 October, with a confiscation.
    private async Task<CaseStory> Confiscating(decimal? gains, decimal? fine = null)
    {
        var story = await Investigating();
        await story.Act(story.Officer, "basis", new { key = "V003/code", reason = "行为时的法律" });
        if (fine is not null)
            await story.Act(
                story.Officer,
                "assess",
                new
                {
                    tableId = (string?)null,
                    choices = Array.Empty<object>(),
                    adjustment = "none",
                    adjustmentPercent = 0,
                    confirmed = fine,
                    reason = "初次违法",
                }
            );
        await story.Act(story.Officer, "submit-report", Report(["没收违法所得"], gains, fine is not null));
        await story.ReviewAndNotify();
        return story;
    }

    private static object Report(string[] other, decimal? confiscated = null, bool withFine = false) =>
        new
        {
            course = "调查",
            conclusion = "属实",
            warning = false,
            withFine,
            other,
            otherBasis = "行政处罚法第28条第2款",
            confiscated,
            gainsFound = "销售台账记载的货款",
            forgone = new[] { new { of = "罚款", reason = "依法减轻处罚" } }.Where(_ => confiscated is not null && !withFine),
            complex = false,
            publicInterest = false,
        };

    private static async Task<List<string>> Lacking(CaseStory story) =>
        [
            .. (await story.Reviewer.GetFromJsonAsync<JsonNode>($"/api/cases/{story.Case}/quality"))!["completeness"]!["checks"]!
                .AsArray()
                .SelectMany(check => check!["findings"]!.AsArray())
                .Select(finding => (string)finding!["sentence"]!),
        ];

    private Task<string> Colleague(string name, DateOnly certifiedUntil) => host.AddColleague(name, certifiedUntil);
}
