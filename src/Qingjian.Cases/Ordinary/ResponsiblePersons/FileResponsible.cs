using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.ResponsiblePersons;

/// <summary>对责任人员立案: proposes a case against each responsible person, even if the firm's case closed long ago. A head approves each case separately, or all
/// together with the firm's.</summary>
internal sealed class FileResponsible(CaseServices services, LinkedCases linked) : CaseAction<FileResponsible.Request>(services)
{
    /// <param name="Reason">立案理由.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(IReadOnlyList<ResponsibleInput> Persons, string Reason, long Version) : IRequest, IHasReason;

    protected override bool AfterArchive => true;

    protected override Task<bool> IsOffered(CaseWork work) => Task.FromResult(linked.CanOpenCases(work.Case));

    protected override Rule<CaseWork>[] Rules =>
        [
            new("not-firm-case", "在单位的原案中办理", "", it => it.Case is not { FirmCaseId: null, Daily: null }, "请在单位的原案中对其他责任人员立案。"),
            .. CaseRules.Officers,
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        work.AddHistory($"提请对责任人员立案：{string.Join('、', request.Persons.Select(each => UserInput.Line(each.Name)))}");
        return await linked.OpenLater(work, request.Persons, request.Reason);
    }
}

/// <summary>An article that fines the responsible persons without 可以 requires a case against one of them, or a recorded reason.</summary>
internal sealed class ResponsibleMandate(CaseLaw law) : IMandate
{
    public IEnumerable<Mandate> ListMandates(Case caseFile, Penalty? penalty, IReadOnlyList<SubProcedure> procedures, DateOnly today) =>
        FindFirstMandate(caseFile, penalty, today) is { } mandate ? [mandate] : [];

    private Mandate? FindFirstMandate(Case caseFile, Penalty? penalty, DateOnly today)
    {
        // A 个体工商户 or a citizen is personally liable, so there is no separate responsible person.
        if (caseFile.Party.CountsAs() == PartyKind.Person || caseFile.Linked.Count > 0 || caseFile.Forgone.Exists(each => each.Step == LinkedCases.Step))
            return null;
        foreach (var one in caseFile.PunishedViolations(penalty).Where(each => each.Law is not null))
        {
            var tier = law.GetTier(one, today);
            if (
                tier.Persons is { Order: Ordered.Shall } persons
                && one.Law!.MeetsCondition(persons.If, caseFile.HasDefiedOrder())
                && law.FinesPersons(one.Law.Chosen with { Tier = tier }, one, today)
            )
                return new(
                    LinkedCases.Step,
                    PersonsLaw.Article(one.Law.Chosen with { Tier = tier }),
                    "fileResponsible",
                    $"{persons.Describe()}。请“对责任人员立案”；如确实不处罚，请承办人“说明不处罚责任人员的理由”。"
                )
                {
                    Early = true,
                };
        }
        return null;
    }
}

internal sealed class ForgoResponsible(CaseServices services, Mandates mandates) : Forgo(services, mandates, LinkedCases.Step);
