using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Times;

/// <summary>Records that the values of a period arrived or changed. The store itself adds the row (<c>0590-site-change</c>).</summary>
internal sealed class SiteChange
{
    public long Position { get; init; }
    public required string SiteId { get; init; }
    public SitePeriod Period { get; init; }
    public DateTimeOffset At { get; init; }
}
