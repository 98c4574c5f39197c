namespace Qingjian.Platform.Files.Containers;

/// <summary>Opus or Vorbis in Ogg, page by page.</summary>
internal static class Ogg
{
    public static MediaFacts Walk(ChunkedReader reader)
    {
        var head = 27 + reader.Big(26, 1);
        var (codec, rate, skipped) =
            reader.Has(head, "OpusHead"u8) ? ("Opus", 48_000.0, reader.Little(head + 10, 2))
            : reader.Has(head + 1, "vorbis"u8) ? ("Vorbis", reader.Little(head + 12, 4), 0)
            : throw UnopenableException.Hollow();
        var samples = skipped;
        for (var at = 0L; at < reader.Length; )
        {
            if (reader.Tag(at) != "OggS")
                throw UnopenableException.Damaged();
            samples = Math.Max(samples, reader.Little(at + 6, 8));
            var pieces = (int)reader.Big(at + 26, 1);
            var size = 27 + pieces;
            foreach (var piece in reader.Bytes(at + 27, pieces))
                size += piece;
            reader.Demand(at, size);
            at += size;
        }
        return MediaFacts.None with { Codec = codec, Length = ChunkedReader.Lasting((samples - skipped) / rate) };
    }
}
