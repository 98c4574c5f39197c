using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>检视封存情况 (查封办法 art 23): the officers look at the seals at regular times.</summary>
internal sealed class InspectSeals(CaseServices services, FileStore files, SeizureLaw law) : SubProcedureAction<Seizure, InspectSeals.Request>(services)
{
    internal sealed record Request(
        [FormField("检视日期", NotFuture = true, Code = "measure-time", From = ClockFact.Today)] DateOnly On,
        [FormField("封存情况", MaxLength = 1000, Hint = "如封条损毁或设施被启用，请改用“封条损毁报公安”")] string Reason,
        long Version,
        [FormField("照片、录像", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            new("not-sealed", "是就地查封", "查封扣押办法第二十三条", it => it.Procedure.Kind != SeizureKind.Sealing, "扣押的财物由本机关保管，无需到场检视。")
            {
                Hides = true,
            },
            .. OnCase(CaseRules.Officers),
        ];

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [
            new(
                "measure-time",
                "检视日期不早于实施日期",
                "",
                it => it.Request.On < BeijingTime.DayOf(it.Procedure.InEffectAt!.Value),
                "检视日期不得早于实施日期。请核对。"
            )
            {
                Field = "on",
            },
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        procedure.AddFiles(stored);
        procedure.PlanInspection(request.On, law.On(work.Today));
        work.AddHistory($"于{BeijingTime.InChinese(request.On)}检视封存情况");
        return null;
    }
}
