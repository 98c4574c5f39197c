namespace Qingjian.Platform.Core.Workflows;

/// <summary>Makes the first line of an inbox row out of what people wrote.</summary>
public static class Headline
{
    private const int Longest = 44;

    /// <summary>The first sentence, cut to the length of a row. A firm's name at its beginning is dropped, because the second line shows it.</summary>
    public static string Of(string text, string? firm = null)
    {
        ArgumentNullException.ThrowIfNull(text);
        var first = text.Split(['。', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).FirstOrDefault() ?? "";
        if (firm is { Length: > 0 } && first.Length > firm.Length + 1 && first.StartsWith(firm, StringComparison.Ordinal))
            first = first[firm.Length..].TrimStart('：', '，', ' ', '的');
        return first.Length <= Longest ? first : $"{first[..(char.IsHighSurrogate(first[Longest - 1]) ? Longest - 1 : Longest)]}…";
    }
}
