namespace Qingjian.Cases.Archiving;

/// <summary>登记签收: the archive's receipt for all packages of a hand-over that it did not send back.</summary>
internal sealed class RecordArchiveReceipt(MattersDb db, FileStore files) : ActOn<ArchiveTransfer, RecordArchiveReceipt.Request>
{
    internal sealed record Request(
        long Version,
        [Asks<ArchiveTransfer>] string Receiver,
        [Asks<ArchiveTransfer>] DateOnly ReceivedOn,
        [Asks<ArchiveTransfer>(Optional = true, Hint = "回执编号和回执文件至少填一项")] string? ReceiptNumber = null,
        [Asks("回执文件", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IAsk;

    public override async Task<Refusal?> Do(ArchiveTransfer thing, Request ask, Work work)
    {
        (thing.Receiver, thing.ReceivedOn, thing.FileIds) = (Typed.Line(ask.Receiver), ask.ReceivedOn, [.. ask.FileIds ?? []]);
        thing.ReceiptNumber = Typed.Line(ask.ReceiptNumber ?? "") is { Length: > 0 } number ? number : null;
        if (thing is { ReceiptNumber: null, FileIds: [] })
            return Refusal.OfField("no-receipt", "receiptNumber", "请填写回执编号，或者上传回执文件。");
        if (thing.ReceivedTooEarly())
            return Refusal.OfField("receipt-day", "receivedOn", ArchiveTransfer.TooEarly);
        if (await files.Lacking(thing.FileIds, work.Cancellation) is { } lacking)
            return lacking;
        var received = await ReadArchiveTransfer.LinesOf(db, thing.Id, work.Cancellation);
        received.RemoveAll(each => each.ReturnedFor is not null);
        if (received.Count == 0)
            return Refusal.Of("all-returned", "清单上的案卷都已退回，请撤销这次移交。");
        foreach (var file in await files.Find(thing.FileIds, work.Cancellation))
            work.Act.TakeIn(file.Id, file.Sha256, file.Size);
        var line = $"{thing.Archive}{thing.Receiver}于{BeijingTime.InChinese(ask.ReceivedOn)}签收";
        work.Say($"{line}{received.Count}卷").Keep(new { thing.ReceiptNumber, packages = received.ConvertAll(each => each.Sha256) });
        return await thing.Move(db, new(VolumeState.Received, line), work);
    }
}
