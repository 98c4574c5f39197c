using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>备案整改方案 (限停办法 art 16): filed with the agency and made public.</summary>
internal sealed class FileCurbPlan(CaseServices services, FileStore files) : SubProcedureAction<Curb, FileCurbPlan.Request>(services)
{
    internal sealed record Request(
        [FormField("整改方案", MaxLength = 4000, Hint = "改正措施、工程进度、资金保障和责任人员")] string Plan,
        [FormField("向社会公开的网址或场所")] string PublishedAt,
        long Version,
        [FormField("附件", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField("收到日期", Optional = true, Hint = "仅执法人员登记书面材料时填写")] DateOnly? ReceivedOn = null
    ) : IRequest;

    protected override Task<bool> IsOffered(Curb procedure, CaseWork work) => Task.FromResult(procedure.PlanOn is null);

    protected override Rule<ProcedureWork<Curb>>[] Rules => OnCase(CurbRules.PartyOrOfficers);

    protected override Rule<ProcedureRequest<Curb, Request>>[] RequestRules =>
        [new("received-day", "收到日期在决定书送达之后，不晚于今天", "", it => it.Work.ResolveReceiptDay(it.Procedure, it.Request.ReceivedOn).Fault())];

    protected override async Task<Refusal?> Execute(Curb procedure, Request request, CaseWork work)
    {
        var on = work.ResolveReceiptDay(procedure, request.ReceivedOn).Result();
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        procedure.PlanOn ??= on;
        procedure.Filings =
        [
            .. procedure.Filings,
            new("整改方案", on, $"{Passages.WithFullStop(request.Plan)}公开于：{request.PublishedAt.Trim()}", [.. stored.Select(one => one.Id)]),
        ];
        await work.EndClock(Curb.PlanTerm, "已备案并公开", on);
        return null;
    }
}
