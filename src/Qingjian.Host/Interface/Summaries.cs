using Microsoft.OpenApi;

namespace Qingjian.Host.Interface;

/// <summary>Each route describes itself with <c>WithSummary</c>. This class derives an export's summary from that of its list, and takes group descriptions
/// from <c>groups.txt</c>.</summary>
internal static class Summaries
{
    private const string ListPrefix = "列出",
        ExportSuffix = "/export";

    public static void Write(OpenApiDocument document)
    {
        var calls = document
            .Paths.SelectMany(path => path.Value.Operations ?? [], (path, call) => (Key: (call.Key.Method, Path: path.Key), Operation: call.Value))
            .ToDictionary(call => call.Key, call => call.Operation);
        foreach (var ((method, path), operation) in calls.Where(call => call.Key.Path.EndsWith(ExportSuffix, StringComparison.Ordinal)))
            if (calls.GetValueOrDefault((method, path[..^ExportSuffix.Length]))?.Summary is { } list)
                operation.Summary ??= "导出" + (list.StartsWith(ListPrefix, StringComparison.Ordinal) ? list[ListPrefix.Length..] : list);
        var groups = ReadGroups();
        foreach (var tag in document.Tags ?? new HashSet<OpenApiTag>())
            tag.Description = groups.GetValueOrDefault(tag.Name!);
    }

    private static Dictionary<string, string> ReadGroups()
    {
        using var text = new StreamReader(typeof(Summaries).Assembly.GetManifestResourceStream("groups.txt")!);
        var groups = new Dictionary<string, string>();
        while (text.ReadLine() is { } line)
            if (line.Split(' ', 2, StringSplitOptions.TrimEntries) is [not "#" and var tag, var words])
                groups[tag] = words;
        return groups;
    }
}
