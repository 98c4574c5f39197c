namespace Qingjian.Platform.Files;

/// <summary>The name under which a file was sent. It is data, never a path.</summary>
public static class SentName
{
    /// <summary>Returns the part after the last slash or backslash, cut to the maximum length without splitting a character. A character that databases cannot
    /// store, or that reverses the text direction so that <c>gpj.exe</c> looks like a picture, becomes <c>_</c>.</summary>
    public static string Kept(string sent, int max = 200)
    {
        ArgumentNullException.ThrowIfNull(sent);
        var kept = new StringBuilder();
        foreach (var sign in sent[(sent.LastIndexOfAny(['/', '\\']) + 1)..].EnumerateRunes().TakeWhile(sign => kept.Length + sign.Utf16SequenceLength <= max))
            kept.Append(Rune.IsControl(sign) || sign.Value is (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069) ? "_" : sign.ToString());
        return kept.ToString() is var name && name.Trim('.', ' ').Length > 0 ? name : "未命名";
    }
}
