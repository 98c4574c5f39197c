using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>备案整改完成情况 (限停办法 art 17): with the monitoring report and the comparison. The order is lifted on the day of filing.</summary>
internal sealed class FileCompletion(CaseServices services, FileStore files) : SubProcedureAction<Curb, FileCompletion.Request>(services)
{
    internal sealed record Request(
        [FormField("整改完成日期")] DateOnly DoneOn,
        [FormField("整改任务完成情况", MaxLength = 4000)] string Result,
        [FormField("用电量、用水量、主要产品产量与整改前的对比", MaxLength = 2000)] string Comparison,
        [FormField("向社会公开的网址或场所")] string PublishedAt,
        long Version,
        [FormField("监测报告", Optional = true, Hint = "须附监测报告；决定自备案之日起解除")] IReadOnlyList<string>? FileIds = null,
        [FormField("收到日期", Optional = true, Hint = "仅执法人员登记书面材料时填写")] DateOnly? ReceivedOn = null
    ) : IRequest;

    protected override Rule<ProcedureWork<Curb>>[] Rules => OnCase(CurbRules.PartyOrOfficers);

    protected override Rule<ProcedureRequest<Curb, Request>>[] RequestRules =>
        [
            new("received-day", "收到日期在决定书送达之后，不晚于今天", "", it => it.Work.ResolveReceiptDay(it.Procedure, it.Request.ReceivedOn).Fault()),
            new(
                "no-plan",
                "整改方案已经备案并公开，或其备案期限尚未届满",
                $"{CurbRules.Measures}第十六条",
                async it =>
                    it.Procedure.PlanOn is null
                    && (await it.Work.Clocks.FindRunning(it.Procedure.Id, Curb.PlanTerm, it.Work.Cancellation))?.DueOn
                        < it.Work.ResolveReceiptDay(it.Procedure, it.Request.ReceivedOn).Result(),
                "整改方案逾期未备案并公开，请先备案整改方案。"
            ),
            new(
                "no-report",
                "附有监测报告",
                $"{CurbRules.Measures}第十七条",
                it => it.Request.FileIds is null or [],
                "备案整改完成情况须提交监测报告，请上传。"
            )
            {
                Field = "fileIds",
            },
            new(
                "measure-time",
                "整改完成日期在收到决定书之后、备案之前",
                "",
                it =>
                    it.Request.DoneOn > it.Work.ResolveReceiptDay(it.Procedure, it.Request.ReceivedOn).Result()
                    || it.Request.DoneOn < BeijingTime.DayOf(it.Procedure.InEffectAt!.Value),
                "整改完成日期应在收到决定书之后、备案之前，请核对。"
            )
            {
                Field = "doneOn",
            },
        ];

    protected override async Task<Refusal?> Execute(Curb procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        var on = work.ResolveReceiptDay(procedure, request.ReceivedOn).Result();
        var text = $"{Passages.WithFullStop(request.Result)}与整改前对比：{Passages.WithFullStop(request.Comparison)}公开于：{request.PublishedAt.Trim()}";
        procedure.Filings = [.. procedure.Filings, new("整改完成情况", on, text, [.. stored.Select(one => one.Id)])];
        if (procedure.PlanOn is null)
            await work.EndClock(Curb.PlanTerm, "期限内已完成整改，未备案整改方案", on);
        await work.StartClock(Curb.ReportTerm, request.DoneOn);
        await work.EndClock(Curb.ReportTerm, "已备案", on);
        // A production limit whose term expired before the filing has already ended automatically.
        var ranOut = procedure.EndsOn < on;
        await work.EndClock(Curb.Term, ranOut ? "期满" : "备案之日解除", ranOut ? procedure.EndsOn : on);
        await procedure.Lift(work, ranOut ? procedure.EndsOn!.Value.AddDays(1) : on);
        work.AddHistory($"备案整改完成情况，{procedure.Word}自{BeijingTime.InChinese(procedure.EndedOn!.Value)}起解除");
        return null;
    }
}
