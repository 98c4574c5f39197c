using System.Diagnostics;
using OpenTelemetry;

namespace Qingjian.Host.Telemetry;

/// <summary>Exports a span only with its route pattern and outcome. Path, query, address and browser are removed, because they contain codes, names and
/// personal data. Any tag not listed here is removed too, whatever a later library version adds.</summary>
internal sealed class BareTraces : BaseProcessor<Activity>
{
    private static readonly HashSet<string> AllowedTags = ["http.request.method", "http.route", "http.response.status_code", "error.type"];

    public override void OnEnd(Activity data)
    {
        foreach (var tag in data.TagObjects.Where(tag => !AllowedTags.Contains(tag.Key)).ToList())
            data.SetTag(tag.Key, null);
        data.SetStatus(data.Status);
        data.TraceStateString = null;
    }
}
