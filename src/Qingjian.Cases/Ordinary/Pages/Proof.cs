using Qingjian.Cases.Ordinary.Proof;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>The elements of a case grouped under a few headings, followed by the party's statement and its rectification, if there are any.</summary>
/// <param name="Point">What must be proven.</param>
/// <param name="Word">The label of the point.</param>
/// <param name="Items">What proves it.</param>
/// <param name="Missing">What is missing, e.g. 缺复查记录; null if the point is proven.</param>
internal sealed record Proof(ProofPoint Point, string Word, IReadOnlyList<ProofItem> Items, string? Missing)
{
    /// <summary>A heading is incomplete exactly when one of its elements has no evidence.</summary>
    public static IReadOnlyList<Proof> Of(Case caseFile, IReadOnlyList<ElementProof> elements, IReadOnlyList<CaseEvidence> evidence, IReadOnlyList<Paper> papers)
    {
        var proofs = elements.GroupBy(each => HeadOf(each.Element)).OrderBy(head => head.Key).Select(Gathered).ToList();
        if (caseFile.Defence is { Statement: not null } defence)
        {
            var sent = defence.FileIds.Select((id, at) => new ProofItem($"申辩材料{at + 1}", null, id));
            proofs.Add(Make(ProofPoint.Defence, sent.Concat(Beside(ProofPoint.Defence, "DOC19")), defence.Unanswered ? "待逐条复核" : null));
        }
        if (caseFile.Rectification is { } order)
            proofs.Add(Make(ProofPoint.Correction, Beside(ProofPoint.Correction, "DOC15"), order.ReinspectedOn is null ? "缺复查记录" : null));
        return proofs;

        IEnumerable<ProofItem> Beside(ProofPoint point, string code) =>
            [
                .. ProofItem.Of(caseFile, [.. evidence.Where(piece => piece.Point == point)]),
                .. from paper in papers
                where paper.Code == code && paper.CancelledReason is null
                select new ProofItem(paper.Title, $"/papers/{paper.Id}", null),
            ];
    }

    private static Proof Gathered(IGrouping<ProofPoint, ElementProof> head)
    {
        var gaps = head.Where(each => each.EvidenceIds.Count == 0).Select(each => each.Element.Name).ToList();
        return Make(head.Key, head.SelectMany(each => each.Items), gaps.Count == 0 ? null : $"缺证据：{string.Join('、', gaps)}");
    }

    private static Proof Make(ProofPoint point, IEnumerable<ProofItem> items, string? missing) => new(point, point.InChinese(), [.. items.Distinct()], missing);

    private static ProofPoint HeadOf(ViolationElement element) =>
        ViolationElement.Parse(element.Id).Code switch
        {
            "party" => ProofPoint.Party,
            "valid" => ProofPoint.Data,
            "when" => ProofPoint.Site,
            _ => ProofPoint.Violation,
        };
}
