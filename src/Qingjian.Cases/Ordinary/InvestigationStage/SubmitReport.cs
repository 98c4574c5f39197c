using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Cases.Ordinary.Rounds;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>提交调查报告 (DOC16, 办法30 art 38): facts, evidence, basis and the confirmed amount go to review together.</summary>
[Issues(PaperCode.InvestigationReport)]
internal sealed class SubmitReport(
    CaseServices services,
    CaseLaw law,
    Mandates mandates,
    PenaltyRules penalties,
    OneFine oneFine,
    ICrimeHints hints,
    FurtherBasis furtherBasis,
    RoundRules rounds,
    PartyStanding standing,
    GroundsOnFile groundsOnFile
) : CaseAction<SubmitReport.Request>(services)
{
    /// <param name="Warning">Whether a warning is proposed.</param>
    /// <param name="WithFine">Whether the assessed amount is proposed as a fine; for several violations, their sum.</param>
    /// <param name="Other">Further kinds from <see cref="PenaltyKinds"/>.</param>
    /// <param name="OtherBasis">Article for the kinds which the chosen basis does not provide for, e.g. 固体废物污染环境防治法第102条.</param>
    internal sealed record Request(
        [FormField("调查经过", MaxLength = FormFieldAttribute.Paragraphs, From = ReportFact.Course)] string Course,
        [FormField("调查结论", MaxLength = FormFieldAttribute.Paragraphs, From = ReportFact.Conclusion)] string Conclusion,
        [FormField("建议警告", Optional = true, From = ReportFact.Warning)] bool Warning,
        [FormField("建议罚款", Optional = true, From = ReportFact.FineAssessed)] bool WithFine,
        [FormField("其他处罚种类", Optional = true, From = ReportFact.Returned)] IReadOnlyList<string> Other,
        [FormField("案情疑难复杂，涉及多个法律关系（须法制审核）", Optional = true, From = ReportFact.Returned)] bool Complex,
        [FormField("涉及重大公共利益（须法制审核）", Optional = true, From = ReportFact.Returned)] bool PublicInterest,
        long Version,
        [FormField("警告或其他种类的依据", Optional = true, Hint = "所选档次未规定该种类，须另有依据，例如“某法第10条第1款”。", From = ReportFact.Returned)]
            string? OtherBasis = null
    ) : IRequest
    {
        /// <summary>Unlawful gains that are to be confiscated, yuan.</summary>
        [FormField("没收违法所得（元）", Optional = true, From = ReportFact.Returned)]
        public Money? Confiscated { get; init; }

        /// <summary>How that amount was established; report, notice and decision print it.</summary>
        [FormField(
            "违法所得的认定",
            MaxLength = 1000,
            Optional = true,
            Code = "gains-unfound",
            Hint = "请填写所得的款项、算法和证据，内容将写入调查报告、告知书和决定书。",
            From = ReportFact.Returned
        )]
        public string? GainsFound { get; init; }

        /// <inheritdoc cref="Penalty.Restituted"/>
        [FormField("另有依法应当退赔的数额（元）", Optional = true, Hint = "应当退赔的部分不没收；没有时不填。", From = ReportFact.Returned)]
        public Money? Restituted { get; init; }

        /// <inheritdoc cref="Penalty.Goods"/>
        [FormField(
            "没收的财物",
            MaxLength = 500,
            Optional = true,
            Code = "goods",
            Hint = "请填写名称和数量，如“2蒸吨燃煤锅炉1台”，内容将写入告知书和决定书。",
            From = ReportFact.Returned
        )]
        public string? Goods { get; init; }

        /// <inheritdoc cref="Penalty.Licence"/>
        [FormField("暂扣或吊销的证件", Optional = true, Code = "licence", Hint = "请填写名称和编号，内容将写入告知书和决定书。", From = ReportFact.Returned)]
        public string? Licence { get; init; }

        /// <inheritdoc cref="Penalty.Period"/>
        [FormField(
            "暂扣、停产停业或禁止的期限",
            MaxLength = 20,
            Optional = true,
            Hint = "例如“一年”。条文已规定确定的期限时不填。",
            From = ReportFact.Returned
        )]
        public string? Period { get; init; }

        /// <inheritdoc cref="Penalty.WithinDays"/>
        [FormField(
            "履行期限（日）",
            Min = 1,
            Max = 730,
            Optional = true,
            Hint = "自收到决定书之日起计算。交出财物或证件可以不填，按通常期限写入决定书；拆除须填写。",
            From = ReportFact.Returned
        )]
        public int? WithinDays { get; init; }

        /// <inheritdoc cref="SetAsideCause.Reason"/>
        [FormField(HigherFine.Label, MaxLength = 500, Optional = true)]
        public string? LowerFine { get; init; }

        /// <summary>Why a penalty that the article orders is not proposed, by its step, e.g. 没收违法所得.</summary>
        public IReadOnlyList<Excuse>? Forgone { get; init; }

        /// <inheritdoc cref="Penalty.Instead"/>
        [FormField("改报其他机关决定", Optional = true, From = ReportFact.Returned)]
        public bool Instead { get; init; }

        /// <summary>Why an element needs no evidence of its own, by its id.</summary>
        public IReadOnlyList<Excuse>? Unproven { get; init; }

        /// <summary>Why this is a different act from the likely duplicates shown on the case.</summary>
        [FormField(OneFine.Label, MaxLength = 500, Optional = true)]
        public string? AnotherAct { get; init; }

        /// <inheritdoc cref="Report.ReviewRule"/>
        [FormField(
            "要求法制审核的其他规定",
            Optional = true,
            Hint = "如地方性法规或本局的审核目录要求审核本案，请填写名称和条款。",
            From = ReportFact.Returned
        )]
        public string? ReviewRule { get; init; }

        /// <inheritdoc cref="Report.Ended"/>
        [FormField("违法行为已经改正或终止，没有需要改正的事项", Optional = true, Hint = "勾选后，决定书不再责令改正。", From = ReportFact.Returned)]
        public bool Ended { get; init; }

        [FormField(PartyStanding.Label, Optional = true, From = PartyFact.Status)]
        public PartyStatus? PartyStatus { get; init; }
    }

    /// <param name="Of">What is left out.</param>
    /// <param name="Reason">Why; the report prints it.</param>
    internal sealed record Excuse(string Of, string Reason);

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.PartySettled,
            .. standing.Rules,
            ResultChanges.Reviewed,
            .. CaseRules.Officers,
            RecusalRules.SiteRequestsEntered,
            new("visit-out", "补充调查的任务已经反馈", "生态环境行政处罚办法第三十七条", async it =>
                (await RequestVisit.ListPendingVisits(it)).FirstOrDefault(each => each.Purpose == VisitPurpose.Supplement) is { } visit
                    ? $"补充调查的任务{visit.TaskNumber}尚未反馈，调查尚未终结；如不再需要，请先排除该任务。"
                    : null
            ),
            .. CaseRules.Investigated,
            new(
                "permit-unstated",
                "按超过许可排污处罚的，违法事实写明排污许可证的规定",
                "生态环境行政处罚办法第五十六条",
                it =>
                    it.Case.Results is not null
                    && it.Case.Violations().Any(one => one.CauseCode == RivalCauses.OverPermit && !one.Facts.Contains("许可", StringComparison.Ordinal)),
                "案由是超过排污许可证规定排放，违法事实却未提到许可证。请查看许可证，在违法事实中写明许可排放浓度；如许可证未载明，请改选超标排放的依据。"
            ),
            new(
                "daily-unproven",
                "按日连续处罚有拒不改正的证据",
                "按日连续处罚办法第十六条",
                async it => it.Case.Daily is not null && (await it.LoadEvidence()).All(one => one.Origin == "paper" || one.IsBackground()),
                "按日连续处罚须有拒不改正的证据，请登记复查笔录、监测报告等证据。"
            ),
            Jurisdiction.NotTakenAway,
            CaseRules.BasisCurrent,
            new("basis-stale", "案由、行为日期和依据目录在选定依据以后没有变更", "", it =>
                it.Case.Violations().FirstOrDefault(one => !law.IsBasisValid(one, it.Today)) is { } stale
                    ? it.Case.PrefixViolation(stale.Number, "案由、行为日期或依据目录已经变更，请重新选定法律依据。")
                    : null
            ),
            PenaltyRules.MonitorReviewed,
            CaseRules.RequireNoOpenHint(hints),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            PartyStanding.Confirmed.For<CaseRequest<Request>>(it => it.Request.PartyStatus),
            new("fine-barred", "人民法院已经判处罚金的，不再罚款", "行政处罚法第三十五条", async it =>
                it.Request.WithFine ? await it.Work.CheckFineAllowed() : null
            )
            {
                Field = "withFine",
            },
            new("seizure-owed", "应当查封、扣押的，已经提请或写明理由", "查封扣押办法第四条", async it =>
                it.Request is { Warning: false, WithFine: false, Other.Count: 0 }
                    ? null
                    : mandates.ListOpen(it.Case, await it.Work.SubProcedures(), it.Today).FirstOrDefault(each => each.BeforeReport)?.Why
            ),
            .. ProposedFines.Rules.Select(rule =>
                rule.For<CaseRequest<Request>>(async it =>
                    (new(it.Request.Warning, Fine: null, it.Request.Other), it.Request.WithFine, it.Case, await CaseGround.ListGrounds(it.Work))
                )
            ),
            new("penalty-kind", "处罚种类是法定的", "行政处罚法第九条", it =>
                PenaltyKinds.FindUnknownKind(it.Request.Other) is { } unknown ? $"没有处罚种类“{unknown}”，请从列表中选择。" : null
            )
            {
                Field = "other",
            },
            new(
                "confiscation",
                "没收的数额大于零，精确到分",
                "",
                it =>
                    it.Request.Confiscated is { } gains && (gains <= Money.Zero || !gains.IsWholeFen || !it.Request.Other.Contains(PenaltyKinds.Confiscation)),
                "没收的数额须大于零、精确到分，并同时勾选“没收违法所得”。"
            )
            {
                Field = "confiscated",
            },
        ];

    protected override IEnumerable<RuleHeading> ResultRules => ProposalRules.Select(rule => rule.For<CaseWork>(Proposal.Latest));

    public override bool Stands(Case caseFile) => caseFile.Report is { PaperId: not ExternalReference.Id };

    private Rule<Proposal>[] ProposalRules =>
        [
            .. penalties.Content.Select(rule => rule.Field == "fine" ? rule with { Field = "withFine" } : rule),
            .. PenaltyRules.Particulars,
            new("penalty-condition", "另有条件或须由其他机关决定的处罚种类，写明了依据", "", it =>
                ListUncitedKinds(it) is [_, ..] uncitedKinds && ListUnprovidedKinds(it).Count == 0
                    ? $"{CaseText.CiteBasis(it.Case.PunishedViolations(it.Penalty))}规定的{string.Join("、", uncitedKinds)}另有条件，或不由本机关自行决定。如条件成立，请在“选定法律依据”中认定；"
                        + "如须报政府批准或由其他机关决定，请在作出决定后“移送其他机关”；如已经批准或本机关即为有权机关，请填写所依据的条款。"
                    : null
            )
            {
                Field = "other",
            },
            new("penalty-basis", "每一种处罚都有条款规定", "行政处罚法第四条", it =>
                ListUncitedKinds(it) is [_, ..]
                    ? $"所选依据{CaseText.CiteBasis(it.Case.PunishedViolations(it.Penalty))}未规定{string.Join("、", ListUnprovidedKinds(it))}。"
                        + "如确有其他条款规定，请填写法律名称和条款，例如“某法第10条第1款”；如没有，请取消勾选。"
                    : null
            )
            {
                Field = "otherBasis",
            },
            new(
                "no-alternative",
                "条文允许择一的，才改报其他机关",
                "",
                it => it.Penalty.Instead && (it.Penalty.IsNone() || OrderedPenalties.ListReplacedKinds(law, it.Case, it.Penalty, it.Work.Today).Count == 0),
                "所选依据和已认定的情形下，没有可择一改报其他机关的处罚，请取消勾选。"
            )
            {
                Field = "instead",
            },
            new("either-or", "条文规定二者择一的，不同时建议", "", it =>
                it.Penalty.Instead && OrderedPenalties.ListReplacedKinds(law, it.Case, it.Penalty, it.Work.Today).Find(it.Penalty.HasKind) is { } replacedKind
                    ? $"条文规定二者择一：如改报其他机关，则不能同时建议{replacedKind}。请取消其中一项。"
                    : null
            )
            {
                Field = "instead",
            },
            groundsOnFile.StillHold,
            penalties.NothingOmitted,
            penalties.PersonsFiled,
            penalties.SamplingEntered,
            penalties.ElementsProven,
            .. penalties.FinedOnce,
            .. penalties.Grounds.Rules,
            rounds.NotHeavier,
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var (evidence, grounds) = (await work.LoadEvidence(), await groundsOnFile.EnterChildPardons(work));
        var proposed = BuildProposal(work, request, grounds);
        caseFile.NoteLatePlea();
        await RecordExcuses(work, request, proposed, await penalties.LoadProofs(work));
        if (UserInput.Optional(request.AnotherAct) is not null)
            await oneFine.RecordExplanation(caseFile, request.AnotherAct, work.Cancellation);
        HigherFine.RecordReason(new(work, proposed), request.LowerFine);
        if (await ProposalRules.Check(new(work, proposed)) is { } why)
            return why;
        proposed = OrderedPenalties.WithReferred(law, caseFile, proposed, work.Today);
        var paper = await work.Issue(PaperCode.InvestigationReport, _ =>
            InvestigationReport.Blocks(caseFile, evidence, request.Course, request.Conclusion, proposed, grounds, work.Today)
        );
        await work.AskToSign(paper, "调查人员", caseFile.Investigators.Select(each => each.PersonId));
        caseFile.Report = new Report(
            request.Course.Trim(),
            request.Conclusion.Trim(),
            proposed,
            request.Complex,
            request.PublicInterest,
            paper.Id,
            work.Caller.Name,
            work.Now
        )
        {
            Ended = request.Ended,
            ReviewRule = UserInput.Optional(request.ReviewRule),
            PardonDoubt = proposed.IsNone() ? PardonDoubts.Find(caseFile, grounds) : null,
            Doubts = [.. await Doubts.ListDoubts(work, proposed, request.Ended), .. await penalties.Grounds.ListDoubts(new(work, proposed))],
        };
        (caseFile.Review, caseFile.SentBack) = (null, false);
        work.AddHistory($"提交调查报告，建议{CaseText.PenaltyLine(proposed)}");
        return null;
    }

    private Penalty BuildProposal(CaseWork work, Request request, IReadOnlyList<CaseGround> grounds)
    {
        var caseFile = work.Case;
        var proposed = ProposedFines.ApplyFines(new(request.Warning, Fine: null, request.Other), request.WithFine, caseFile, grounds) with
        {
            Confiscated = request.Confiscated,
            GainsFound = request.Other.Contains(PenaltyKinds.Confiscation) ? UserInput.Optional(request.GainsFound) : null,
            Restituted = request.Other.Contains(PenaltyKinds.Confiscation) ? request.Restituted : null,
            Goods = request.Other.Contains(PenaltyKinds.Goods) ? TrimPhrase(request.Goods) : null,
            Licence = request.Other.Any(PenaltyKinds.TakesLicence) ? TrimPhrase(request.Licence) : null,
            Instead = request.Instead,
        };
        var punished = caseFile.PunishedViolations(proposed);
        var parts = proposed.Parts?.Zip(caseFile.Violations(), (part, one) =>
            part with
            {
                Kinds =
                [
                    .. proposed
                        .ListKinds()
                        .Where(kind => law.ListCarryingKind(punished, kind, caseFile.HasDefiedOrder(), work.Today).Any(each => each.Number == one.Number)),
                ],
            }
        );
        return PenaltyTerms.WithTerms(caseFile, proposed, request.Period, request.WithinDays) with
        {
            OtherBasis = furtherBasis.Compose(new(work, proposed), request.OtherBasis) ?? caseFile.Daily?.Basis,
            Parts = parts?.ToList(),
        };

        static string? TrimPhrase(string? typed) => UserInput.Optional(typed?.Trim().TrimEnd('。', '；'));
    }

    private List<string> ListUncitedKinds(Proposal it) => furtherBasis.ListCited(it).Count > 0 ? [] : furtherBasis.ListDisallowedKinds(it);

    private List<string> ListUnprovidedKinds(Proposal it) =>
        furtherBasis.ListDisallowedKinds(it).FindAll(kind => !it.Case.PunishedViolations(it.Penalty).Any(one => law.ProvidesKind(one, kind, it.Work.Today)));

    // Stores the reasons for what is actually omitted. A reason from a returned report is dropped once the omission that it excused no longer exists.
    private async Task RecordExcuses(CaseWork work, Request request, Penalty proposed, IReadOnlyList<ElementProof> proofs)
    {
        var (caseFile, procedures) = (work.Case, await work.SubProcedures());
        var earlierExcuses = caseFile.Forgone;
        caseFile.Forgone = [];
        var (allMandates, openMandates) = (
            mandates.ListOwedPenalties(caseFile, procedures, work.Today),
            mandates.ListOwed(caseFile, proposed, procedures, work.Today)
        );
        var metSteps = allMandates.Select(each => each.Step).Except(openMandates.Select(each => each.Step));
        var settledSteps = metSteps.Concat(proofs.Where(each => each.EvidenceIds.Count > 0).Select(each => each.Step())).ToHashSet();
        caseFile.Forgone = earlierExcuses.FindAll(each => !settledSteps.Contains(each.Step));
        foreach (var mandate in openMandates.Where(each => each.Kinds.Count > 0))
            if (FindReason(request.Forgone, mandate.Step) is { } reason)
                work.Forgo(mandate.Step, mandate.Article, reason);
        foreach (var gap in proofs.Where(each => each is { EvidenceIds.Count: 0, Element.Measured: false }))
            if (FindReason(request.Unproven, gap.Element.Id) is { } reason)
                work.Forgo(gap.Step(), "", reason);

        static string? FindReason(IReadOnlyList<Excuse>? given, string subject) =>
            given?.FirstOrDefault(each => each?.Of == subject && !string.IsNullOrWhiteSpace(each.Reason))?.Reason;
    }
}
