using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The packets that loggers send late, in the order of their arrival. Not safe for two threads at once.</summary>
internal sealed class KeptPackets
{
    // A logger sends a period when it has ended, and its clock may be a little slow.
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(5);

    private RawBatch filling = new(),
        leaving = new();
    private int movedCount;

    public int Count => filling.Count + leaving.Count - movedCount;

    public int ByteCount => filling.ByteCount + (movedCount < leaving.Count ? leaving.ByteCount - leaving.Entries[movedCount].Offset : 0);

    /// <summary>A lower bound for the arrival time of the oldest packet.</summary>
    public long BegunAt => movedCount < leaving.Count ? leaving.BegunAt : filling.BegunAt;

    /// <summary>Whether a packet is long overdue. All parts of a split packet count as overdue; otherwise a part without a time would overtake the
    /// first.</summary>
    public static bool IsBacklog(in Packet packet, DateTimeOffset now) =>
        packet.PartCount > 0 || BeijingTime.ClockOf(now) - packet.DataTime > LongestPeriod(packet.Command) + Grace;

    public void Add(in RawEntry entry, ReadOnlySpan<byte> frame, ReadOnlySpan<byte> answer) => filling.Add(entry, frame, answer);

    /// <summary>Appends the oldest ones to a batch.</summary>
    public void MoveTo(RawBatch batch, int max)
    {
        for (var wanted = Math.Min(max, Count); wanted > 0; wanted--)
        {
            if (leaving.Count == 0)
                (leaving, filling) = (filling, leaving);
            ref readonly var entry = ref leaving.Entries[movedCount++];
            batch.Add(entry, leaving.FrameOf(entry), leaving.AnswerTo(entry));
            if (movedCount < leaving.Count)
                continue;
            leaving.Clear();
            movedCount = 0;
        }
    }

    private static TimeSpan LongestPeriod(int command) =>
        command switch
        {
            2051 => TimeSpan.FromMinutes(30),
            2061 => TimeSpan.FromHours(1),
            2031 or 2041 => TimeSpan.FromDays(1),
            _ => TimeSpan.Zero,
        };
}
