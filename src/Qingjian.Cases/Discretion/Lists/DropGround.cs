using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;

namespace Qingjian.Cases.Discretion.Lists;

/// <summary>撤回清单事项: its conditions are not met after all. A fine that was lowered for it is weighed anew.</summary>
internal sealed class DropGround(CaseServices services) : CaseAction<DropGround.Request>(services)
{
    internal sealed record Request(string ItemId, string Reason, long Version) : IRequest, IHasReason
    {
        /// <summary>Number of the violation; null is the first.</summary>
        public int? Violation { get; init; }
    }

    protected override async Task<bool> IsOffered(CaseWork work) => (await CaseGround.ListGrounds(work)).Count > 0;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if (!work.Case.FindViolation(request.Violation).Try(out var violation, out var why))
            return why;
        if ((await CaseGround.ListGrounds(work, violation)).Find(each => each.ItemId == request.ItemId) is not { } ground)
            return Refusal.OfField("no-list-item", "itemId", "本案没有适用该清单事项，请刷新后重新选择。");
        work.Db.Remove(ground);
        if (ground.IsReduction())
            work.Case.SetViolation(violation with { Assessment = null });
        work.AddHistory(work.Case.PrefixViolation(violation.Number, $"撤回清单事项：{ground.Name}"));
        return null;
    }
}
