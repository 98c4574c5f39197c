namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>确认收到: further proof of a service through the party's pages. The day of service stays that of the arrival.</summary>
internal sealed class AcknowledgePaper(CaseServices services) : PaperAction<EmptyRequest>(services)
{
    protected override Rule<CaseWork>[] PaperRules =>
        [
            new(
                "nothing-to-acknowledge",
                "文书已经网上送达，还没有确认",
                "",
                it => it.Sheet.Service?.Portal is not { AcknowledgedAt: null },
                "这份文书不需要确认，或者已经确认过。"
            ),
        ];

    protected override Task<Refusal?> Execute(CaseWork work, Paper paper, EmptyRequest request)
    {
        paper.Service = paper.Service! with { Portal = paper.Service.Portal! with { AcknowledgedBy = work.Caller.Name, AcknowledgedAt = work.Now } };
        work.AddHistory($"当事人确认收到《{paper.Title}》{paper.Number}");
        return Task.FromResult<Refusal?>(null);
    }
}
