using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>申请解除 (查封办法 art 19): by the party in its own account, or by an officer who received it on paper.</summary>
internal sealed class ApplyForRelease(CaseServices services, FileStore files) : SubProcedureAction<Seizure, ApplyForRelease.Request>(services)
{
    internal sealed record Request(
        [FormField("申请理由", MaxLength = 2000)] string Reason,
        long Version,
        [FormField("证明材料", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField("收到日期", Optional = true, Hint = "仅执法人员登记书面申请时填写")] DateOnly? ReceivedOn = null
    ) : IRequest, IHasReason;

    protected override Task<bool> IsOffered(Seizure procedure, CaseWork work) => Task.FromResult(procedure.Application is null);

    protected override async Task<Refusal?> Guard(Seizure procedure, CaseWork work) =>
        await work.CheckPartyOrOfficer()
        ?? (procedure.Application is null ? null : Refusal.Of("release-asked", "解除申请正在核查（查封扣押办法第十九条），请等待答复。"));

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        if (!work.ResolveReceiptDay(procedure, request.ReceivedOn).Try(out var on, out var why))
            return why;
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out why))
            return why;
        (procedure.Application, procedure.Report) = (request.Reason.Trim(), null);
        procedure.FileIds = [.. procedure.FileIds.Union(stored.Select(one => one.Id))];
        await work.StartClock(Seizure.Check, on);
        work.AddHistory("当事人申请解除");
        return null;
    }
}
