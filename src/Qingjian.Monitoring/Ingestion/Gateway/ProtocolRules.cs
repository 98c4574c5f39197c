using Qingjian.Hj212;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The rulings and names the readers work by, and one reader for each worker. An engineer may add a maker's suffix while the
/// gateway runs.</summary>
internal sealed class ProtocolRules : IDisposable
{
    private sealed record ReaderSet(Terms Terms, ThreadLocal<PacketReader> Readers);

    private readonly StationKeys keys;
    private readonly ISegmentCodec codec;
    private volatile ReaderSet readerSet;

    public ProtocolRules(GatewayOptions options, StationKeys keys)
    {
        this.keys = keys;
        codec = keys.CreateStoredCodec();
        Rulings = Rulings.Default with { NewestDataTime = options.NewestData };
        if (options.OldestData is { } oldest)
            Rulings = Rulings with { OldestDataTime = oldest };
        readerSet = CreateReaderSet(Terms.Default);
    }

    public Rulings Rulings { get; }

    /// <summary>The codec of one station's encrypted packets, for looking into them.</summary>
    public ISegmentCodec CodecOf(Station station) => keys.CreateStoredCodec(station);

    /// <inheritdoc cref="StationKeys.CreateArrivalCodec"/>
    public StationKeys.Codec NewArrivalCodec() => keys.CreateArrivalCodec();

    public Terms Terms => readerSet.Terms;

    /// <summary>The reader of this thread; finish using it before the next await.</summary>
    public PacketReader Reader => readerSet.Readers.Value!;

    /// <summary>A reader of stored packets; it opens them with any key that their logger ever had.</summary>
    public FrameReader NewFrameReader() => new(Rulings, codec);

    public void SetMakersSuffixes(IEnumerable<string> makersSuffixes) => readerSet = CreateReaderSet(Terms.Default.WithMakersSuffixes(makersSuffixes));

    private ReaderSet CreateReaderSet(Terms terms) => new(terms, new ThreadLocal<PacketReader>(() => new PacketReader(Rulings, terms)));

    public void Dispose() => readerSet.Readers.Dispose();
}
