using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>实施 (DOC30, DOC31; 强制法 arts 18, 19, 24): by two officers, with a seal on each item, before the party or a witness.</summary>
[Issues(PaperCode.SeizureDecision, PaperCode.SeizureRecord)]
internal sealed class Seize(CaseServices services, MeasureLaw law, SeizureLaw facts, FileStore files) : SubProcedureAction<Seizure, Seize.Request>(services)
{
    private const int MaxTextLength = 4000;
    private const string Article = "行政强制法第十八条";

    /// <param name="At">When it began on the spot.</param>
    /// <param name="Until">When it was completed.</param>
    /// <param name="Seals">Number of the seal on each item, in the order of the list.</param>
    /// <param name="Presence">Whether the party signed.</param>
    /// <param name="RightsTold">The officers showed their certificates, explained the reason, basis, rights and remedies, and handed the papers over.</param>
    /// <param name="HaltsDischarge">Whether the seizure stopped the discharge.</param>
    /// <param name="Version">Version shown.</param>
    /// <param name="Attendee">Who attended for the party.</param>
    /// <param name="Witness">见证人.</param>
    /// <param name="Statement">What the party said.</param>
    /// <param name="Urgency">Why it could not wait for the approval.</param>
    internal sealed record Request(
        [FormField("开始时间", From = ClockFact.Now)] DateTimeOffset At,
        [FormField("结束时间", From = ClockFact.Now)] DateTimeOffset Until,
        IReadOnlyList<string> Seals,
        [FormField("签名情况")] PartyPresence Presence,
        [FormField("已出示证件，告知理由、依据、权利和救济途径，当场交付决定书和清单", Optional = true)] bool RightsTold,
        [FormField("违法排污已因此停止（自当日起不再按日计罚）", Optional = true)] bool HaltsDischarge,
        long Version,
        [FormField("到场的当事人", Optional = true, From = PartyFact.Attendee)] string? Attendee = null,
        [FormField("见证人", Optional = true, Hint = "当事人不到场或拒绝签名时必填")] string? Witness = null,
        [FormField("当事人的陈述申辩", MaxLength = MaxTextLength, Optional = true)] string? Statement = null,
        [FormField("紧急情况", MaxLength = MaxTextLength, Optional = true, Hint = "批准以前就已实施时填写")] string? Urgency = null
    ) : IRequest
    {
        [FormField(OnSite.BothOfficersLabel, Optional = true)]
        public bool BothOfficers { get; init; }

        [FormField("已听取意见，当事人未提出陈述申辩", Optional = true)]
        public bool NoStatement { get; init; }

        [FormField("已经通知当事人到场，或经查找无法通知", Optional = true)]
        public bool Summoned { get; init; }

        [FormField("通知当事人到场的情况", MaxLength = 500, Optional = true, Hint = "何时、以何种方式通知了何人；无法通知的，填写原因")]
        public string? Summons { get; init; }

        [FormField("当场制作的决定书、清单和现场笔录", Optional = true, Hint = "仅在实施当日之后录入时上传")]
        public IReadOnlyList<string>? FileIds { get; init; }

        [FormField(StandIn.RelationLabel, Optional = true, MaxLength = 100, Hint = StandIn.RelationHint)]
        public string? AttendeeRelation { get; init; }

        internal OnSite ToSite() => new(Presence, Attendee, Witness, AttendeeRelation);

        // A seizure may last past midnight.
        internal bool IsEnteredLater(DateOnly today) => BeijingTime.DayOf(Until) < today || BeijingTime.DayOf(At) < today.AddDays(-1);
    }

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            .. OnCase([.. CaseRules.Officers, EntrustedOfficers.MayNotSeize, ReleaseCall.CaseStands, SeizureRules.StillNeeded]),
            .. SeizureRules.BuildGroundRules(facts).Select(rule => rule.For<ProcedureWork<Seizure>>(IntendedSeizure.Of)),
            ReviewSeizure.RequireReview(facts).When(it => it.Procedure.ApprovedAt is not null),
            SeizureRules.NotRejected,
        ];

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [
            OnSite.TimeIsPossible.For<ProcedureRequest<Seizure, Request>>(it => (it.Request.At, it.Work)),
            new(
                "measure-time",
                "结束时间在开始时间之后，不晚于当前时间",
                "",
                it => it.Request.Until < it.Request.At || it.Request.Until > it.Work.Now,
                "结束时间不得早于开始时间，且不得晚于当前时间，请核对。"
            )
            {
                Field = "until",
            },
            new(
                "field-unfit",
                $"封条编号不超过{MaxTextLength}个字",
                "",
                it => it.Request.Seals.Any(text => text?.Length > MaxTextLength),
                $"封条编号不超过{MaxTextLength}个字，请精简。"
            ),
            new(
                "not-approved",
                "事先经负责人批准，或写明紧急情况",
                "查封扣押办法第十三条",
                it => OnSite.IsBeforeApproval(it.Request.At, it.Procedure.ApprovedAt) && string.IsNullOrWhiteSpace(it.Request.Urgency),
                "查封、扣押须先经负责人批准，情况紧急的才可以当场实施。请填写紧急情况。"
            )
            {
                Field = "urgency",
            },
            OnSite
                .BuildApprovalRule(Seizure.Backfill, "行政强制法第十九条")
                .For<ProcedureRequest<Seizure, Request>>(it => (it.Request.At, it.Procedure.ApprovedAt, it.Work)),
            new(
                "no-seal",
                "清单上的每一项都加贴封条",
                "查封扣押办法第十条至第十四条",
                it => it.Request.Seals.Count != it.Procedure.Things.Count || it.Request.Seals.Any(string.IsNullOrWhiteSpace),
                "清单上的每一项均须加贴封条。请逐项填写封条编号。"
            )
            {
                Field = "seals",
            },
            .. OnSite.BuildRules(Article).Select(rule => rule.For<ProcedureRequest<Seizure, Request>>(it => (it.Request.ToSite(), it.Work))),
            .. PartyRules,
            OnSite.BuildOfficersRule(Article).For<ProcedureRequest<Seizure, Request>>(it => it.Request.BothOfficers),
            new("seized-already", "未被本机关查封、扣押", "行政强制法第二十三条", it => SecondSeizure.CheckHeld(it.Work, it.Procedure.Things)),
            SecondSeizure.NotRepeated.For<ProcedureRequest<Seizure, Request>>(it => (it.Work, it.Procedure.Things)),
        ];

    // What is owed to the party on site.
    private static Rule<ProcedureRequest<Seizure, Request>>[] PartyRules =>
        [
            new(
                "not-summoned",
                "如当事人未到场，请填写通知其到场的情况",
                Article,
                it => it.Request.Presence == PartyPresence.Absent && (!it.Request.Summoned || string.IsNullOrWhiteSpace(it.Request.Summons)),
                "实施查封、扣押须通知当事人到场。请在通知后确认，并填写通知的时间、方式和对象。"
            )
            {
                Field = "summons",
            },
            new(
                "rights-not-told",
                "出示证件，当场告知理由、依据、权利和救济途径，并交付决定书和清单",
                "行政强制法第十八条、第二十四条",
                it => it.Request is { RightsTold: false, Presence: not PartyPresence.Absent },
                "须当场告知理由、依据、权利和救济途径，并交付决定书和清单。请办理后确认。"
            )
            {
                Field = "rightsTold",
            },
            new(
                "not-heard",
                "记录当事人的陈述申辩，或确认未提出",
                Article,
                it => it.Request.Presence != PartyPresence.Absent && string.IsNullOrWhiteSpace(it.Request.Statement) != it.Request.NoStatement,
                "须听取当事人的陈述和申辩。请记录其内容，或确认未提出，二者只填一项。"
            )
            {
                Field = "statement",
            },
            new(
                "not-handed-over",
                "事后录入的，有当场制作的决定书和清单",
                "行政强制法第二十四条",
                it => it.Request.IsEnteredLater(it.Today) && it.Request.FileIds is null or [],
                "决定书和清单须当场制作并交付，不能事后补作。请上传当场制作的文书；没有制作的，应当启封后重新实施。"
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        var site = request.ToSite();
        var day = BeijingTime.DayOf(request.At);
        procedure.Things = [.. procedure.Things.Zip(request.Seals, (thing, seal) => thing with { Seal = seal.Trim() })];
        (procedure.InEffectAt, procedure.HaltedOn) = (request.At, request.HaltsDischarge ? day : null);
        procedure.HandedOverOn = request.Presence == PartyPresence.Absent || request.IsEnteredLater(work.Today) ? null : work.Today;
        procedure.AddFiles(stored);
        procedure.PlanInspection(day, facts.On(work.Today));
        await work.StartClock(Seizure.Term, day);
        await procedure.SyncEndDate(work, law);
        if (procedure.ApprovedAt is null)
            await work.StartClock(Seizure.Backfill, request.At);
        var evidence = await work.LoadEvidence();
        procedure.Number = (
            await procedure.RecordIssue(work.Issue(PaperCode.SeizureDecision, head => SeizurePapers.BuildDecision(work, procedure, evidence, site, head)))
        ).Number!;
        await work.Issue(PaperCode.SeizureRecord, _ => SeizurePapers.Record(work, procedure, request, site));
        procedure.State = procedure.ApprovedAt is null ? SeizureState.Unapproved : SeizureState.Seized;
        work.AddHistory(
            $"{(OnSite.IsBeforeApproval(request.At, procedure.ApprovedAt) ? "情况紧急，当场" : "实施")}{procedure.Word}，{site.Describe()}",
            request.Urgency
        );
        return null;
    }
}
