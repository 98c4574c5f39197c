namespace Qingjian.Matters.Samples;

internal static class BottleCode
{
    private const string LabelPrefix = "QJ:B:";

    /// <summary>Normalises a code for storage, whether a scanner entered the whole label or a person typed its letters: half width, capitals, no spaces or
    /// hyphens.</summary>
    public static string Normalise(string? typed)
    {
        var code = CodeText.Normalise(typed, out _);
        return code.StartsWith(LabelPrefix, StringComparison.Ordinal) ? code[LabelPrefix.Length..] : code;
    }
}
