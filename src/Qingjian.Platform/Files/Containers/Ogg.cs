namespace Qingjian.Platform.Files.Containers;

/// <summary>Opus or Vorbis in Ogg, page by page.</summary>
internal static class Ogg
{
    public static MediaFacts Walk(ChunkedReader reader)
    {
        var head = 27 + reader.ReadBigEndian(26, 1);
        var (codec, rate, skipped) =
            reader.Has(head, "OpusHead"u8) ? ("Opus", 48_000.0, reader.ReadLittleEndian(head + 10, 2))
            : reader.Has(head + 1, "vorbis"u8) ? ("Vorbis", reader.ReadLittleEndian(head + 12, 4), 0)
            : throw UnopenableException.NoTracks();
        var samples = skipped;
        for (var at = 0L; at < reader.Length; )
        {
            if (reader.ReadTag(at) != "OggS")
                throw UnopenableException.Damaged();
            samples = Math.Max(samples, reader.ReadLittleEndian(at + 6, 8));
            var pieces = (int)reader.ReadBigEndian(at + 26, 1);
            var size = 27 + pieces;
            foreach (var piece in reader.ReadBytes(at + 27, pieces))
                size += piece;
            reader.EnsureRange(at, size);
            at += size;
        }
        return MediaFacts.None with { Codec = codec, Length = ChunkedReader.ToDuration((samples - skipped) / rate) };
    }
}
