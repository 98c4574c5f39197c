using System.Buffers.Binary;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Tokens;

namespace Qingjian.Platform.Documents.Ofd;

/// <summary>
/// Works around a fault of PdfPig 0.1.16. Where a TrueType glyph is put together from others, it reads an offset of one byte without its sign, and that
/// part of the character lands in the wrong place. This filter unpacks streams as usual, and widens such offsets in fonts to two bytes.
/// </summary>
internal sealed class CompositeGlyphFilter : IFilter, IFilterProvider
{
    // The flags of a part, in the OpenType table glyf.
    private const int WideOffsets = 0x01,
        OneScale = 0x08,
        MoreParts = 0x20,
        TwoScales = 0x40,
        FourScales = 0x80;

    public bool IsSupported => true;

    public IReadOnlyList<IFilter> GetFilters(DictionaryToken dictionary) => ReplaceFlate(DefaultFilterProvider.Instance.GetFilters(dictionary));

    public IReadOnlyList<IFilter> GetNamedFilters(IReadOnlyList<NameToken> names) => ReplaceFlate(DefaultFilterProvider.Instance.GetNamedFilters(names));

    public IReadOnlyList<IFilter> GetAllFilters() => ReplaceFlate(DefaultFilterProvider.Instance.GetAllFilters());

    public Memory<byte> Decode(Memory<byte> input, DictionaryToken streamDictionary, IFilterProvider filterProvider, int filterIndex)
    {
        var plain = new FlateFilter().Decode(input, streamDictionary, filterProvider, filterIndex);
        var isFont = streamDictionary.ContainsKey(NameToken.Length1) && (plain.Span is [0, 1, 0, 0, ..] || plain.Span.StartsWith("true"u8));
        return isFont ? WidenOffsets(plain.ToArray()) : plain;
    }

    private List<IFilter> ReplaceFlate(IEnumerable<IFilter> filters) => [.. filters.Select(filter => filter is FlateFilter ? this : filter)];

    // The new glyphs and their index are appended, and the directory of tables is pointed at them.
    private static byte[] WidenOffsets(byte[] font)
    {
        var (glyf, loca, head, count) = (Table("glyf"u8), Table("loca"u8), Table("head"u8), ReadUInt16(Table("maxp"u8) + 4));
        var (glyphs, index) = (new List<byte>(), new byte[4 * (count + 1)]);
        for (var at = 0; at < count; at++)
        {
            Append(glyphs, font.AsSpan(GlyphOffset(at)..GlyphOffset(at + 1)));
            BinaryPrimitives.WriteInt32BigEndian(index.AsSpan(4 * (at + 1)), glyphs.Count);
        }
        font[head + 51] = 1;
        SetTableLocation("loca"u8, font.Length, index.Length);
        SetTableLocation("glyf"u8, font.Length + index.Length, glyphs.Count);
        return [.. font, .. index, .. glyphs];

        int ReadUInt16(int at) => BinaryPrimitives.ReadUInt16BigEndian(font.AsSpan(at));
        int ReadInt32(int at) => BinaryPrimitives.ReadInt32BigEndian(font.AsSpan(at));
        int Table(ReadOnlySpan<byte> tag) => ReadInt32(font.AsSpan().IndexOf(tag) + 8);
        int GlyphOffset(int glyph) => glyf + (ReadUInt16(head + 50) == 0 ? 2 * ReadUInt16(loca + 2 * glyph) : ReadInt32(loca + 4 * glyph));
        void SetTableLocation(ReadOnlySpan<byte> tag, long offset, long length) =>
            BinaryPrimitives.WriteInt64BigEndian(font.AsSpan(font.AsSpan().IndexOf(tag) + 8), (offset << 32) | length);
    }

    private static void Append(List<byte> glyphs, ReadOnlySpan<byte> glyph)
    {
        // A negative number of contours says that parts follow the ten bytes of the head.
        var more = glyph is [>= 0x80, ..];
        var at = more ? 10 : 0;
        glyphs.AddRange(glyph[..at]);
        while (more)
        {
            var flags = glyph[at + 1];
            var offsets = glyph.Slice(at + 4, (flags & WideOffsets) != 0 ? 4 : 2);
            var scales = glyph.Slice(
                at + 4 + offsets.Length,
                (flags & OneScale) != 0 ? 2
                    : (flags & TwoScales) != 0 ? 4
                    : (flags & FourScales) != 0 ? 8
                    : 0
            );
            glyphs.AddRange(glyph[at], (byte)(flags | WideOffsets), glyph[at + 2], glyph[at + 3]);
            glyphs.AddRange(offsets is [var x, var y] ? [SignByte(x), x, SignByte(y), y] : offsets);
            glyphs.AddRange(scales);
            (at, more) = (at + 4 + offsets.Length + scales.Length, (flags & MoreParts) != 0);
        }
        glyphs.AddRange(glyph[at..]);

        static byte SignByte(byte offset) => offset < 0x80 ? byte.MinValue : byte.MaxValue;
    }
}
