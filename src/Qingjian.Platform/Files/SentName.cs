namespace Qingjian.Platform.Files;

/// <summary>The name under which a file was sent. It is data, never a path.</summary>
public static class SentName
{
    /// <summary>Returns the part after the last slash or backslash, cut to the maximum length without splitting a character. A character that databases cannot
    /// store, or that reverses the text direction so that <c>gpj.exe</c> looks like a picture, becomes <c>_</c>.</summary>
    public static string Sanitise(string sent, int max = 200)
    {
        ArgumentNullException.ThrowIfNull(sent);
        var cleanName = new StringBuilder();
        foreach (
            var rune in sent[(sent.LastIndexOfAny(['/', '\\']) + 1)..].EnumerateRunes().TakeWhile(rune => cleanName.Length + rune.Utf16SequenceLength <= max)
        )
            cleanName.Append(Rune.IsControl(rune) || rune.Value is (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069) ? "_" : rune.ToString());
        return cleanName.ToString() is var name && name.Trim('.', ' ').Length > 0 ? name : "未命名";
    }
}
