using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>实施登记保存 (DOC09, 办法30 art 32): counted on the spot and signed; without approval only in an emergency to which a head agreed.</summary>
[Issues(PaperCode.PreservationNotice)]
internal sealed class KeepEvidence(CaseServices services) : SubProcedureAction<Preservation, KeepEvidence.Request>(services)
{
    internal sealed record Request(
        [FormField("实施时间", From = ClockFact.Now)] DateTimeOffset At,
        [FormField("签名情况")] PartyPresence Presence,
        long Version,
        [FormField("到场的当事人", Optional = true, MaxLength = 50, From = PartyFact.Attendee)] string? Attendee = null,
        [FormField("见证人", Optional = true, MaxLength = 50, Hint = "当事人不到场或拒绝签名时必填")] string? Witness = null,
        [FormField("紧急情况及负责人同意情况", Optional = true, MaxLength = 500, Hint = "批准以前实施时必填：同意的负责人、时间和所用的即时通讯方式")]
            string? Urgency = null
    ) : IRequest
    {
        [FormField(StandIn.RelationLabel, Optional = true, MaxLength = 100, Hint = StandIn.RelationHint)]
        public string? AttendeeRelation { get; init; }

        [FormField(OnSite.BothOfficersLabel, Optional = true)]
        public bool BothOfficers { get; init; }

        internal OnSite ToSite() => new(Presence, Attendee, Witness, AttendeeRelation);
    }

    protected override Rule<ProcedureWork<Preservation>>[] Rules => [.. OnCase(CaseRules.Officers), .. PreservationRules.MayBegin];

    protected override Rule<ProcedureRequest<Preservation, Request>>[] RequestRules =>
        [
            OnSite.TimeIsPossible.For<ProcedureRequest<Preservation, Request>>(it => (it.Request.At, it.Work)),
            .. OnSite
                .BuildRules(PreservationRules.Article)
                .Select(rule => rule.For<ProcedureRequest<Preservation, Request>>(it => (it.Request.ToSite(), it.Work))),
            new(
                "not-approved",
                "事先经负责人批准，或写明紧急情况和负责人同意的情况",
                PreservationRules.Article,
                it => OnSite.IsBeforeApproval(it.Request.At, it.Procedure.ApprovedAt) && string.IsNullOrWhiteSpace(it.Request.Urgency),
                "先行登记保存须经负责人批准。如情况紧急，请填写负责人以即时通讯方式同意的情况。"
            )
            {
                Field = "urgency",
            },
            OnSite
                .BuildApprovalRule(Preservation.Backfill, PreservationRules.Article)
                .For<ProcedureRequest<Preservation, Request>>(it => (it.Request.At, it.Procedure.ApprovedAt, it.Work)),
            OnSite.BuildOfficersRule("行政处罚法第四十二条").For<ProcedureRequest<Preservation, Request>>(it => it.Request.BothOfficers),
        ];

    protected override async Task<Refusal?> Execute(Preservation procedure, Request request, CaseWork work)
    {
        var (site, urgent) = (request.ToSite(), OnSite.IsBeforeApproval(request.At, procedure.ApprovedAt));
        procedure.InEffectAt = request.At;
        var paper = await procedure.RecordIssue(work.Issue(PaperCode.PreservationNotice, head => PreservationPapers.BuildNotice(work, procedure, site, head)));
        procedure.Number = paper.Number!;
        await work.StartClock(Preservation.Term, BeijingTime.DayOf(request.At), paper);
        if (procedure.ApprovedAt is null)
            await work.StartClock(Preservation.Backfill, request.At);
        procedure.State = procedure.ApprovedAt is null ? PreservationState.Unapproved : PreservationState.Kept;
        work.AddHistory($"{(urgent ? "情况紧急，当场" : "实施")}登记保存，{site.Describe()}", request.Urgency);
        return null;
    }
}
