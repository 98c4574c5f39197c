using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>移送公安机关 (DOC43): the originals go, copies stay (拘留办法 arts 11, 12).</summary>
[Issues(PaperCode.DetentionTransfer)]
internal sealed class DeliverDetention(CaseServices services, Materials materials, DetentionRules rules)
    : Deliver<DetentionTransfer, DeliverDetention.Request>(services, materials)
{
    internal sealed record Request(
        long Version,
        [FormField("公安机关", Picker = Picker.Police, MaxLength = 60, Hint = "移送原件，移送前将案卷材料复印备查", From = AuthorityFact.Police)] string Police,
        [FormField("移送案发地的县级机关", Optional = true, Hint = "不选则移送本局的同级机关；选择后请核对上方的名称")] bool ToCounty
    ) : IRequest;

    private static readonly Rule<DetentionTransfer> Approved = new(
        "not-approved",
        "已经本部门负责人批准",
        $"{TransferLaw.DetentionMeasures}第十条",
        transfer => transfer.State is DetentionState.Proposed or DetentionState.SentBack or DetentionState.Checked or DetentionState.Refused,
        "须经本部门负责人批准才能移送。"
    );

    protected override Rule<ProcedureWork<DetentionTransfer>>[] DeliveryRules => rules.OfTransfer;

    protected override IEnumerable<RuleHeading> ResultRules => [Approved];

    protected override Rule<ProcedureRequest<DetentionTransfer, Request>>[] RequestRules =>
        [Authorities.ToPolice.For<ProcedureRequest<DetentionTransfer, Request>>(it => it.Request.Police)];

    public override Refusal? StateRefusal(DetentionTransfer entity) => Approved.CheckNow(entity);

    protected override Task<Paper> IssueLetter(DetentionTransfer procedure, Request request, IReadOnlyList<MaterialLine> lines, CaseWork work)
    {
        (procedure.Recipient, procedure.AddressedTo) = (request.Police.Trim(), RecipientDivision(work.Case, request.ToCounty));
        procedure.Recipients = NameList.Of([nameof(Platform.Core.Access.Role.Police)]);
        return work.Issue(PaperCode.DetentionTransfer, head => DetentionPapers.LetterBlocks(work.Case, procedure, lines, work.Limits, head));
    }

    protected override async Task<Refusal?> AfterDelivery(DetentionTransfer procedure, CaseWork work)
    {
        await work.EndClock("detention_transfer", "已移送");
        return null;
    }
}
