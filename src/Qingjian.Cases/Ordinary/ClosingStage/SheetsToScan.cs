using Qingjian.Cases.Ordinary.Interviews;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Platform.Documents.SignedCopies;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>Finds the blank receipts and the interviews in a stack of scans. The steps that take them check their own rules.</summary>
internal sealed class SheetsToScan(MattersDb db, CasePapers casePapers) : ILooseSheets
{
    private const string InterviewTitle = "调查询问笔录";

    public async Task<IReadOnlyList<SheetToScan>> Find(IReadOnlyList<string> codes, IReadOnlyList<Paper> papers, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.ReadCases))
            return [];
        var sheets = new List<SheetToScan>();
        foreach (var code in codes)
            if (
                await (
                    code.Split('-') switch
                    {
                        [LooseSheet.ReceiptKind, { Length: PublicSite.DigitsShown } digest] => FindReceipt(code, digest, ct),
                        [LooseSheet.InterviewKind, var id, _] => FindInterview(code, id, ct),
                        _ => Task.FromResult<SheetToScan?>(null),
                    }
                ) is
                { } sheet
            )
                sheets.Add(sheet);
        var ownerIds = papers.Select(paper => paper.OwnerId).Distinct().ToList();
        var waiting = db.Set<CaseInterview>().AsNoTracking().Where(each => ownerIds.Contains(each.CaseId) && each.State == InterviewState.Signing);
        foreach (var interview in await waiting.OrderBy(each => each.Id).ToListAsync(ct))
            if (await DescribeInterview(interview.BuildSheetCode()!, interview, ct) is { } sheet)
                sheets.Add(sheet);
        return [.. sheets.DistinctBy(sheet => sheet.Code)];
    }

    private async Task<SheetToScan?> FindReceipt(string code, string digest, CancellationToken ct)
    {
        var papers = db.Set<Paper>().AsNoTracking().WithCheckCode(digest).Where(paper => paper.ForParty);
        if (await papers.OrderBy(paper => paper.Id).FirstOrDefaultAsync(ct) is not { } served)
            return null;
        return new(code, "送达回证", Number: null, served.PrintedOn, $"《{served.Title}》{served.Number}", await casePapers.FindProofStep(served, ct));
    }

    private async Task<SheetToScan?> FindInterview(string code, string id, CancellationToken ct) =>
        await db.Set<CaseInterview>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } interview
            ? await DescribeInterview(code, interview, ct)
            : null;

    private async Task<SheetToScan?> DescribeInterview(string code, CaseInterview interview, CancellationToken ct) =>
        await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == interview.CaseId, ct) is { } caseFile
            ? new(
                code,
                InterviewTitle,
                interview.Number,
                BeijingTime.DayOf(interview.Text.To ?? interview.BegunAt),
                interview.Text.Person,
                BuildStep(code, interview, caseFile)
            )
            : null;

    private Outcome<ScanStep> BuildStep(string code, CaseInterview interview, Case caseFile)
    {
        if (interview.State is InterviewState.Filed or InterviewState.Dropped)
            return Refusal.Of("interview-fixed", $"该笔录{interview.State.InChinese()}，不能再上传。");
        if (code != interview.BuildSheetCode())
            return Refusal.Of("interview-changed", "该页是退回修改以前打印的，请上传重新打印并签名的笔录。");
        if (!db.Caller.May(Permission.InvestigateCases) || !db.Caller.IsAmong(caseFile.Investigators.Select(each => each.PersonId)))
            return Refusal.OfCaller("not-handler", "询问笔录由本案的承办人上传。");
        return new ScanStep(
            $"/api/interviews/{interview.Id}/file",
            interview.Version,
            "fileIds",
            [
                new("proves", "证明内容", InterviewFactSource.DraftProves(caseFile, interview), IsRequired: true),
                new("refused", "被询问人拒绝签名的情况", "", IsRequired: false),
            ]
        );
    }
}
