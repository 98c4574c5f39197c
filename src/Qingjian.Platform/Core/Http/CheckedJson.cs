namespace Qingjian.Platform.Core.Http;

/// <summary>Passes a JSON body on as it is read, and throws at an escape that stands for U+0000 or for half of a surrogate pair. JSON in UTF-8 can write
/// them in no other way. Looking at the bytes reaches names and untyped values too, which a converter would not.</summary>
internal sealed class CheckedJson(Stream body) : ReadOnlyStream
{
    private bool escaped,
        afterHighSurrogate;
    private int digitsLeft,
        code;

    public override int Read(byte[] buffer, int offset, int count) => CheckBytes(buffer.AsSpan(offset, body.Read(buffer, offset, count)));

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken ct) => ReadAsync(buffer.AsMemory(offset, count), ct).AsTask();

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken ct = default)
    {
        var count = await body.ReadAsync(buffer, ct);
        return CheckBytes(buffer.Span[..count]);
    }

    private int CheckBytes(ReadOnlySpan<byte> bytes)
    {
        foreach (var character in bytes)
            if (digitsLeft > 0)
            {
                // A character that is not a hexadecimal digit is refused by the JSON reader.
                code = (code << 4) | ((character <= '9' ? character - '0' : character + 9) & 0xF);
                if (--digitsLeft == 0)
                    CheckCodeUnit((char)code);
            }
            else if (escaped && character == 'u')
                (escaped, digitsLeft, code) = (false, 4, 0);
            else if (!escaped && character == '\\')
                escaped = true;
            else
            {
                escaped = false;
                CheckCodeUnit((char)character);
            }
        return bytes.Length;
    }

    private void CheckCodeUnit(char unit)
    {
        if (unit == '\0' || afterHighSurrogate != char.IsLowSurrogate(unit))
            throw new UnfitTextException();
        afterHighSurrogate = char.IsHighSurrogate(unit);
    }
}
