using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers;

/// <summary>A transfer goes out: with every material that the law wants, and the letter that lists them.</summary>
internal abstract class Deliver<T, TRequest>(CaseServices services, Materials materials) : SubProcedureAction<T, TRequest>(services)
    where T : Transfer
{
    /// <summary>Addresses it and issues the letter.</summary>
    protected abstract Task<Paper> Send(T procedure, TRequest request, IReadOnlyList<MaterialLine> lines, CaseWork work);

    /// <summary>What the delivery ends and starts.</summary>
    protected virtual Task<Refusal?> Follow(T procedure, CaseWork work) => TransferGuards.Done;

    protected sealed override async Task<Refusal?> Guard(T procedure, CaseWork work)
    {
        if (work.NotHandler() is { } other)
            return other;
        var missing = (await materials.Of(procedure, work.Cancellation)).Where(line => line.Missing).Select(line => line.Material.InChinese()).ToList();
        return missing.Count == 0
            ? null
            : Refusal.Of("materials-missing", $"移送材料尚缺{string.Join("、", missing)}（{CaseText.Article(materials.SetOf(procedure).Source)}）。请先补充材料。");
    }

    protected sealed override async Task<Refusal?> Execute(T procedure, TRequest request, CaseWork work)
    {
        var lines = await materials.Of(procedure, work.Cancellation);
        var letter = await Send(procedure, request, lines, work);
        procedure.Enclosures = [.. lines.SelectMany(line => line.Items), Enclosure.Of(TransferMaterial.Other, letter)];
        (procedure.Number, procedure.DeliveredAt) = (letter.Number!, work.Now);
        work.AddHistory($"移送{procedure.Recipient} {letter.Number}");
        return await Follow(procedure, work);
    }

    /// <summary>The police of the agency's own level get it, or those of the county where it happened.</summary>
    protected static string Area(Case caseFile, bool toCounty) => toCounty ? caseFile.Division[..6] : caseFile.Agency.Division;
}
