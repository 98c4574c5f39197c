namespace Qingjian.Matters.Samples;

/// <summary>实验室接收: the laboratory receives the bottle and records the condition of its seal.</summary>
internal sealed class ReceiveSample : EntityAction<FieldSample, ReceiveSample.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("实验室", MaxLength = 60, Example = "例如：市环境监测站", From = BottleFact.Laboratory)] string Laboratory,
        [FormField("收样人", Picker = Picker.Person, MaxLength = 30)] string By,
        [FormField("接收时间", From = ClockFact.Now)] DateTimeOffset At,
        [FormField("封条", Hint = "对照登记的封条号查看")] SealFound Seal,
        [FormField("说明", Optional = true, Hint = "封条破损或不符的必须填写")] string? Note = null
    ) : IRequest;

    public override Task<Refusal?> Execute(FieldSample entity, Request request, UnitOfWork work)
    {
        var receipt = new LaboratoryReceipt(
            UserInput.Line(request.Laboratory),
            UserInput.Line(request.By),
            request.At,
            request.Seal,
            UserInput.Text(request.Note)
        );
        work.AddHistory($"{receipt.At.FormatTime()} {receipt.Laboratory} {receipt.By}接收，封条{receipt.Seal.InChinese()}")
            .WithReason(receipt.Note)
            .AddEvidenceDetail(receipt);
        return Task.FromResult(AddReceipt(entity, receipt, "at", work));
    }

    /// <summary>Ends the sample's chain of custody with a receipt, or says why it does not fit there.</summary>
    public static Refusal? AddReceipt(FieldSample sample, LaboratoryReceipt receipt, string timeField, UnitOfWork work)
    {
        if (work.Now.Precedes(receipt.At))
            return Refusal.OfField("sample-time", timeField, "接收时间不能晚于当前时间，请核对时间。");
        if (receipt.At.Precedes(sample.GetLastMovedAt()))
            return Refusal.OfField("sample-time", timeField, $"接收时间不能早于采样或上一次交接的时间 {sample.GetLastMovedAt().FormatTime()}，请核对时间。");
        if (receipt is { Seal: not SealFound.Whole, Note: "" })
            return Refusal.OfField("sample-seal", "note", "封条不完好，请填写具体情况。");
        (sample.Receipt, sample.Holder) = (receipt, receipt.Laboratory);
        return null;
    }
}
