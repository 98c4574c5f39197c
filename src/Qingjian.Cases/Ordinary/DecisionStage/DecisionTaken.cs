using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Matters.Contract;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>The steps common to every decision: the running clocks end, the service clock starts, and the publication workflow is notified.</summary>
internal static class DecisionTaken
{
    public static async Task Decide(this CaseWork work, Decision decision)
    {
        var caseFile = work.Case;
        caseFile.Decision = decision;
        (caseFile.PublishedOn, caseFile.Unpublished) = (null, null);
        await CaseGround.MarkDecided(work, decision);
        await work.EndWindow("已作出决定");
        await work.Clocks.End(caseFile.Id, "decision", work.Today, "已作出决定", work.Cancellation);
        await work.StartClock("service", work.Today, work.Paper);
        work.Audit.Publish(
            new CaseDecided(caseFile.Id, decision.PaperId, decision.Number, caseFile.Division, caseFile.EnterpriseId, decision.On, decision.NoPenalty)
        );
    }
}
