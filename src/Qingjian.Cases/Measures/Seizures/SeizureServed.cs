using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>A paper of a seizure has reached the party: an extension takes effect, a notified testing period is excluded from the term, and a release
/// moves on to its next state.</summary>
internal sealed class SeizureServed(CaseServices services, MeasureLaw law) : SubProcedureAction<Seizure, PaperServed>(services)
{
    // The party's own account may still confirm the electronic copy later.
    protected override Rule<ProcedureRequest<Seizure, PaperServed>>[] RequestRules =>
        [
            new("not-on-site", "当事人到场的，决定书和清单当场交付", "行政强制法第二十四条", it =>
                it is { Caller.EnterpriseId: null, Procedure.HandedOverOn: { } day, Request.Paper: { Code: PaperCode.SeizureDecision, CorrectsId: null } }
                && (it.Request.On != day || it.Request.Paper.Service?.Method is not (ServiceMethod.Direct or ServiceMethod.Left))
                    ? $"现场笔录记载，决定书和清单已于{BeijingTime.InChinese(day)}当场交付。请按该日登记直接送达；当事人拒收的，登记留置送达。"
                    : null
            ),
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, PaperServed request, CaseWork work)
    {
        procedure.RecordService(request.Paper);
        work.AddHistory($"《{request.Paper.Title}》已送达");
        if (request.Paper is { Code: PaperCode.SeizureDecision, CorrectsId: null })
            procedure.HandedOverOn = null;
        // Each release has its own service deadline.
        (await work.Clocks.FindRunning(procedure.Id, work.Cancellation))
            .FirstOrDefault(clock => clock.Key == Seizure.Service && clock.PaperId == request.Paper.Id)
            ?.End(request.On, "已送达", work.Now);
        procedure.Releases = procedure.Releases.ConvertAll(part => part.PaperId == request.Paper.Id ? part with { ServedOn = request.On } : part);
        if (request.Paper.Code == PaperCode.SeizureRelease && procedure.State == SeizureState.Released)
            procedure.State = procedure.Kind == SeizureKind.Impounding ? SeizureState.ToReturn : SeizureState.Ended;
        if (request.Paper is { Code: PaperCode.SeizureExtension, CorrectsId: null })
            ApplyExtension(procedure, request.On, work);
        if (procedure.Tests.Find(each => each.PaperId == request.Paper.Id) is not { } test)
            return null;
        // A notice served after the term has ended does not revive the term.
        if (procedure.State != SeizureState.Seized || request.On > (procedure.ServeExtensionBy ?? procedure.EndsOn))
        {
            work.AddHistory("检测期间告知书在期满或者解除后送达，不扣除期限（行政强制法第二十五条）");
            return null;
        }

        if (await work.Clocks.Pause(procedure.Id, Seizure.Term, test.From, test.To.AddDays(1), "test", "检测、鉴定", work.Cancellation) is { } why)
            return why;
        procedure.Tests = [.. procedure.Tests.Select(each => each == test ? test with { Excluded = true } : each)];
        procedure.ServeExtensionBy = procedure.ServeExtensionBy?.AddDays(test.CountDays());
        await procedure.SyncEndDate(work, law);
        work.AddHistory($"检测期间已书面告知，期限至{BeijingTime.InChinese(procedure.EndsOn!.Value)}");
        return null;
    }

    // An extension that is served after the original term does not revive the term.
    private static void ApplyExtension(Seizure procedure, DateOnly servedOn, CaseWork work)
    {
        if (servedOn > procedure.ServeExtensionBy)
        {
            work.AddHistory("延期通知书在原期限届满后送达，不发生延长的效力（行政强制法第二十五条）");
            return;
        }
        procedure.ServeExtensionBy = null;
        if (procedure.State == SeizureState.Overdue && procedure.EndsOn >= work.Today)
            procedure.State = SeizureState.Seized;
    }
}
