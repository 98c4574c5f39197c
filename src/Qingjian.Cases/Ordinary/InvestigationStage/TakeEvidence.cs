using Qingjian.Cases.Ordinary.HeldEvidence;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>调入已有材料: the officer ticks what the bureau already holds on the party, and the case refers to it. New evidence reopens a review.</summary>
internal sealed class TakeEvidence(CaseServices services, Holdings holdings) : CaseAction<TakeEvidence.Request>(services)
{
    /// <param name="Ids">Ids from the case's list of holdings.</param>
    internal sealed record Request(long Version, [FormField("本局已有的材料")] IReadOnlyList<string> Ids) : IRequest;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var ticked = (await holdings.ListUntaken(caseFile, work.Cancellation)).FindAll(each => request.Ids.Contains(each.Id));
        if (ticked.Count < request.Ids.Distinct().Count())
            return Refusal.OfField("no-holding", "ids", "部分材料不属于本案的当事人，或已经在案卷中，请刷新后重新选择。");
        List<EvidencePiece> pieces = [];
        foreach (var holding in ticked)
            pieces.AddRange(await holding.LoadPieces());
        var existingCount = await work.Db.Set<CaseEvidence>().CountAsync(each => each.CaseId == caseFile.Id, work.Cancellation);
        work.Db.AddRange(EvidencePiece.ToEvidenceRows(work.Db, caseFile, pieces, existingCount));
        caseFile.EvidenceVersion++;
        work.AddHistory($"登记证据：{string.Join('；', ticked.Select(each => each.Title))}");
        return null;
    }
}
