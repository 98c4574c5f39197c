using Qingjian.Cases.Measures;
using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>移交涉案物品 and what else belongs to the case, against a signed list (衔接办法 art 10). What is seized goes with it (强制法 art 21).</summary>
[Issues(TransferSeized.NoticeCode)]
internal sealed class HandOverGoods(CaseServices services, FileStore files) : ByHandler<CrimeTransfer, HandOverGoods.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("移交的物品和材料", MaxLength = 2000, Hint = "请填写名称、数量、存放地；如无涉案物品，请注明。本案查封、扣押的财物一并移送")] string Goods,
        [FormField("公安机关接收人", MaxLength = 60)] string Receiver,
        [FormField("交接手续（衔接办法第十条）")] IReadOnlyList<string> FileIds,
        [FormField("移交日期", Optional = true, NotFuture = true, Hint = EventDay.Hint)] DateOnly? On = null
    ) : IRequest;

    public override Refusal? StateRefusal(CrimeTransfer entity) =>
        entity.IsTakenOver() ? null : Refusal.Of("not-filed", $"接到公安机关的立案通知以后才移交涉案物品（{TransferLaw.LinkageMeasures}第十条）。");

    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var found, out var why))
            return why;
        if (await work.EndClockOn("crime_handover", "已移交", request.On ?? work.Today) is { } early)
            return early;
        procedure.AddOutgoingReply(
            work,
            $"{Passages.WithFullStop(request.Goods)}接收人：{request.Receiver.Trim()}",
            found.Select(file => Enclosure.Of(TransferMaterial.Goods, file)),
            request.On
        );
        work.AddHistory($"向{request.Receiver.Trim()}移交涉案物品和材料", request.Goods);
        return await TransferSeized.TransferAll(work, new(procedure.Recipient, request.On ?? work.Today));
    }
}
