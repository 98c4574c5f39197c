using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>法制审核 (DOC23, 办法30 arts 49-50): by a qualified legal reviewer who neither investigated nor reviewed.</summary>
[Issues(PaperCode.LegalReview)]
internal sealed class PassLegalReview(CaseServices services, IOfficers people) : CaseAction<PassLegalReview.Request>(services)
{
    public const string AdviceLabel = "座谈会、论证会记录或专家、法律顾问的书面意见";

    /// <param name="Items">The seven items, each passed or not, with a note.</param>
    internal sealed record Request(
        [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem> Items,
        [FormField("审核结论", MaxLength = FormFieldAttribute.Paragraphs)] string Opinion,
        long Version
    ) : IHasApprovalItems
    {
        /// <summary>The reviewer has compared each typed basis with the law: it is in force, and its articles and range are correct. Required for a case with a
        /// typed basis.</summary>
        [FormField("已对照原文：自填的依据有效，条款和幅度无误", Optional = true)]
        public bool ConfirmsTypedBasis { get; init; }

        /// <summary>The outside advice on which the review draws (办法30 art 51).</summary>
        [FormField(AdviceLabel, Optional = true)]
        public IReadOnlyList<string>? FileIds { get; init; }
    }

    protected override CaseRoleKind? Role => CaseRoleKind.LegalReviewer;

    protected override async Task<bool> IsOffered(CaseWork work) =>
        !work.Case.LegalReviewStands() || await Doubts.FindUnreviewed(work.Db, work.Case, work.Cancellation) is not null;

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.PaperFileEntered,
            new(
                "legal-unqualified",
                "审核人未被登记为未取得法律职业资格",
                "行政处罚法第五十八条第二款",
                async it => await people.FindPerson(it.Caller.PersonId, it.Cancellation) is { LegalStanding: LegalStanding.Unqualified },
                "初次从事法制审核的人员应当取得法律职业资格，人员档案登记您未取得该资格。请由其他法制审核人员办理；如登记有误，请管理员更正。"
            ),
            new(
                "legal-unregistered",
                "审核人的法制审核资格已经登记",
                "行政处罚法第五十八条第二款",
                async it => await people.FindPerson(it.Caller.PersonId, it.Cancellation) is not { LegalStanding: not null },
                "初次从事法制审核的人员应当取得法律职业资格，您的资格尚未登记。请管理员在人员档案中登记“法制审核资格”后再审核。"
            ),
            CaseRules.BasisCurrent,
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("typed-basis-unconfirmed", "自填的依据已经对照原文核对", "", it =>
                it.Case.HasTypedBasis() && !it.Request.ConfirmsTypedBasis
                    ? $"本案的{TypedBases.NeedsReview}。请对照原文核对后确认；如有误，请退回补充调查。"
                    : null
            )
            {
                Field = "confirmsTypedBasis",
            },
        ];

    public override bool Stands(Case caseFile) => caseFile.LegalReview is not null;

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if (await work.EnterFiles(request.FileIds) is { } why)
            return why;
        var (caseFile, items) = (work.Case, work.Approval!.Items);
        var card = (await people.FindPerson(work.Caller.PersonId, work.Cancellation))!;
        var qualification = $"{card.LegalStanding!.Value.InChinese()}（{card.LegalProof}）";
        var doubts = await Doubts.ListOpen(work.Db, caseFile, work.Cancellation);
        var paper = await work.Issue(PaperCode.LegalReview, _ =>
            ReviewOpinion.LegalReviewBlocks(caseFile, items, doubts, request.FileIds?.Count ?? 0, request.Opinion, work.Caller.Name, qualification, work.Today)
        );
        caseFile.LegalReview = Review.Of(work, request.Opinion, paper.Id) with { Qualification = qualification, ConfirmsTypedBasis = caseFile.HasTypedBasis() };
        work.AddHistory("法制审核通过", request.Opinion);
        return null;
    }
}
