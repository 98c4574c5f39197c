using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>The archived hours of one logger in a quarter of a month: days 1 to 8, 9 to 16, 17 to 24, and the rest. A block holds its own layouts, so it
/// means the same in every store. Where an hour has a row as well, the row counts.</summary>
internal static class HourBlock
{
    /// <summary>The number of blocks made in one transaction, during which new readings wait.</summary>
    public const int BlocksPerTransaction = 8;

    private const long Length = 8 * 86_400;
    private const int FormatVersion = 1;

    /// <summary>Where the block of a moment begins; both in seconds of Beijing time since 1970.</summary>
    public static long StartOf(long time) => time - (time - Month.OfLocal(time * 1000).StartLocal / 1000) % Length;

    /// <summary>Where the next block begins.</summary>
    public static long EndOf(long start) => StartOf(start + Length);

    /// <summary>A block that holds this moment or a later one begins after the time returned.</summary>
    public static long StartLowerBound(long from) => from - Length;

    /// <summary>Combines the rows with the archived hours that have no row; oldest first, provided that the rows are.</summary>
    public static List<StoredReading> Join(List<StoredReading> rows, List<StoredReading> archived) =>
        archived.Count == 0 ? rows : [.. (rows.Count == 0 ? archived : rows.UnionBy(archived, hour => (hour.Mn, hour.Time))).OrderBy(hour => hour.Time)];

    /// <summary>Packs a block and verifies it by reading it back, so that its rows may be deleted.</summary>
    /// <param name="hours">At least one.</param>
    public static byte[] PackAndVerify(IReadOnlyList<StoredReading> hours)
    {
        var (block, mn, start) = (Pack(hours), hours[0].Mn, StartOf(hours[0].Time));
        var unpacked = Unpack(block, mn, start, start, long.MaxValue);
        return unpacked.Count == hours.Count && unpacked.Zip(hours.OrderBy(hour => hour.Time), SameHour).All(same => same)
            ? block
            : throw new InvalidDataException($"hours of {mn} from {start} did not survive packing");

        static bool SameHour(StoredReading a, StoredReading b) =>
            (a.Time, a.Revision, a.Parts.Count) == (b.Time, b.Revision, b.Parts.Count) && a.Parts.Zip(b.Parts, SamePart).All(same => same);

        static bool SamePart(Part a, Part b) =>
            (a.Origin, a.Marks) == (b.Origin, b.Marks) && a.Layout.Text.SequenceEqual(b.Layout.Text) && a.Body.Span.SequenceEqual(b.Body.Span);
    }

    public static byte[] Pack(IReadOnlyList<StoredReading> hours)
    {
        var (to, tracks, bodies, next) = (new BitWriter(), new Tracks(), new List<BodyTracks>(), 0L);
        // Room for the check sum.
        to.Write(0, 32);
        to.Write(FormatVersion, 8);
        to.Write((ulong)hours.Count, 24);
        foreach (var hour in hours.OrderBy(hour => hour.Time))
        {
            tracks.Time.Write(to, hour.Time - 3600 * next++);
            tracks.Revision.Write(to, hour.Revision);
            tracks.Parts.Write(to, hour.Parts.Count);
            foreach (var (layout, origin, marks, body) in hour.Parts)
            {
                var number = bodies.FindIndex(known => known.Layout == layout);
                tracks.Layout.Write(to, number < 0 ? number = bodies.Count : number);
                if (number == bodies.Count)
                {
                    bodies.Add(new(layout));
                    to.Write((ulong)layout.Text.Length, 32);
                    to.Write(layout.Text);
                }
                tracks.Raw.Write(to, origin.Raw.Value);
                tracks.Received.Write(to, origin.ReceivedAt - hour.Time * 1000);
                tracks.Qn.Write(to, origin.QnTime - origin.ReceivedAt);
                tracks.Marks.Write(to, (long)marks);
                bodies[number].Write(to, marks, body.Span);
            }
        }
        var block = to.End();
        BinaryPrimitives.WriteUInt32LittleEndian(block, ComputeChecksum(block));
        return block;
    }

    /// <summary>The hours of a stretch, oldest first.</summary>
    /// <exception cref="DamagedBlockException">The block is damaged.</exception>
    public static List<StoredReading> Unpack(ReadOnlySpan<byte> block, string mn, long start, long from, long until)
    {
        var bits = new BitReader(block);
        // One wrong bit would change every later value of its track.
        if (!IsSound(block))
            throw new DamagedBlockException(mn, start);
        // Skips the checksum and the format version.
        bits.Read(32);
        bits.Read(8);
        var (found, tracks, bodies, body) = (new List<StoredReading>(), new Tracks(), new List<BodyTracks>(), new ArrayBufferWriter<byte>());
        for (long next = 0, count = (long)bits.Read(24); next < count; next++)
        {
            var time = tracks.Time.Read(ref bits) + 3600 * next;
            if (time >= until)
                break;
            var revision = (int)tracks.Revision.Read(ref bits);
            var parts = new Part[tracks.Parts.Read(ref bits)];
            foreach (ref var part in parts.AsSpan())
            {
                var number = (int)tracks.Layout.Read(ref bits);
                if (number == bodies.Count)
                {
                    var text = new byte[bits.Read(32)];
                    bits.Read(text);
                    bodies.Add(new(Layouts.Shared.Get(text)));
                }
                var raw = new RawId(tracks.Raw.Read(ref bits));
                var received = tracks.Received.Read(ref bits) + time * 1000;
                var qn = tracks.Qn.Read(ref bits) + received;
                var marks = (PartMarks)tracks.Marks.Read(ref bits);
                body.ResetWrittenCount();
                bodies[number].Read(ref bits, marks, body);
                if (time >= from)
                    part = new(bodies[number].Layout, new(raw, received, qn), marks, body.WrittenSpan.ToArray());
            }
            if (time >= from)
                found.Add(new(mn, PeriodKind.Hour, time, revision, parts));
        }
        return found;
    }

    public static bool IsSound(ReadOnlySpan<byte> block)
    {
        var bits = new BitReader(block);
        return block.Length >= 16 && block.Length % 8 == 0 && bits.Read(32) == ComputeChecksum(block) && bits.Read(8) == FormatVersion;
    }

    private static uint ComputeChecksum(ReadOnlySpan<byte> block)
    {
        var sum = BitOperations.Crc32C(uint.MaxValue, BinaryPrimitives.ReadUInt32LittleEndian(block[4..]));
        for (var at = 8; at < block.Length; at += 8)
            sum = BitOperations.Crc32C(sum, BinaryPrimitives.ReadUInt64LittleEndian(block[at..]));
        return sum;
    }

    private struct Tracks
    {
        public Track Time,
            Revision,
            Parts,
            Layout,
            Raw,
            Received,
            Qn,
            Marks;
    }
}
