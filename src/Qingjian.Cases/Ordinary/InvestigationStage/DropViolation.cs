using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Proof;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>撤回违法行为: an added violation is not proven, or gets a case of its own. The violations after it move up; the history records what it was.</summary>
internal sealed class DropViolation(CaseServices services, OneFine oneFine) : CaseAction<DropViolation.Request>(services)
{
    /// <param name="Violation">Its number, from 2.</param>
    internal sealed record Request(int Violation, [FormField("撤回的理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason, long Version)
        : IRequest,
            IHasReason;

    protected override Task<bool> IsOffered(CaseWork work) => Task.FromResult(work.Case.Further.Count > 0);

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "first-violation",
                "不是立案时的那一项违法行为",
                "",
                it => it.Request.Violation == 1,
                "第一项是立案时的违法行为，不能撤回。如认定有误，请“认定违法事实”更正。"
            )
            {
                Field = "violation",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, number) = (work.Case, request.Violation);
        if (!caseFile.FindViolation(number).Try(out var dropped, out var why))
            return why;
        work.AddHistory($"撤回{caseFile.PrefixViolation(number, dropped.CauseName)}（{dropped.ActFrom:yyyy-MM-dd}至{dropped.ActTo:yyyy-MM-dd}）");
        if (caseFile.Violations().Any(kept => kept.Number != number && oneFine.MayBeSameAct(dropped, caseFile, kept)))
            HigherFine.RecordSetAside(work, dropped);
        caseFile.Further = [.. caseFile.Further.Where(each => each.Number != number).Select((each, at) => each with { Number = at + 2 })];
        foreach (var ground in await CaseGround.ListGrounds(work))
            if (ground.Violation == number)
                work.Db.Remove(ground);
            else if (ground.Violation > number)
                ground.Violation--;
        (await work.Db.Set<EvidenceLinks>().SingleOrDefaultAsync(each => each.Id == caseFile.Id, work.Cancellation))?.RemoveViolation(number);
        caseFile.Retitle();
        caseFile.EvidenceVersion++;
        return null;
    }
}
