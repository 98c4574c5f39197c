namespace Qingjian.Cases.Ordinary;

/// <summary>补正: an officer of the case corrects a clerical error in an issued paper by a new paper that names it. A change to the outcome is no clerical error:
/// it takes a new decision.</summary>
[Issues(PaperCode.Correction, PaperCode.InternalCorrection)]
internal class CorrectPaper(CaseServices services) : PaperAction<CorrectPaper.Request>(services)
{
    private const string Article = "生态环境行政处罚办法第八十五条";

    /// <param name="Wrong">原文: the words as they stand in the paper.</param>
    /// <param name="Reason">Why.</param>
    internal sealed record Request(
        [FormField("有误的原文", MaxLength = FormFieldAttribute.Paragraphs, Hint = "按文书原文填写；系统会核对文书中确有该段文字。")] string Wrong,
        [FormField("补正为", MaxLength = FormFieldAttribute.Paragraphs)] string Right,
        [FormField("补正的理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason,
        long Version
    ) : IRequest, IHasReason;

    protected override Rule<CaseWork>[] PaperRules =>
        [
            .. CorrectableRules,
            new("decision-corrected-by-head", "不是决定书", "", it => it.Sheet.IsDecision(), "决定书的补正由作出决定的负责人办理。"),
            CaseRules.Handler,
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("nothing-corrected", "补正后的文字与原文不同", "", it => it.Request.Wrong.Trim() == it.Request.Right.Trim(), "补正后的文字与原文相同。")
            {
                Field = "right",
            },
            new("not-in-paper", "文书中确有要补正的文字", "", it =>
                it.Work.Sheet is var paper && ListPassages(it) is [] ? $"《{paper.Title}》中没有这段文字，请照原文填写有误的文字。" : null
            )
            {
                Field = "wrong",
            },
            new Rule<CaseRequest<Request>>("changes-decision", "不改变当事人、违法事实、依据、处理内容、数额和期限", Article, it =>
                ListPassages(it).Select(passage => DecisiveWords.NameChangedPart(it.Case, it.Work.Sheet, passage)).OfType<string>().FirstOrDefault() is { } part
                    ? $"补正只能改正文字错误，不能改变{part}。{DescribeLawfulWay(it.Work.Sheet)}"
                    : null
            )
            {
                Field = "right",
            }.When(it => StatesOutcome(it.Work.Sheet)),
            new Rule<CaseRequest<Request>>("figure-not-in-file", "补正后的日期和数量在案卷中有记载", Article, async it =>
                DecisiveWords.FindUnfoundedFigure(ListPassages(it), await ListFileTexts(it.Work)) is { } figure
                    ? $"案卷的证据和其他文书中没有“{figure}”，不能作为笔误补正。{DescribeLawfulWay(it.Work.Sheet)}"
                    : null
            )
            {
                Field = "right",
            }.When(it => StatesOutcome(it.Work.Sheet)),
        ];

    protected static readonly Rule<CaseWork>[] CorrectableRules =
    [
        new("paper-cancelled", "文书没有作废", "", it => it.Sheet.CancelledReason is not null, "该文书已作废，不需要补正。"),
        new(
            "correction-of-correction",
            "不是补正书本身",
            "",
            it => it.Sheet.Code is PaperCode.Correction or PaperCode.InternalCorrection,
            "如补正书有误，请再次补正原文书。"
        ),
    ];

    protected sealed override async Task<Refusal?> Execute(CaseWork work, Paper paper, Request request)
    {
        var caseFile = work.Case;
        var (wrong, right) = (request.Wrong.Trim(), request.Right.Trim());
        // The correction of a paper for the party is addressed to the party; that of an internal paper stays in the file.
        var correction = await work.Issue(
            paper.ForParty ? PaperCode.Correction : PaperCode.InternalCorrection,
            _ =>
                CorrectionPaper.BuildBlocks(
                    paper.ForParty ? caseFile.Party.Name : $"{caseFile.Title}案卷",
                    paper.Title,
                    paper.Number,
                    paper.PrintedOn,
                    paper.ContentSha256,
                    wrong,
                    right,
                    request.Reason.Trim(),
                    work.Caller.Name,
                    caseFile.Agency.Name,
                    work.Today
                ),
            paper.Id
        );
        work.AddHistory($"补正《{paper.Title}》{paper.Number}（{correction.Number}）");
        return null;
    }

    private static List<DecisiveWords.Passage> ListPassages(CaseRequest<Request> it) =>
        DecisiveWords.ListPassages(it.Work.Sheet, it.Request.Wrong.Trim(), it.Request.Right.Trim());

    // The notice of a monitoring result decides nothing, and has to follow a corrected report.
    private static bool StatesOutcome(Paper paper) =>
        paper.ForParty
            ? paper.Code != PaperCode.ResultNotice
            : paper.Code
                is PaperCode.InvestigationReport
                    or PaperCode.CaseReview
                    or PaperCode.StatementReview
                    or PaperCode.LegalReview
                    or PaperCode.DiscussionRecord;

    private static string DescribeLawfulWay(Paper paper) =>
        paper.IsDecision() || paper.Code == PaperCode.SpotPenaltyDecision
            ? "如决定确有错误，请“撤销决定”后重新办理；如只需降低数额，请“变更决定”。"
            : "如内容确有错误，请作废尚未送达的文书，或者退回后重新办理。";

    private static async Task<List<string>> ListFileTexts(CaseWork work)
    {
        var (caseFile, evidence) = (work.Case, await work.LoadEvidence());
        List<string> ownerIds = [.. caseFile.ListOwnerIds(), .. evidence.Where(piece => piece.Origin == "inspection").Select(piece => piece.OriginId)];
        var papers = await work
            .Db.Set<Paper>()
            .AsNoTracking()
            .Where(paper => ownerIds.Contains(paper.OwnerId) && paper.CancelledReason == null)
            .ToListAsync(work.Cancellation);
        return
        [
            caseFile.AllFacts(),
            .. caseFile.Violations().SelectMany(one => new[] { one.ActFrom, one.ActTo, one.FoundOn }).Select(day => PaperWords.Of(day)),
            .. evidence.SelectMany(piece => new[] { piece.Name, piece.Proves, PaperWords.Of(piece.TakenOn) }),
            .. papers.Where(paper => paper.Code is not (PaperCode.Correction or PaperCode.InternalCorrection)).SelectMany(DecisiveWords.ListTexts),
        ];
    }
}
