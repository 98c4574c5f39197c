using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Papers;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>案件审查 (DOC17, 办法30 arts 38-40): six items, by somebody who did not investigate.</summary>
[Issues("DOC17")]
internal sealed class PassReview(CaseOffice office, PaperTrust trust) : ActOnCase<PassReview.Request>(office)
{
    /// <param name="Items">The six items of art 39, each passed or not, with a note.</param>
    /// <param name="Opinion">审查结论.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(IReadOnlyList<ReviewItem> Items, string Opinion, long Version) : IAsk;

    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.Reviewer;

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(!work.Case.Stands(work.Case.Review));

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        if (Items(request.Items, ReviewOpinion.ReviewItems) is { } wrong)
            return wrong;
        if (CaseGuards.Blank(request.Opinion, "opinion", "审查结论") is { } blank)
            return blank;
        var paper = await work.Issue("DOC17", _ => ReviewOpinion.Blocks(file, request.Items, request.Opinion, work.Caller.Name, work.Today));
        file.Review = new Review(request.Items, request.Opinion.Trim(), file.EvidenceVersion, paper.Id, work.Caller.PersonId, work.Caller.Name, work.Now);
        var awaited = file.Report!.Proposed.IsNone() ? [] : await trust.Missing(file, work.Stop);
        file.AwaitedRules = awaited.Count == 0 ? null : NameList.Of(awaited.Select(rule => rule.Digest));
        work.Say("审查通过", request.Opinion);
        return null;
    }

    /// <summary>Every item of the list must be there and passed; a file with a failed item is sent back instead.</summary>
    public static Refusal? Items(IReadOnlyList<ReviewItem> given, IReadOnlyList<string> wanted)
    {
        if (wanted.FirstOrDefault(name => given.All(i => i.Name != name)) is { } missing)
            return Refusal.OfField("review-item", "items", $"“{missing}”一项没有审核结论，请逐项填写。");
        return given.FirstOrDefault(i => !i.Passed) is { } failed
            ? Refusal.OfField("review-failed", "items", $"“{failed.Name}”一项不符合要求，不能通过；请退回补充调查并写明理由（生态环境行政处罚办法第四十条）。")
            : null;
    }
}
