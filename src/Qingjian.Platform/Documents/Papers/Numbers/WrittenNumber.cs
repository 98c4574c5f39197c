namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>A document number as bureaus write it: 银环罚〔2026〕3号, 银环罚字[2026]第003号.</summary>
/// <param name="Lead">代字: everything before the year.</param>
internal sealed partial record WrittenNumber(string Lead, int Year, int Sequence, string Text)
{
    [GeneratedRegex(@"^(?<lead>.+?)[〔﹝【\[(<](?<year>[0-9]{4})年?[〕﹞】\])>]第?(?<sequence>[0-9]{1,6})(?![0-9])")]
    private static partial Regex NumberPattern { get; }

    /// <summary>Null for a text of another form.</summary>
    public static WrittenNumber? Read(string text) =>
        NumberPattern.Match(UserInput.NameKey(text)) is { Success: true, Groups: var parts }
            ? new(
                parts["lead"].Value,
                int.Parse(parts["year"].Value, CultureInfo.InvariantCulture),
                int.Parse(parts["sequence"].Value, CultureInfo.InvariantCulture),
                text
            )
            : null;

    /// <summary>Whether two 代字 name one series. People write or leave out the closing 字.</summary>
    public static bool IsSameLead(string one, string other) => UserInput.NameKey(one).TrimEnd('字') == UserInput.NameKey(other).TrimEnd('字');
}
