using System.ComponentModel.DataAnnotations;

namespace Qingjian.Registry;

/// <summary>Where borders are asked for (section <c>Map:Borders</c>). The key is that of the base map 天地图.</summary>
public sealed class BorderServiceOptions
{
    /// <summary>The service 行政区划 V2.0 of 天地图, or a gateway that hands requests on to it.</summary>
    [Url]
    public string Address { get; set; } = "https://api.tianditu.gov.cn/v2/administrative";

    /// <summary>Inner addresses and networks that such a gateway may have, with commas between them.</summary>
    public string Networks { get; set; } = "";

    /// <summary>The timeout for fetching the border of one county.</summary>
    public TimeSpan Patience { get; set; } = TimeSpan.FromSeconds(20);
}
