using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Cases.Transfers.Demands;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>移送公安机关 (DOC45, 衔接办法 art 6), with a copy to the procuratorate. From now on both can see the transfer, and the case's decision deadline is
/// paused.</summary>
[Issues(PaperCode.CrimeTransfer)]
internal sealed class DeliverCrimeTransfer(CaseServices services, Materials materials)
    : Deliver<CrimeTransfer, DeliverCrimeTransfer.Request>(services, materials)
{
    internal sealed record Request(
        long Version,
        [FormField("公安机关", Picker = Picker.Police, MaxLength = 60, From = AuthorityFact.Police)] string Police,
        [FormField("抄送的人民检察院（衔接办法第六条）", Picker = Picker.Procuratorate, MaxLength = 60, From = AuthorityFact.Procuratorate)]
            string Procuratorate,
        [FormField("移送案发地的县级机关", Optional = true, Hint = "不选则移送本局的同级机关；选择后请核对上方的名称")] bool ToCounty
    ) : IRequest;

    protected override Rule<ProcedureRequest<CrimeTransfer, Request>>[] RequestRules =>
        [
            Authorities.ToPolice.For<ProcedureRequest<CrimeTransfer, Request>>(it => it.Request.Police),
            Authorities.ToProcuratorate.For<ProcedureRequest<CrimeTransfer, Request>>(it => it.Request.Procuratorate),
        ];

    public override Refusal? StateRefusal(CrimeTransfer entity) =>
        entity.State is CrimeState.Proposed or CrimeState.Refused
            ? Refusal.Of("not-approved", $"须经正职负责人批准才能移送（{TransferLaw.CrimeTransferRules}第五条）。")
            : null;

    protected override Task<Paper> IssueLetter(CrimeTransfer procedure, Request request, IReadOnlyList<MaterialLine> lines, CaseWork work)
    {
        (procedure.Recipient, procedure.Procuratorate) = (request.Police.Trim(), request.Procuratorate.Trim());
        procedure.Recipients = NameList.Of([nameof(Platform.Core.Access.Role.Police), nameof(Platform.Core.Access.Role.Prosecutor)]);
        procedure.AddressedTo = RecipientDivision(work.Case, request.ToCounty);
        return work.Issue(PaperCode.CrimeTransfer, head => CrimePapers.LetterBlocks(work.Case, procedure, lines, work.Limits, head));
    }

    protected override async Task<Refusal?> AfterDelivery(CrimeTransfer procedure, CaseWork work)
    {
        await work.EndClock("crime_deliver", "已移送");
        if (await TransferDemand.FindOpen(work) is { } demand && await work.RunAction<TransferDemand, MeetDemand, Transfer>(demand, procedure) is { } why)
            return why;
        return await work.PauseDecisionClock(work.Today);
    }
}
