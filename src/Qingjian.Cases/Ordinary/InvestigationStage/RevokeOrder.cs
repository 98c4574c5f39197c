using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>撤销责令改正: a head revokes a served order of the case, or enters that a review body or a court has. The penalty is not touched.</summary>
[Issues(OrderRevocation.Code)]
internal sealed class RevokeOrder(CaseServices services) : PaperAction<RevokeOrder.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("撤销的机关", Usual = UndoneBy.Agency)] UndoneBy By,
        [FormField("理由", MaxLength = 1000, Hint = "内容将写入文书；如被复议机关或法院撤销，请填写其文书的名称和文号")] string Reason,
        [FormField("复议决定书或判决书", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    protected override Rule<CaseWork>[] PaperRules =>
        [
            new(
                "no-order",
                "是本案作出、已经送达的责令改正决定",
                "",
                it => !it.Case.Orders().Exists(order => order.PaperId == it.Sheet.Id && order is { ServedOn: not null, SiteOrderId: null }),
                "只有本案作出、已经送达的责令改正决定才能在此处撤销。如尚未送达，请作废；如系现场作出，请在该决定的页面撤销。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-file",
                "被复议机关或法院撤销的，附有其文书",
                "",
                it => it.Request is { By: not UndoneBy.Agency, FileIds: null or [] },
                "请上传复议决定书或判决书。"
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Paper paper, Request request)
    {
        if ((await work.EnterFiles(request.FileIds) ?? await OrderRevocation.DropFromCase(work, paper.Id)) is { } why)
            return why;
        await work.Issue(
            OrderRevocation.Code,
            head => OrderRevocation.BuildPaper(work.Case.Party.Name, paper.PrintedOn, paper.Number!, request.By, request.Reason.Trim(), head),
            correctsId: paper.Id
        );
        work.AddHistory($"责令改正决定 {paper.Number} 已被{request.By.InChinese()}撤销。需要的请重新责令改正，引用过它的文书请补正");
        return null;
    }
}
