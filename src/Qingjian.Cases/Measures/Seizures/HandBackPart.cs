using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>登记部分领回 (强制法 art 28): returns the items of partial releases that have been served, while the other items stay seized.</summary>
internal sealed class HandBackPart(CaseServices services) : SubProcedureAction<Seizure, HandBack.Request>(services)
{
    protected override Task<bool> IsOffered(Seizure procedure, CaseWork work) => Task.FromResult(procedure.ListUnreturned().Count > 0);

    protected override async Task<Refusal?> Guard(Seizure procedure, CaseWork work) =>
        await work.CheckOfficers()
        ?? (
            procedure.ListUnreturned().Count == 0 ? Refusal.Of("nothing-to-claim", "没有已经解除而尚未退还的扣押财物（行政强制法第二十八条）。")
            : ListServedParts(procedure).Count == 0 ? Refusal.Of("release-not-served", "须先送达部分解除决定书，通知当事人领回（查封扣押办法第二十一条）。")
            : null
        );

    protected override Task<Refusal?> Execute(Seizure procedure, HandBack.Request request, CaseWork work)
    {
        var parts = ListServedParts(procedure);
        if (request.On > work.Today || request.On < parts[^1].On)
            return Task.FromResult<Refusal?>(HandBack.InvalidDayRefusal);
        procedure.MarkReturned(parts, request.On);
        work.AddHistory($"{request.Receiver.Trim()}于{BeijingTime.InChinese(request.On)}领回{HeldThing.FormatLine(parts.SelectMany(part => part.Things))}");
        return Task.FromResult<Refusal?>(null);
    }

    private static List<PartRelease> ListServedParts(Seizure procedure) => procedure.ListUnreturned().FindAll(part => part.ServedOn is not null);
}
