using System.Collections;
using System.Reflection;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Documents.Submissions;

/// <summary>One field of a request as people read it.</summary>
/// <param name="Label">What it is called.</param>
/// <param name="Value">What was filled in.</param>
/// <param name="Files">Ids of stored files, for attachments.</param>
internal sealed record FilledIn(string Label, string Value, IReadOnlyList<string> Files)
{
    /// <summary>The fields of a request that have a label and are not empty.</summary>
    public static IReadOnlyList<FilledIn> ListFields(object request, IReadOnlyDictionary<string, string> names) =>
        [
            .. from parameter in request.GetType().GetConstructors().SelectMany(each => each.GetParameters())
            let label = parameter.GetCustomAttribute<SignerLabelAttribute>()?.Label
                ?? parameter.GetCustomAttribute<FormFieldAttribute>()?.ResolveFor(parameter.Name!).Label
                ?? (parameter.Name == nameof(Core.Workflows.IHasReason.Reason) ? "理由" : null)
            let value = request.GetType().GetProperty(parameter.Name!)?.GetValue(request)
            where label is not null
            let files = parameter.Name is "FileIds" or "Files" ? (value as IEnumerable<string> ?? []).ToList() : []
            let formatted = files.Count > 0 ? $"{files.Count}个" : FormatValue(value, names)
            where formatted.Length > 0
            select new FilledIn(label, formatted, files),
        ];

    private static string FormatValue(object? value, IReadOnlyDictionary<string, string> names) =>
        value switch
        {
            null => "",
            string text => names.GetValueOrDefault(text) ?? text.Trim(),
            bool yes => yes ? "是" : "否",
            DateTimeOffset at => $"{BeijingTime.ClockOf(at):yyyy-MM-dd HH:mm}",
            DateOnly day => $"{day:yyyy-MM-dd}",
            Enum word => names.GetValueOrDefault(word.ToString()) ?? EnumLabels.ListLabels(word.GetType()).GetValueOrDefault(word.ToString())?.Word ?? "",
            IEnumerable items => string.Join('\n', items.Cast<object>().Select(each => FormatValue(each, names)).Where(formatted => formatted.Length > 0)),
            _ when ListFields(value, names) is { Count: > 0 } parts => string.Join("，", parts.Select(part => $"{part.Label}{part.Value}")),
            _ => $"{value}",
        };
}
