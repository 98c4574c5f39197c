namespace Qingjian.Cases.Ordinary;

/// <summary>送达事先告知书: from the day of receipt the party may state its case and, where it was offered, ask for a hearing.</summary>
internal sealed class ServeNotice(CaseServices services, Rulebook book, FileStore files) : ServePaper(services, book, files)
{
    protected override bool Fits(Paper paper) => paper.IsNotice();

    protected override Rule<CaseWork>[] PaperRules =>
        [
            .. base.PaperRules,
            new("notice-superseded", "告知书没有被新的取代", "", it => it.Case.Notice?.PaperId != it.Sheet.Id, "这份告知书已被新的告知书取代，不能送达。"),
        ];

    protected override async Task<Refusal?> Follow(CaseWork work, Paper paper, DateOnly received)
    {
        var file = work.Case;
        file.Notice = file.Notice! with { ReceivedOn = received };
        await work.Start("statement", received, paper);
        if (file.Notice.HearingOffered)
            await work.Start("hearing_request", received, paper);
        return null;
    }
}
