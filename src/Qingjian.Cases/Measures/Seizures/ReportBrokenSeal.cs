using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>封条损毁 (DOC33P, 查封办法 art 23): the police are asked to deal with it; the seizure goes on.</summary>
[Issues(PaperCode.BrokenSealLetter)]
internal sealed class ReportBrokenSeal(CaseServices services, FileStore files) : SubProcedureAction<Seizure, ReportBrokenSeal.Request>(services)
{
    internal sealed record Request(
        [FormField("发现日期", NotFuture = true, Code = "measure-time", From = ClockFact.Today)] DateOnly On,
        [FormField("发现的情况", MaxLength = 2000, Hint = "损毁封条、变更查封状态，或隐藏、转移、变卖、启用")] string Reason,
        [FormField("公安机关", Picker = Picker.Police, From = AuthorityFact.Police)] string Police,
        long Version,
        [FormField("照片、录像", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    protected override Rule<ProcedureWork<Seizure>>[] Rules => OnCase(CaseRules.Officers);

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [
            new(
                "measure-time",
                "发现日期不早于实施日期",
                "",
                it => it.Request.On < BeijingTime.DayOf(it.Procedure.InEffectAt!.Value),
                "发现日期不得早于实施日期。请核对。"
            )
            {
                Field = "on",
            },
            Authorities.ToPolice.For<ProcedureRequest<Seizure, Request>>(it => it.Request.Police),
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        procedure.AddFiles(stored);
        await work.Issue(PaperCode.BrokenSealLetter, head => SeizurePapers.BuildPoliceLetter(work.Case, procedure, request, head));
        work.AddHistory($"封条损毁，提请{request.Police.Trim()}处理");
        return null;
    }
}
