using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Health;

/// <summary>Whether this machine's clock is right. Only a database on another machine shows this to the second; the other time sources are accurate to
/// minutes.</summary>
internal sealed class ClockHealth(MainDatabase database, MachineClock witnesses, WatchClockHold hold, TimeProvider clock) : IHealthSource
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct)
    {
        if (hold.Notice is { } notice)
            return [new("时钟", HealthLevel.Faulty, "日期待确认", $"{notice}。") { Advice = "请校正服务器的时钟；如时间无误，请在页面顶部确认日期。" }];
        var (askedAt, databaseTime, answeredAt) = (clock.GetUtcNow(), await AskDatabaseClock.ReadTime(database, ct), clock.GetUtcNow());
        return [BuildPart(witnesses.FindDoubt(), databaseTime is { } time ? CalculateLead(askedAt, time, answeredAt) : null)];
    }

    /// <summary>The minimum by which this clock is ahead. The other clock was read at some time between request and response, so a slow response does not count
    /// as a wrong clock.</summary>
    public static TimeSpan CalculateLead(DateTimeOffset askedAt, DateTimeOffset databaseTime, DateTimeOffset answeredAt) =>
        databaseTime < askedAt ? askedAt - databaseTime
        : databaseTime > answeredAt ? answeredAt - databaseTime
        : TimeSpan.Zero;

    /// <param name="ahead">How far this clock is ahead of the database's; null if both use the same clock.</param>
    public static HealthPart BuildPart(MachineClock.Doubt? doubt, TimeSpan? ahead)
    {
        const string advice = "时钟不准会拒收数采仪的数据，并使各项时限算错。请让每台服务器都向授时服务器对时。";
        if (doubt is not null)
            return new("时钟", HealthLevel.Faulty, "可能不准", $"{doubt}。") { Advice = advice };
        if (ahead is not { } offset)
            return new("时钟", HealthLevel.Sound, "未见偏差", "与数采仪和消息服务器的时间比对，只能发现一分钟以上的偏差。");
        var figure = $"{(offset >= TimeSpan.Zero ? "快" : "慢")} {offset.Duration().TotalSeconds:0.0} 秒";
        return new HealthPart("时钟", HealthLevel.Sound, offset.Duration().TotalSeconds < 0.05 ? "一致" : figure, "与数据库服务器的时间相比。").WorsenIf(
            offset.Duration() > Limit,
            HealthLevel.Faulty,
            advice
        );
    }
}
