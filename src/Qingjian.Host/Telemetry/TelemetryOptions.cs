using System.ComponentModel.DataAnnotations;

namespace Qingjian.Host.Telemetry;

/// <summary>The telemetry that external monitoring receives (configuration section <c>Telemetry</c>).</summary>
internal sealed class TelemetryOptions
{
    /// <summary>The address of a collector that accepts OTLP over HTTP, without <c>/v1/…</c>. Without it nothing is sent.</summary>
    [RegularExpression(@"^https?://[^/?#@\s]+(/[^?#\s]*)?$", ErrorMessage = "Telemetry:Address 请写收集器的地址，例如 http://10.0.0.9:4318")]
    public string? Address { get; set; }

    /// <summary>Sent along to the collector, as <c>name=value,name=value</c>.</summary>
    [RegularExpression("^[^=,]+=[^,]+(,[^=,]+=[^,]+)*$", ErrorMessage = "Telemetry:Headers 请写成 名称=值，有几个的用逗号隔开")]
    public string? Headers { get; set; }

    /// <summary>Share of requests and runs of jobs that leave a trace.</summary>
    [Range(0.0, 1.0, ErrorMessage = "Telemetry:TraceShare 请写 0 到 1 之间的数")]
    public double TraceShare { get; set; } = 0.1;

    /// <summary>Whether <c>/metrics</c> is served.</summary>
    public bool Scraping { get; set; } = true;

    /// <summary>The token that <c>/metrics</c> requires from every caller. Without a token, only this machine is answered.</summary>
    [RegularExpression("^[!-~]{20,}$", ErrorMessage = "Telemetry:Token 至少要有 20 位，不含空格和汉字")]
    public string? Token { get; set; }
}
