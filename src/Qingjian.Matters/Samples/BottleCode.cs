namespace Qingjian.Matters.Samples;

internal static class BottleCode
{
    private const string OnLabel = "QJ:B:";

    /// <summary>The code as it is kept, whether a scanner typed the whole label or a person its letters: half width, capitals, no blanks or hyphens.</summary>
    public static string Of(string? typed)
    {
        var code = CodeText.Normalise(typed, out _);
        return code.StartsWith(OnLabel, StringComparison.Ordinal) ? code[OnLabel.Length..] : code;
    }
}
