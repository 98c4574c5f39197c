namespace Qingjian.Platform.Operations.Health;

/// <summary>A time in which the database of a cluster could not commit.</summary>
public sealed record DatabaseStop(DateTimeOffset Since, DateTimeOffset Until)
{
    /// <summary>A shorter stop is an ordinary fail-over.</summary>
    internal static readonly TimeSpan MinDuration = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ShownFor = TimeSpan.FromMinutes(10);

    /// <summary>Describes the stop for users.</summary>
    public string Describe() => $"数据库自{BeijingTime.ClockOf(Since):M月d日HH:mm}至{BeijingTime.ClockOf(Until):M月d日HH:mm}不能写入";

    /// <summary>Whether it covers most of a time in which no packet was stored.</summary>
    public bool Explains(DateTimeOffset from, DateTimeOffset to) => (Until < to ? Until : to) - (Since > from ? Since : from) > (to - from) / 2;

    /// <summary>No alarm can be written during the stop, so it counts as a fault for some minutes afterwards, which raises the alarm.</summary>
    internal HealthPart? PartAt(DateTimeOffset now) =>
        (now - Until).Duration() >= ShownFor
            ? null
            : new("数据库中断", HealthLevel.Faulty, $"约 {(Until - Since).TotalMinutes:0} 分钟", $"有程序发现{Describe()}。")
            {
                Advice = "请查明数据库服务器或网络停止的原因。同时出现的任务失败、应答过慢可能由此引起。恢复十分钟后此项自动解除。",
                OfHouse = true,
            };
}

internal sealed class DatabaseStopHealth(StandbyWatch watch, TimeProvider clock) : IHealthSource
{
    public Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<HealthPart>>(watch.LastStop?.PartAt(clock.GetUtcNow()) is { } part ? [part] : []);
}
