using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Samples;

/// <summary>A handover that a phone stored while offline. It identifies only the bottle, and may arrive twice, before the record or after the laboratory's
/// receipt.</summary>
internal sealed class HandOverFromPhone : EntityAction<FieldSample, SampleHandover>
{
    /// <param name="Key">The same for each try of one handover.</param>
    internal sealed record Request(
        [FormField("交接编号", MaxLength = 64)] string Key,
        [FormField("瓶号", MaxLength = 100)] string Bottle,
        [FormField("接收人", MaxLength = 60)] string To,
        [FormField("交接时间")] DateTimeOffset At,
        [FormField("说明", Optional = true)] string? Note = null
    );

    public static void Map(RouteGroupBuilder samples) => samples.MapPost("/handovers", Handle).Requires(Permission.HandleTasks).WithSummary("手机登记样品交接");

    public override Task<Refusal?> Execute(FieldSample entity, SampleHandover request, UnitOfWork work) =>
        Task.FromResult(HandOverSample.AddHandover(entity, request, work));

    private static async Task<Refusal?> Handle([Validated] Request request, MattersDb db, Workflow<FieldSample> workflow, CancellationToken ct)
    {
        var code = BottleCode.Normalise(request.Bottle);
        var samplesWithCode = await db.Set<FieldSample>()
            .Where(sample => sample.Bottle.Replace("-", "") == code)
            .OrderByDescending(sample => sample.TakenAt)
            .ToListAsync(ct);
        if (samplesWithCode.Exists(sample => sample.Handovers.Any(handover => handover.Key == request.Key)))
            return null;
        // A code may have been used before. The match is the bottle that was in transit at that time; a void sample is chosen last.
        var matchingSample = samplesWithCode
            .Where(sample => !request.At.Precedes(sample.TakenAt) && sample.Receipt?.At.Precedes(request.At) != true)
            .MinBy(sample => sample.State == FieldSampleState.Void);
        if (matchingSample is null)
            return (
                samplesWithCode is [var latest, ..]
                    ? Refusal.OfField(
                        "sample-time",
                        "at",
                        $"该瓶号的样品采于 {latest.TakenAt.FormatTime()}，交接时间不在采样和实验室接收之间。请核对瓶号和时间；是新采的样品，笔录封存后将自动重试。"
                    )
                    : Refusal.OfField("sample-unknown", "bottle", "管辖范围内尚无该瓶号的样品。笔录封存后将自动重试；如已经封存，请核对瓶号。")
            );
        var handover = new SampleHandover(request.Key, UserInput.Line(request.To), request.At, UserInput.Text(request.Note), db.Caller.Name, db.Now);
        return await workflow.Run<HandOverFromPhone, SampleHandover>(matchingSample, handover, ct);
    }
}
