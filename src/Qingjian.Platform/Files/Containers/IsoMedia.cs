namespace Qingjian.Platform.Files.Containers;

/// <summary>MP4, MOV and M4A, with one index or in fragments.</summary>
internal static class IsoMedia
{
    private const int MaxTracks = 32;

    public static MediaFacts Walk(ChunkedReader reader)
    {
        var movie = Boxes(reader).FirstOrDefault(static box => box.Name == "moov") ?? throw UnopenableException.NoIndex();
        var tracks = movie.Within().Where(static box => box.Name == "trak").Take(MaxTracks).Select(Track.Of).OfType<Track>().ToList();
        var main = tracks.Find(static track => track.IsFilm) ?? tracks.FirstOrDefault() ?? throw UnopenableException.Hollow();
        var indexed = tracks.Max(static track => track.IndexedSeconds());
        var length = ChunkedReader.Lasting(indexed + (FragmentTicks(reader, movie, main.Id) / main.Scale));

        var form = main.Table.Need("stsd").Within(8).FirstOrDefault() ?? throw UnopenableException.Damaged();
        return IsoTags.Read(movie, length) with
        {
            Codec = CodecOf(form.Name),
            Width = main.IsFilm ? (int)form.Number(24, 2) : null,
            Height = main.IsFilm ? (int)form.Number(26, 2) : null,
            Length = length,
        };
    }

    // Recorders append trailers of their own, which are not boxes. Only the media data and the index have to be complete.
    private static IEnumerable<Box> Boxes(ChunkedReader reader)
    {
        for (var box = Box.At(reader, 0, reader.Length); box is not null; box = Box.At(reader, box.End, reader.Length))
        {
            if (box.End > reader.Length && box.Name is "mdat" or "moov" or "moof")
                throw UnopenableException.Cut();
            yield return box;
        }
    }

    private static double FragmentTicks(ChunkedReader reader, Box movie, long track)
    {
        var usual = movie.Find("mvex")?.Within().FirstOrDefault(box => box.Name == "trex" && box.Number(4) == track)?.Number(12) ?? 0;
        var (ticks, awaited) = (0.0, false);
        foreach (var box in Boxes(reader))
        {
            awaited = box.Name == "moof" || (awaited && box.Name != "mdat");
            if (box.Name == "moof")
                ticks += box.Within().Where(part => part.Name == "traf" && part.Need("tfhd").Number(4) == track).Sum(part => TicksOf(part, usual));
        }
        return awaited ? throw UnopenableException.Cut() : ticks;
    }

    private static double TicksOf(Box fragment, long usual)
    {
        var head = fragment.Need("tfhd");
        var told = head.Number(0);
        var each = (told & 8) == 0 ? usual : head.Number(8 + ((told & 1) * 8) + ((told & 2) * 2));
        var ticks = 0.0;
        foreach (var run in fragment.Within().Where(static box => box.Name == "trun"))
        {
            var (flags, samples) = (run.Number(0), run.Number(4));
            var (first, stride) = (8 + (4 * long.PopCount(flags & 5)), 4 * long.PopCount(flags & 0xF00));
            if ((flags & 0x100) == 0)
                ticks += (double)samples * each;
            else
                for (var sample = 0L; sample < samples; sample++)
                    ticks += run.Number(first + (sample * stride));
        }
        return ticks;
    }

    private static string CodecOf(string form) =>
        form switch
        {
            "avc1" or "avc3" => "H.264",
            "hvc1" or "hev1" or "dvh1" or "dvhe" => "HEVC",
            "vp09" => "VP9",
            "av01" => "AV1",
            "mp4v" => "MPEG-4",
            "mp4a" => "AAC",
            "samr" or "sawb" => "AMR",
            _ => form,
        };

    private sealed record Track(long Id, bool IsFilm, double Scale, Box Table)
    {
        public static Track? Of(Box track)
        {
            var (head, media) = (track.Need("tkhd"), track.Need("mdia"));
            var kind = track.Tape.Tag(media.Need("hdlr").Start + 8);
            if (kind is not ("vide" or "soun"))
                return null;
            var clock = media.Need("mdhd");
            return new(head.Number(head.IsWide ? 20 : 12), kind == "vide", clock.Number(clock.IsWide ? 20 : 12), media.Need("minf").Need("stbl"));
        }

        /// <summary>The playing time of the samples in the index, after checking that the last sample is within the file.</summary>
        public double IndexedSeconds()
        {
            var (chunks, wide) = Table.Find("co64") is { } large ? (large, 8) : (Table.Need("stco"), 4);
            if (chunks.Number(4) == 0)
                return 0;
            var last = chunks.Number(8 + ((chunks.Number(4) - 1) * wide), wide);
            Table.Tape.Demand(last, LastChunkBytes());
            // A memory card that was pulled out too early leaves the space for the frames allocated but empty.
            if (IsFilm && Table.Tape.Big(last, 6) == 0)
                throw UnopenableException.Damaged();
            var (times, ticks) = (Table.Need("stts"), 0.0);
            for (long row = 0, rows = times.Number(4); row < rows; row++)
                ticks += (double)times.Number(8 + (row * 8)) * times.Number(12 + (row * 8));
            return ticks / Scale;
        }

        private long LastChunkBytes()
        {
            if (Table.Find("stsz") is not { } sizes)
                return 1;
            var runs = Table.Need("stsc");
            var (samples, same, all) = (runs.Number(runs.Number(4) * 12), sizes.Number(4), sizes.Number(8));
            // Old QuickTime sound declares samples of size 1, whatever their real size.
            if (same != 0)
                return same == 1 ? 1 : samples * same;
            var bytes = 0L;
            for (var sample = Math.Max(0, all - samples); sample < all; sample++)
                bytes += sizes.Number(12 + (sample * 4));
            return bytes;
        }
    }
}
