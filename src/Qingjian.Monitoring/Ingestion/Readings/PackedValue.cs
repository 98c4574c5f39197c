using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>One value in one to eleven bytes: the digits as a whole number, with the number of decimals in the low three bits, so
/// <c>35.10</c> stays 35.10. What is no number keeps its text.</summary>
internal static class PackedValue
{
    private const int TextScale = 7;
    private const int MaxScale = 6;
    private const ulong MissingMark = 0;

    /// <summary>Most bytes one value can take.</summary>
    public static int MaxSize(int textLength) => Varint.MaxLength + textLength;

    /// <summary>Bytes of text behind the number with which a value begins.</summary>
    public static int TextLength(ulong raw) => (raw & 7) == TextScale ? Math.Max(0, (int)(raw >> 3) - 1) : 0;

    public static int Write(Span<byte> to, ReadOnlySpan<byte> text)
    {
        if (IsMissing(text))
            return Varint.Write(to, (MissingMark << 3) | TextScale);
        if (TryParseDigits(text, out var mantissa, out var scale))
            return Varint.Write(to, (Varint.ZigZag(mantissa) << 3) | (uint)scale);
        return WriteText(to, text);
    }

    /// <summary>Keeps a text as it is, also where it looks like a number.</summary>
    public static int WriteText(Span<byte> to, ReadOnlySpan<byte> text)
    {
        var length = Varint.Write(to, ((ulong)(text.Length + 1) << 3) | TextScale);
        text.CopyTo(to[length..]);
        return length + text.Length;
    }

    /// <summary>Returns the number, or the text where it is not a number, or neither where the logger reported "missing".</summary>
    public static (decimal? Number, string? Text) Read(ReadOnlySpan<byte> from, ref int at)
    {
        var raw = Varint.Read(from, ref at);
        var scale = (int)(raw & 7);
        if (scale != TextScale)
        {
            var zigzag = raw >> 3;
            var mantissa = (long)(zigzag >> 1) ^ -(long)(zigzag & 1);
            return (ToDecimal(mantissa, scale), null);
        }
        var length = (int)(raw >> 3) - 1;
        if (length < 0)
            return (null, null);
        var text = Encoding.UTF8.GetString(from.Slice(at, length));
        at += length;
        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? (number, null) : (null, text);
    }

    /// <summary>Reads a text that <see cref="WriteText"/> wrote.</summary>
    public static string ReadText(ReadOnlySpan<byte> from, ref int at)
    {
        var length = TextLength(Varint.Read(from, ref at));
        at += length;
        return Encoding.UTF8.GetString(from.Slice(at - length, length));
    }

    private static decimal ToDecimal(long mantissa, int scale)
    {
        var size = (ulong)Math.Abs(mantissa);
        return new decimal((int)size, (int)(size >> 32), 0, mantissa < 0, (byte)scale);
    }

    // "", "-", NaN and NULL mean that there is no value.
    private static bool IsMissing(ReadOnlySpan<byte> text) =>
        text.Length switch
        {
            0 => true,
            1 => text[0] == '-',
            3 => Ascii.EqualsIgnoreCase(text, "NaN"u8),
            4 => Ascii.EqualsIgnoreCase(text, "NULL"u8),
            _ => false,
        };

    private static bool TryParseDigits(ReadOnlySpan<byte> text, out long mantissa, out int scale)
    {
        mantissa = 0;
        scale = 0;
        var at = 0;
        var negative = text[0] == '-';
        if (negative || text[0] == '+')
            at++;
        var digits = 0;
        var point = -1;
        for (; at < text.Length; at++)
        {
            if (text[at] == '.' && point < 0)
            {
                point = at;
                continue;
            }
            var digit = (uint)(text[at] - '0');
            if (digit > 9)
                return false;
            mantissa = mantissa * 10 + digit;
            // Seventeen digits keep the zigzag form within 61 bits.
            if (++digits > 17)
                return false;
        }
        if (point >= 0)
            scale = text.Length - point - 1;
        if (digits == 0 || scale > MaxScale)
            return false;
        if (negative)
            mantissa = -mantissa;
        return true;
    }
}
