using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>补发: the packets of a past span enter the queue again, a few monitors at a time.</summary>
internal sealed class ResendSpan(MonitoringDb db, IStations stations) : EntityAction<Relay, ResendSpan.Request>
{
    private const int MaxDays = 31;

    internal sealed record Request(
        long Version,
        [FormField("开始", Hint = "按报文的请求编号（QN）所记的时间")] DateTimeOffset From,
        [FormField("结束")] DateTimeOffset Until,
        [FormField("MN", Optional = true, MaxLength = 64, Hint = "不填，则补发该平台接收的全部监控点")] string? Mn = null
    ) : IRequest;

    public static async Task<bool> IsGoingOn(Relay relay, MonitoringDb db, CancellationToken ct) =>
        (await db.Set<RelayProgress>().AsNoTracking().FirstOrDefaultAsync(row => row.RelayId == relay.Id, ct))?.IsRunning(relay.Errand) == true;

    public override async Task<Refusal?> Guard(Relay entity, UnitOfWork work) =>
        await IsGoingOn(entity, db, work.Cancellation) ? Refusal.Of("relay-resending", "上一次补发尚未全部排入队列。请等待其完成，或先停止补发。") : null;

    public override Task<Refusal?> Execute(Relay entity, Request request, UnitOfWork work) => Task.FromResult(StartErrand(entity, request, work));

    private Refusal? StartErrand(Relay entity, Request request, UnitOfWork work)
    {
        var mn = UserInput.NameKey(request.Mn ?? "") is { Length: > 0 } typed ? typed : null;
        if (request.Until <= request.From || request.Until - request.From > TimeSpan.FromDays(MaxDays))
            return Refusal.OfField("relay-span", "until", $"结束应晚于开始，一次不超过{MaxDays}天。");
        if (request.From > work.Now || request.From < DateTimeOffset.UnixEpoch)
            return Refusal.OfField("relay-span", "from", "请选择当前时间之前的时间。");
        if (mn is not null && !entity.Choice.BuildMonitorFilter()(stations.Find(mn)))
            return Refusal.OfField("relay-mn", "mn", "该平台不接收该 MN 的报文，请核对。");
        entity.Errand = new(NewId.Make(), request.From, request.Until, mn);
        work.AddHistory(
            $"补发 {BeijingTime.ClockOf(request.From):yyyy-MM-dd HH:mm} 至 {BeijingTime.ClockOf(request.Until):yyyy-MM-dd HH:mm} 的报文（{mn ?? "全部监控点"}）"
        );
        return null;
    }
}
