using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>重新提请立案: an officer revises a proposal that the head of the unit sent back.</summary>
internal sealed class ResubmitFiling(CaseServices services, CausePicks picks, CaseLaw law, UnitHeads heads) : CaseAction<ResubmitFiling.Request>(services)
{
    /// <summary>What is left out stays as it is.</summary>
    internal sealed record Request([FormField("立案理由", MaxLength = FormFieldAttribute.Paragraphs, From = CaseFact.FilingReason)] string Reason, long Version)
        : IRequest,
            IHasReason,
            IPicksCause
    {
        [FormField("违法事实", MaxLength = FormFieldAttribute.Paragraphs, Hint = "时间、地点、行为、情节、后果。", Optional = true, From = CaseFact.Violation)]
        public string? Facts { get; init; }

        [FormField("违法地点", Optional = true, From = CaseFact.Violation)]
        public string? Place { get; init; }

        [FormField("违法行为起始日", Optional = true, From = CaseFact.Violation)]
        public DateOnly? ActFrom { get; init; }

        [FormField("违法行为终了日", Hint = "法律依据按终了日选取。", Optional = true, From = CaseFact.Violation)]
        public DateOnly? ActTo { get; init; }

        [FormField("危害后果", Hint = "决定追责期限的长短。", Optional = true, From = CaseFact.Violation)]
        public HarmDone? Harm { get; init; }

        [FormField("案由（违法行为）", Optional = true)]
        public string? CauseCode { get; init; }
        public string? CauseKey { get; init; }
        public TypedBasis? TypedBasis { get; init; }
    }

    protected override Rule<CaseWork>[] Rules =>
        [
            new("unit-opinion", "本案被承办机构负责人退回", "", it => it.Case.Filing.Unit?.Standing != UnitStanding.SentBack, "本案未被退回，不必重新提请。")
            {
                Hides = true,
            },
            .. CaseRules.Officers,
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules => [new("required", "违法事实和违法地点不能清空", "", it => it.Request.Facts?.Trim() is ""
                    ? Refusal.OfField("required", "facts", "请填写违法事实。")
                : it.Request.Place?.Trim() is "" ? Refusal.OfField("required", "place", "请填写违法地点。")
                : null)];

    protected override IEnumerable<RuleHeading> ResultRules => [FilingRules.InTime, .. Finding.Rules];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, original) = (work.Case, work.Case.Violations()[0]);
        var revised = original with
        {
            CauseCode = request.CauseCode ?? original.CauseCode,
            Facts = request.Facts ?? original.Facts,
            Place = request.Place ?? original.Place,
            ActFrom = request.ActFrom ?? original.ActFrom,
            ActTo = request.ActTo ?? original.ActTo,
            Harm = request.Harm ?? original.Harm,
        };
        // The facts of a daily fine are calculated, not typed.
        if (caseFile.Daily is null && (await FilingRules.InTime.Check((law, revised)) ?? await work.RecordViolation(picks, revised, request)) is { } why)
            return why;
        if (caseFile.Daily is null && !law.IsBasisValid(caseFile.Violations()[0], work.Today))
            caseFile.Law = null;
        caseFile.Filing = caseFile.Filing with
        {
            Reason = request.Reason.Trim(),
            ProposedBy = work.Caller.PersonId,
            ProposedByName = work.Caller.Name,
            ProposedAt = work.Now,
        };
        await heads.RequestOpinion(caseFile, work.Caller, work.Cancellation);
        return null;
    }
}
