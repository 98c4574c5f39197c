namespace Qingjian.Cases.Archiving;

/// <summary>登记签收: the archive's receipt for all packages of a hand-over that it did not send back.</summary>
internal sealed class RecordArchiveReceipt(MattersDb db, FileStore files) : EntityAction<ArchiveTransfer, RecordArchiveReceipt.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<ArchiveTransfer>] string Receiver,
        [FormField<ArchiveTransfer>] DateOnly ReceivedOn,
        [FormField<ArchiveTransfer>(Optional = true, Hint = "回执编号和回执文件至少填一项")] string? ReceiptNumber = null,
        [FormField("回执文件", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(ArchiveTransfer entity, Request request, UnitOfWork work)
    {
        (entity.Receiver, entity.ReceivedOn, entity.FileIds) = (UserInput.Line(request.Receiver), request.ReceivedOn, [.. request.FileIds ?? []]);
        entity.ReceiptNumber = UserInput.Line(request.ReceiptNumber ?? "") is { Length: > 0 } number ? number : null;
        if (entity is { ReceiptNumber: null, FileIds: [] })
            return Refusal.OfField("no-receipt", "receiptNumber", "请填写回执编号，或上传回执文件。");
        if (entity.IsReceivedTooEarly())
            return Refusal.OfField("receipt-day", "receivedOn", ArchiveTransfer.TooEarlyMessage);
        if (await files.CheckFileIds(entity.FileIds, work.Cancellation) is { } lacking)
            return lacking;
        var received = await ReadArchiveTransfer.LoadLines(db, entity.Id, work.Cancellation);
        received.RemoveAll(each => each.ReturnedFor is not null);
        if (received.Count == 0)
            return Refusal.Of("all-returned", "清单上的案卷都已退回，请撤销本次移交。");
        foreach (var file in await files.Find(entity.FileIds, work.Cancellation))
            work.Audit.AttachFile(file.Id, file.Sha256, file.Size);
        var line = $"{entity.Archive}{entity.Receiver}于{BeijingTime.InChinese(request.ReceivedOn)}签收";
        work.AddHistory($"{line}{received.Count}卷").AddEvidenceDetail(new { entity.ReceiptNumber, packages = received.ConvertAll(each => each.Sha256) });
        return await entity.MoveVolumes(db, new(VolumeState.Received, line), work);
    }
}
