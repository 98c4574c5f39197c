namespace Qingjian.Platform.Core.Workflows;

/// <summary>Makes the first line of an inbox row out of what people wrote.</summary>
public static class Headline
{
    private const int MaxLength = 44;

    /// <summary>The first sentence, cut to the length of a row. A firm's name at its beginning is dropped, because the second line shows it.</summary>
    public static string Of(string text, string? firm = null)
    {
        ArgumentNullException.ThrowIfNull(text);
        var sentence = text.Split(['。', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).FirstOrDefault() ?? "";
        if (firm is { Length: > 0 } && sentence.Length > firm.Length + 1 && sentence.StartsWith(firm, StringComparison.Ordinal))
            sentence = sentence[firm.Length..].TrimStart('：', '，', ' ', '的');
        return sentence.Length <= MaxLength ? sentence : $"{sentence[..(char.IsHighSurrogate(sentence[MaxLength - 1]) ? MaxLength - 1 : MaxLength)]}…";
    }
}
