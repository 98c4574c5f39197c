using System.Text;
using System.Text.Unicode;

namespace Qingjian.Vocabulary;

/// <summary>Text from outside that does not say, or says wrongly, how it is encoded.</summary>
public static class EncodedText
{
    /// <summary>GB 18030, which also reads and writes GBK and GB 2312. Throws on invalid input.</summary>
    public static Encoding Gb18030 { get; } =
        CodePagesEncodingProvider.Instance.GetEncoding("GB18030", EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback)!;

    /// <summary>Decodes a file by its byte order mark, or else as UTF-8 or GB 18030. The result is null when the bytes are neither.</summary>
    public static string? Read(byte[] bytes) => Decode(bytes, Utf8.IsValid(bytes) ? Encoding.UTF8 : Gb18030);

    /// <summary>Decodes the response of another system. The character set that it declares is often wrong or unknown, so that decides only where the bytes are
    /// valid in both encodings: 郑伟 in GBK is also valid UTF-8. Bytes that are not text are read as Latin-1, which preserves their ASCII and keeps different
    /// responses different.</summary>
    public static string ReadResponse(byte[] bytes, string? charset = null) =>
        (charset?.Contains("GB", StringComparison.OrdinalIgnoreCase) == true && !IsChineseUtf8(bytes) ? Decode(bytes, Gb18030) : null)
        ?? Read(bytes)
        ?? Encoding.Latin1.GetString(bytes);

    private static string? Decode(byte[] bytes, Encoding withoutMark)
    {
        try
        {
            using var reader = new StreamReader(new MemoryStream(bytes), withoutMark, detectEncodingFromByteOrderMarks: true);
            return reader.ReadToEnd().TrimStart('\uFEFF');
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }

    // In UTF-8 a Chinese character takes three bytes, and the first lies in this range.
    private static bool IsChineseUtf8(ReadOnlySpan<byte> bytes) => Utf8.IsValid(bytes) && bytes.ContainsAnyInRange((byte)0xE0, (byte)0xEF);
}
