namespace Qingjian.Platform.Files.Containers;

/// <summary>MP4, MOV and M4A, with one index or in fragments.</summary>
internal static class IsoMedia
{
    private const int MaxTracks = 32;

    public static MediaFacts Walk(ChunkedReader reader)
    {
        var movie = ListTopBoxes(reader).FirstOrDefault(static box => box.Name == "moov") ?? throw UnopenableException.NoIndex();
        var tracks = movie.Children().Where(static box => box.Name == "trak").Take(MaxTracks).Select(Track.Of).OfType<Track>().ToList();
        var main = tracks.Find(static track => track.IsFilm) ?? tracks.FirstOrDefault() ?? throw UnopenableException.NoTracks();
        var indexed = tracks.Max(static track => track.IndexedSeconds());
        var length = ChunkedReader.ToDuration(indexed + (SumFragmentTicks(reader, movie, main.Id) / main.Scale));

        var sampleEntry = main.Table.Require("stsd").Children(8).FirstOrDefault() ?? throw UnopenableException.Damaged();
        return IsoTags.Read(movie, length) with
        {
            Codec = CodecOf(sampleEntry.Name),
            Width = main.IsFilm ? (int)sampleEntry.ReadNumber(24, 2) : null,
            Height = main.IsFilm ? (int)sampleEntry.ReadNumber(26, 2) : null,
            Length = length,
        };
    }

    // Recorders append trailers of their own, which are not boxes. Only the media data and the index have to be complete.
    private static IEnumerable<Box> ListTopBoxes(ChunkedReader reader)
    {
        for (var box = Box.ReadAt(reader, 0, reader.Length); box is not null; box = Box.ReadAt(reader, box.End, reader.Length))
        {
            if (box.End > reader.Length && box.Name is "mdat" or "moov" or "moof")
                throw UnopenableException.Truncated();
            yield return box;
        }
    }

    private static double SumFragmentTicks(ChunkedReader reader, Box movie, long track)
    {
        var defaultTicks = movie.Find("mvex")?.Children().FirstOrDefault(box => box.Name == "trex" && box.ReadNumber(4) == track)?.ReadNumber(12) ?? 0;
        var (ticks, awaitsData) = (0.0, false);
        foreach (var box in ListTopBoxes(reader))
        {
            awaitsData = box.Name == "moof" || (awaitsData && box.Name != "mdat");
            if (box.Name == "moof")
                ticks += box.Children()
                    .Where(part => part.Name == "traf" && part.Require("tfhd").ReadNumber(4) == track)
                    .Sum(part => TicksOf(part, defaultTicks));
        }
        return awaitsData ? throw UnopenableException.Truncated() : ticks;
    }

    private static double TicksOf(Box fragment, long defaultTicks)
    {
        var head = fragment.Require("tfhd");
        var headerFlags = head.ReadNumber(0);
        var each = (headerFlags & 8) == 0 ? defaultTicks : head.ReadNumber(8 + ((headerFlags & 1) * 8) + ((headerFlags & 2) * 2));
        var ticks = 0.0;
        foreach (var run in fragment.Children().Where(static box => box.Name == "trun"))
        {
            var (flags, samples) = (run.ReadNumber(0), run.ReadNumber(4));
            var (first, stride) = (8 + (4 * long.PopCount(flags & 5)), 4 * long.PopCount(flags & 0xF00));
            if ((flags & 0x100) == 0)
                ticks += (double)samples * each;
            else
                for (var sample = 0L; sample < samples; sample++)
                    ticks += run.ReadNumber(first + (sample * stride));
        }
        return ticks;
    }

    private static string CodecOf(string sampleEntry) =>
        sampleEntry switch
        {
            "avc1" or "avc3" => "H.264",
            "hvc1" or "hev1" or "dvh1" or "dvhe" => "HEVC",
            "vp09" => "VP9",
            "av01" => "AV1",
            "mp4v" => "MPEG-4",
            "mp4a" => "AAC",
            "samr" or "sawb" => "AMR",
            _ => sampleEntry,
        };

    private sealed record Track(long Id, bool IsFilm, double Scale, Box Table)
    {
        public static Track? Of(Box track)
        {
            var (head, media) = (track.Require("tkhd"), track.Require("mdia"));
            var kind = track.Tape.ReadTag(media.Require("hdlr").Start + 8);
            if (kind is not ("vide" or "soun"))
                return null;
            var clock = media.Require("mdhd");
            return new(head.ReadNumber(head.IsWide ? 20 : 12), kind == "vide", clock.ReadNumber(clock.IsWide ? 20 : 12), media.Require("minf").Require("stbl"));
        }

        /// <summary>The playing time of the samples in the index, after checking that the last sample is within the file.</summary>
        public double IndexedSeconds()
        {
            var (chunks, offsetBytes) = Table.Find("co64") is { } large ? (large, 8) : (Table.Require("stco"), 4);
            if (chunks.ReadNumber(4) == 0)
                return 0;
            var last = chunks.ReadNumber(8 + ((chunks.ReadNumber(4) - 1) * offsetBytes), offsetBytes);
            Table.Tape.EnsureRange(last, LastChunkBytes());
            // A memory card that was pulled out too early leaves the space for the frames allocated but empty.
            if (IsFilm && Table.Tape.ReadBigEndian(last, 6) == 0)
                throw UnopenableException.Damaged();
            var (times, ticks) = (Table.Require("stts"), 0.0);
            for (long row = 0, rows = times.ReadNumber(4); row < rows; row++)
                ticks += (double)times.ReadNumber(8 + (row * 8)) * times.ReadNumber(12 + (row * 8));
            return ticks / Scale;
        }

        private long LastChunkBytes()
        {
            if (Table.Find("stsz") is not { } sizes)
                return 1;
            var runs = Table.Require("stsc");
            var (samples, fixedSize, sampleCount) = (runs.ReadNumber(runs.ReadNumber(4) * 12), sizes.ReadNumber(4), sizes.ReadNumber(8));
            // Old QuickTime sound declares samples of size 1, whatever their real size.
            if (fixedSize != 0)
                return fixedSize == 1 ? 1 : samples * fixedSize;
            var bytes = 0L;
            for (var sample = Math.Max(0, sampleCount - samples); sample < sampleCount; sample++)
                bytes += sizes.ReadNumber(12 + (sample * 4));
            return bytes;
        }
    }
}
