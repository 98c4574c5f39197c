namespace Qingjian.Matters.Samples;

/// <summary>交接: the bottle goes to a driver, a colleague or a cold store.</summary>
internal sealed class HandOverSample : EntityAction<FieldSample, HandOverSample.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("接收人", Picker = Picker.Person, MaxLength = 60, Example = "例如：市监测站 张某")] string To,
        [FormField("交接时间", From = ClockFact.Now)] DateTimeOffset At,
        [FormField("说明", Optional = true, Example = "例如：冷藏箱 4℃，封条完好")] string? Note = null
    ) : IRequest;

    public override Task<Refusal?> Execute(FieldSample entity, Request request, UnitOfWork work) =>
        Task.FromResult(
            AddHandover(entity, new(Key: null, UserInput.Line(request.To), request.At, UserInput.Text(request.Note), work.Caller.Name, work.Now), work)
        );

    /// <summary>Puts a handover in its place in the chain.</summary>
    public static Refusal? AddHandover(FieldSample sample, SampleHandover handover, UnitOfWork work)
    {
        if (work.Now.Precedes(handover.At))
            return Refusal.OfField("sample-time", "at", "交接时间不能晚于当前时间，请核对时间。");
        if (handover.At.Precedes(sample.TakenAt))
            return Refusal.OfField("sample-time", "at", $"交接时间不能早于采样时间 {sample.TakenAt.FormatTime()}，请核对时间。");
        sample.Handovers = [.. sample.Handovers.Append(handover).OrderBy(each => each.At)];
        sample.Holder = sample.Receipt is null && sample.Reports.Count == 0 ? sample.Handovers[^1].To : sample.Holder;
        work.AddHistory($"{handover.At.FormatTime()} 交给{handover.To}{(sample.Receipt is null ? "" : "（实验室接收后补记）")}")
            .WithReason(handover.Note)
            .AddEvidenceDetail(handover);
        return null;
    }
}
