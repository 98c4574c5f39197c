namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>送达事先告知书: from the day of receipt the party may state its case and, where it was offered, ask for a hearing.</summary>
internal sealed class ServeNotice(CaseServices services, Rulebook book, FileStore files) : ServePaper(services, book, files)
{
    protected override bool AppliesTo(Paper paper) => paper.IsNotice();

    protected override Rule<CaseWork>[] PaperRules =>
        [
            .. base.PaperRules,
            new("notice-superseded", "告知书没有被新的取代", "", it => it.Case.Notice?.PaperId != it.Sheet.Id, "该告知书已被新的告知书取代，不能送达。"),
        ];

    protected override async Task<Refusal?> ApplyReceipt(CaseWork work, Paper paper, DateOnly received)
    {
        var caseFile = work.Case;
        caseFile.Notice = caseFile.Notice! with { ReceivedOn = received };
        await work.StartClock("statement", received, paper);
        if (caseFile.Notice.HearingOffered)
            await work.StartClock("hearing_request", received, paper);
        return null;
    }
}
