namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>补正: an officer of the case corrects a slip of the pen in an issued paper by a new paper that names it. What changes the outcome is no slip: that
/// takes a new decision.</summary>
[Issues("COR", "COR-IN")]
internal class CorrectPaper(CaseOffice office) : ActOnPaper<CorrectPaper.Request>(office)
{
    /// <param name="Wrong">原文: the words as they stand in the paper.</param>
    /// <param name="Right">补正为.</param>
    /// <param name="Reason">Why.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(string Wrong, string Right, string Reason, long Version) : IAsk, IReasoned;

    protected override Refusal? Not(CaseWork work, Paper paper) =>
        Uncorrectable(paper)
        ?? (
            paper.IsDecision()
                ? Refusal.Of("decision-corrected-by-head", "决定书的补正由作出决定的负责人办理。")
                : work.OnlyHandlers("您不是本案的承办人，不能补正本案文书。")
        );

    protected static Refusal? Uncorrectable(Paper paper) =>
        paper.CancelledReason is not null ? Refusal.Of("paper-cancelled", "该文书已作废，不需要补正。")
        : paper.Code is "COR" or "COR-IN" ? Refusal.Of("correction-of-correction", "补正书有误的，请再次补正原文书。")
        : null;

    protected sealed override async Task<Refusal?> Do(CaseWork work, Paper paper, Request request)
    {
        var file = work.Case;
        if ((CaseGuards.Blank(request.Wrong, "wrong", "文书中有误的原文") ?? CaseGuards.Blank(request.Right, "right", "补正后的文字")) is { } blank)
            return blank;
        var (wrong, right) = (request.Wrong.Trim(), request.Right.Trim());
        if (wrong == right)
            return Refusal.OfField("nothing-corrected", "right", "补正后的文字与原文相同。");
        if (!Says(paper, wrong))
            return Refusal.OfField("not-in-paper", "wrong", $"《{paper.Title}》中没有这段文字，请照原文填写有误的文字。");
        // What the party was to get is corrected towards the party; an inner paper is corrected in the file.
        var correction = await work.Issue(
            paper.ForParty ? "COR" : "COR-IN",
            _ =>
                CorrectionPaper.Blocks(
                    paper.ForParty ? file.Party.Name : $"{file.Title}案卷",
                    paper.Title,
                    paper.Number,
                    paper.PrintedOn,
                    paper.ContentSha256,
                    wrong,
                    right,
                    request.Reason.Trim(),
                    work.Caller.Name,
                    file.Agency.Name,
                    work.Today
                ),
            paper.Id
        );
        work.Say($"补正《{paper.Title}》{paper.Number}（{correction.Number}）");
        return null;
    }

    // The words must stand in the paper as it was frozen, so that the correction can be held against it.
    private static bool Says(Paper paper, string words)
    {
        return PaperContent
            .FromJson(paper.Content)
            .Blocks.Any(block =>
                block switch
                {
                    Paragraph paragraph => Has(paragraph.Text),
                    Form form => form.Rows.SelectMany(row => row.Fields).Any(field => Has(field.Label) || Has(field.Value) || Has(field.Signature)),
                    DataTable table => table.Rows.Any(row => row.Any(Has)),
                    SignOff sign => Has(sign.Agency) || Has(PaperWords.Of(sign.Date)),
                    SignatureLines lines => lines.Lines.Any(Has),
                    _ => false,
                }
            );

        bool Has(string? text) => text?.Contains(words, StringComparison.Ordinal) == true;
    }
}
