using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Choosing;
using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>法制审核 (DOC23, 办法30 arts 49-50): by a qualified legal reviewer who neither investigated nor reviewed.</summary>
[Issues("DOC23")]
internal sealed class PassLegalReview(CaseOffice office, IOfficers people) : ActOnCase<PassLegalReview.Request>(office)
{
    private const string Rule = "初次从事法制审核的人员应当取得法律职业资格（行政处罚法第五十八条第二款）";

    /// <param name="Items">The seven items, each passed or not, with a note.</param>
    /// <param name="Opinion">审核结论.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Strict">Refuses a reviewer of whose qualification the register says nothing. Without it the file shows that as missing.
    /// Holds the items as strictly as <see cref="PassReview.Request.Strict"/>.</param>
    internal sealed record Request(IReadOnlyList<ReviewItem> Items, string Opinion, long Version, bool Strict = false) : ITicked
    {
        /// <summary>He has held each typed basis against the law: it is in force, and articles and range are right. A case with one needs it.</summary>
        public bool ConfirmsTypedBasis { get; init; }

        bool ITicked.Lenient() => !Strict;
    }

    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.LegalReviewer;

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(!work.Case.LegalReviewStands());

    protected override async Task<Refusal?> Not(CaseWork work) =>
        await people.Person(work.Caller.PersonId, work.Stop) is { LegalStanding: LegalStanding.Unqualified }
            ? Refusal.Of("legal-unqualified", $"{Rule}，人员档案登记您未取得该资格。请由其他法制审核人员办理；登记有误的，请管理员更正。")
            : null;

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (file, items) = (work.Case, work.Approval!.Items);
        if (CaseGuards.Blank(request.Opinion, "opinion", "审核结论") is { } blank)
            return blank;
        if (file.HasTypedBasis() && !request.ConfirmsTypedBasis)
            return Refusal.OfField(
                "typed-basis-unconfirmed",
                "confirmsTypedBasis",
                $"本案的{TypedBases.NeedsReview}。请对照原文核对后确认；有误的请退回补充调查。"
            );
        var qualification = await people.Person(work.Caller.PersonId, work.Stop) is { LegalStanding: { } standing } card
            ? $"{standing.InChinese()}（{card.LegalProof}）"
            : null;
        if (qualification is null && (request.Strict || work.Strict))
            return Refusal.Of("legal-unregistered", $"{Rule}，您的资格还没有登记。请管理员在人员档案中登记“法制审核资格”后再审核。");
        var paper = await work.Issue("DOC23", _ => ReviewOpinion.Legal(file, items, request.Opinion, work.Caller.Name, qualification, work.Today));
        file.LegalReview = Review.Of(work, request.Opinion, paper.Id) with { Qualification = qualification, ConfirmsTypedBasis = file.HasTypedBasis() };
        work.Say("法制审核通过", request.Opinion);
        return null;
    }
}
