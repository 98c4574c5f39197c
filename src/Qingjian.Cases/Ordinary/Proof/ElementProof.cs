using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary.Proof;

/// <summary>An element with the evidence that proves it and was not excluded since; none is a gap. Every count of what is proven comes from here.</summary>
internal sealed record ElementProof(ViolationElement Element, IReadOnlyList<string> EvidenceIds)
{
    /// <summary>The same evidence as a page names it.</summary>
    public IReadOnlyList<ProofItem> Items { get; init; } = [];

    /// <summary>Ids of all evidence of the case that could prove it.</summary>
    public IReadOnlyList<string> Fitting { get; init; } = [];

    /// <summary>For each piece of evidence that counts without an officer's tick, the reason why, by evidence id.</summary>
    public IReadOnlyDictionary<string, string> Presumed { get; init; } = new Dictionary<string, string>();

    /// <summary>The step name under which the reason for missing evidence is stored in <see cref="Forgone"/>, without an article.</summary>
    public string Step() => $"就“{Element.Name}”另行取证";

    /// <summary>Whether the officers have recorded why the element needs no separate evidence.</summary>
    public bool IsExplained(Case caseFile) => !Element.Measured && caseFile.Forgone.Exists(each => each.Step == Step());

    /// <summary>Whether the element is measured or observed, so that a record or report would prove it without a tick, yet none does and no reason is
    /// recorded.</summary>
    public bool IsPlainGap(Case caseFile) =>
        EvidenceIds.Count == 0 && Element.ShownBy.Contains(EvidenceSort.Report) && !IsExplained(caseFile) && !(Element.Measured && Fitting.Count == 0);

    /// <summary>Matches evidence to elements. A piece that the officers reviewed proves what they ticked; any other piece proves what its sort
    /// implies.</summary>
    /// <param name="caseFile">The case.</param>
    /// <param name="elements">What it has to prove.</param>
    /// <param name="validEvidence">Its evidence without what was excluded.</param>
    /// <param name="interviewed">Ids of the records that hold an interview.</param>
    /// <param name="stated">The elements that records and photos state, each with the id of that record or photo.</param>
    /// <param name="links">The ticks; null before any.</param>
    public static IReadOnlyList<ElementProof> Of(
        Case caseFile,
        IReadOnlyList<ViolationElement> elements,
        IReadOnlyList<CaseEvidence> validEvidence,
        IReadOnlyList<string> interviewed,
        IReadOnlySet<(string OriginId, string ElementId)> stated,
        EvidenceLinks? links
    )
    {
        var ticks = (links?.Links ?? []).ToLookup(link => link.EvidenceId, link => link.ElementId);
        return
        [
            .. from element in elements
            let fitting = validEvidence.Where(element.Fits).ToList()
            let pieces = fitting.FindAll(piece => WasReviewed(piece) ? ticks[piece.Id].Contains(element.Id) : FindMatchingSort(piece, element) is not null)
            select new ElementProof(element, pieces.ConvertAll(piece => piece.Id))
            {
                Items = ProofItem.FromEvidence(caseFile, pieces),
                Fitting = fitting.ConvertAll(piece => piece.Id),
                Presumed = pieces
                    .Where(piece => !WasReviewed(piece))
                    .ToDictionary(piece => piece.Id, piece => DescribePresumption(FindMatchingSort(piece, element)!.Value)),
            },
        ];

        bool WasReviewed(CaseEvidence piece) => ticks.Contains(piece.Id) || piece.Ordinal <= links?.Seen;

        EvidenceSort? FindMatchingSort(CaseEvidence piece, ViolationElement element) =>
            stated.Contains((piece.OriginId, element.Id))
                ? EvidenceSort.Stated
                : element
                    .ShownBy.Where(sort => sort == EvidenceSort.Interview ? IsInterview(piece) : IsOfSort(piece, sort))
                    .Cast<EvidenceSort?>()
                    .FirstOrDefault();

        bool IsInterview(CaseEvidence piece) =>
            piece.Point is null or ProofPoint.Violation or ProofPoint.Site
            && (piece.Kind is EvidenceKind.Testimony or EvidenceKind.PartyStatement || interviewed.Contains(piece.OriginId));
    }

    /// <summary>Names the elements of some violations that have no evidence, the party among them; null where there are none.</summary>
    public static string? DescribeGaps(IEnumerable<ElementProof> proofs, IEnumerable<Violation> violations)
    {
        var numbers = violations.Select(one => one.Number).ToHashSet();
        var gaps = proofs
            .Where(each => each.EvidenceIds.Count == 0)
            .Where(each => each.Element.Id == "party" ? numbers.Count > 0 : numbers.Contains(ViolationElement.Parse(each.Element.Id).Violation))
            .Select(each => $"“{each.Element.Name}”");
        return string.Concat(gaps) is { Length: > 0 } names ? names : null;
    }

    private static string DescribePresumption(EvidenceSort sort) =>
        sort switch
        {
            EvidenceSort.Identity => "登记时注明其证明当事人身份",
            EvidenceSort.Violation => "登记时注明其证明违法行为",
            EvidenceSort.Data => "登记时注明其证明数据有效",
            EvidenceSort.Correction => "是复查或改正的记录",
            EvidenceSort.Record => "笔录记载了检查的时间、地点和所见",
            EvidenceSort.Site => "是现场情况或有关人员的陈述",
            EvidenceSort.Verdict => "判定记录写有时段、数值和限值",
            EvidenceSort.Report => "是监测报告",
            EvidenceSort.Stated => "现场检查时记录了该项",
            _ => "是询问的记录",
        };

    // The results of a sample's report and the readings on site were judged against the registered limit, as automatic data are.
    private static bool IsOfSort(CaseEvidence piece, EvidenceSort sort) =>
        sort == SortOf(piece) || (sort == EvidenceSort.Verdict && piece.Origin is "report" or "reading");

    // A photo may show a badge or a licence, so it counts only for what an officer ticks.
    private static EvidenceSort? SortOf(CaseEvidence piece) =>
        piece switch
        {
            { Point: ProofPoint.Party } => EvidenceSort.Identity,
            { Point: ProofPoint.Data } => EvidenceSort.Data,
            { Point: ProofPoint.Correction } => EvidenceSort.Correction,
            { Point: ProofPoint.Defence } => null,
            { Origin: "verdict" } => EvidenceSort.Verdict,
            { MonitoringReport: true } => EvidenceSort.Report,
            { Kind: EvidenceKind.SiteRecord } => EvidenceSort.Record,
            { Point: ProofPoint.Violation } => EvidenceSort.Violation,
            { Point: ProofPoint.Site } or { Kind: EvidenceKind.Testimony or EvidenceKind.PartyStatement } => EvidenceSort.Site,
            _ => null,
        };
}
