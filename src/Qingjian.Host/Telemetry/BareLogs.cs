using OpenTelemetry;
using OpenTelemetry.Logs;

namespace Qingjian.Host.Telemetry;

/// <summary>Exports a log entry only as its template, its numbers and the names of the program's own components. Other values and exception messages may quote
/// a row or an address, so they stay in the local log.</summary>
internal sealed class BareLogs : BaseProcessor<LogRecord>
{
    private const string TemplateKey = "{OriginalFormat}";
    private static readonly HashSet<string> AllowedKeys = ["Job", "Work", "Listener", "Source", "Module", "TraceIdentifier"];

    public override void OnEnd(LogRecord data)
    {
        var values = data.Attributes ?? [];
        data.Body = values.FirstOrDefault(value => value.Key == TemplateKey).Value as string ?? data.CategoryName;
        List<KeyValuePair<string, object?>> exported =
        [
            .. values.Where(value => value.Value is int or long or double or bool || AllowedKeys.Contains(value.Key)),
        ];
        if (data.Exception is { } fault)
            exported.AddRange([new("exception.type", fault.GetType().FullName), new("exception.stacktrace", FormatStackTrace(fault))]);
        (data.Attributes, data.FormattedMessage, data.Exception) = (exported, null, null);
    }

    private static string FormatStackTrace(Exception fault) =>
        $"{fault.GetType().FullName}\n{fault.StackTrace}" + (fault.InnerException is { } cause ? $"\n---> {FormatStackTrace(cause)}" : "");
}
