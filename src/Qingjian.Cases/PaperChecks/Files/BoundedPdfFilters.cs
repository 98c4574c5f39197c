using System.IO.Compression;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Tokens;

namespace Qingjian.Cases.PaperChecks.Files;

/// <summary>Unpacks the streams of one uploaded PDF only up to a bound, since a few bytes can unpack to more than the machine has.</summary>
internal sealed class BoundedPdfFilters : IFilter, IFilterProvider
{
    // A whole Chinese font has some 20 MB. The content of a page has far less, and PdfPig makes an object of each of its operators.
    private const long MaxTotalBytes = 80L << 20;
    private const long MaxContentBytes = 4L << 20;
    private const int MaxStreams = 20_000;

    private long unpackedBytes;
    private int streamCount;

    /// <summary>The file exceeded the limit.</summary>
    public bool Spent { get; private set; }

    public bool IsSupported => true;

    public IReadOnlyList<IFilter> GetFilters(DictionaryToken dictionary) => ToBoundedFilters(DefaultFilterProvider.Instance.GetFilters(dictionary));

    public IReadOnlyList<IFilter> GetNamedFilters(IReadOnlyList<NameToken> names) => ToBoundedFilters(DefaultFilterProvider.Instance.GetNamedFilters(names));

    public IReadOnlyList<IFilter> GetAllFilters() => ToBoundedFilters(DefaultFilterProvider.Instance.GetAllFilters());

    public Memory<byte> Decode(Memory<byte> input, DictionaryToken streamDictionary, IFilterProvider filterProvider, int filterIndex)
    {
        var isFont = streamDictionary.ContainsKey(NameToken.Length1) || streamDictionary.Data.GetValueOrDefault("Subtype") is NameToken { Data: not "Form" };
        var length = UnpackedLength(input, isFont ? MaxTotalBytes : MaxContentBytes);
        EnsureWithinLimit((unpackedBytes += length) <= MaxTotalBytes && (isFont || length <= MaxContentBytes));
        return new FlateFilter().Decode(input, streamDictionary, filterProvider, filterIndex);
    }

    // The output of LZW and run-length filters cannot be measured beforehand, and no modern office program compresses text with them.
    private List<IFilter> ToBoundedFilters(IEnumerable<IFilter> filters)
    {
        EnsureWithinLimit(++streamCount <= MaxStreams);
        return [.. filters.Where(filter => filter is not (LzwFilter or RunLengthFilter)).Select(filter => filter is FlateFilter ? this : filter)];
    }

    private void EnsureWithinLimit(bool within)
    {
        if (Spent |= !within)
            throw new InvalidDataException("The PDF unpacks to more than a paper does.");
    }

    private static long UnpackedLength(Memory<byte> input, long max)
    {
        var (length, buffer) = (0L, new byte[16 << 10]);
        using var plain = new DeflateStream(new MemoryStream(input[Math.Min(2, input.Length)..].ToArray()), CompressionMode.Decompress);
        try
        {
            for (int read; length <= max && (read = plain.Read(buffer)) > 0; )
                length += read;
        }
        catch (InvalidDataException)
        {
            // PdfPig stops at the same place.
        }
        return length;
    }
}
