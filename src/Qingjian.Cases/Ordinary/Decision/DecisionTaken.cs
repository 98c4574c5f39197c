using Qingjian.Matters.Contract;

namespace Qingjian.Cases.Ordinary;

/// <summary>What every decision does: what ran until then ends, its service begins, and whoever publishes it is told.</summary>
internal static class DecisionTaken
{
    public static async Task Decide(this CaseWork work, Decision decision)
    {
        var file = work.Case;
        file.Decision = decision;
        (file.PublishedOn, file.Unpublished) = (null, null);
        await CaseGround.Decided(work, decision);
        await work.EndWindow("已作出决定");
        await work.Clocks.End(file.Id, "decision", work.Today, "已作出决定", work.Cancellation);
        await work.Start("service", work.Today, work.Paper);
        work.Act.Tell(new CaseDecided(file.Id, decision.PaperId, decision.Number, file.Division, file.EnterpriseId, decision.On, decision.NoPenalty));
    }
}
