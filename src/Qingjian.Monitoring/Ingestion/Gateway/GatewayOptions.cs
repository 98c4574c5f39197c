using System.ComponentModel.DataAnnotations;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Settings of the HJ 212 gateway (section <c>Gateway</c>).</summary>
public sealed class GatewayOptions
{
    /// <summary>Address to listen on.</summary>
    [Required]
    public string Address { get; set; } = "0.0.0.0";

    /// <summary>TCP port; 0 takes a free one.</summary>
    [Range(0, 65535)]
    public int Port { get; set; } = 9212;

    /// <summary>Whether this program opens the port at all.</summary>
    public bool Listen { get; set; } = true;

    /// <summary>Bytes held for one connection.</summary>
    [Range(8192, 1 << 20)]
    public int BufferBytes { get; set; } = 16 * 1024;

    /// <summary>Longest time from the first byte of a frame to its last.</summary>
    public TimeSpan FrameWithin { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>Longest time from connecting to the first valid frame.</summary>
    public TimeSpan FirstFrameWithin { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>How long the connection of a registered monitor may be silent.</summary>
    public TimeSpan IdleWithin { get; set; } = TimeSpan.FromMinutes(65);

    /// <summary>Bad frames in a row before the connection is closed.</summary>
    [Range(1, 10_000)]
    public int MostBadFrames { get; set; } = 20;

    /// <summary>Bytes without a frame before the connection is closed.</summary>
    [Range(4096, int.MaxValue)]
    public int MostStrayBytes { get; set; } = 64 * 1024;

    /// <summary>How long a source that was closed for bad frames is accepted slowly (one connection a second).</summary>
    public TimeSpan SlowAcceptFor { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>Connections in all.</summary>
    [Range(1, 1_000_000)]
    public int MostConnections { get; set; } = 20_000;

    /// <summary>Connections from one address.</summary>
    [Range(1, 1_000_000)]
    public int MostPerAddress { get; set; } = 64;

    /// <summary>Addresses or networks (<c>10.1.0.0/16</c>) that may hold as many connections as they like, such as a carrier's.</summary>
    public IList<string> CarrierNetworks { get; } = [];

    /// <summary>Private lines, as addresses or networks; packets from them need no confirmed address. The machine itself by default.</summary>
    public IList<string> TrustedNetworks { get; } = ["127.0.0.0/8", "::1"];

    /// <summary>How long a packet may be overdue before its line is shown as late.</summary>
    public TimeSpan LateGrace { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>How long the older of two connections of one MN must be silent before a third closes it.</summary>
    public TimeSpan ThirdConnectionCloses { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>Packets a second of one MN, over time.</summary>
    [Range(1, 1_000_000)]
    public int PacketsPerSecond { get; set; } = 20;

    /// <summary>Packets of one MN at once.</summary>
    [Range(1, 1_000_000)]
    public int PacketBurst { get; set; } = 500;

    /// <summary>Unsent answers of one connection, bytes.</summary>
    [Range(1024, 1 << 24)]
    public int UnsentBytes { get; set; } = 64 * 1024;

    /// <summary>How long answers of one connection may stay unsent.</summary>
    public TimeSpan UnsentWithin { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Packets between reception and storage.</summary>
    [Range(100, 1_000_000)]
    public int QueuedPackets { get; set; } = 10_000;

    /// <summary>Bytes between reception and storage.</summary>
    [Range(1 << 20, 1 << 30)]
    public int QueuedBytes { get; set; } = 32 * 1024 * 1024;

    /// <summary>The longest wait for further packets before a commit.</summary>
    public TimeSpan CommitWithin { get; set; } = TimeSpan.FromMilliseconds(3);

    /// <summary>Packets that are committed without further waiting.</summary>
    [Range(1, 100_000)]
    public int CommitAt { get; set; } = 500;

    /// <summary>Most packets of a backlog in one commit while live packets arrive.</summary>
    [Range(1, 100_000)]
    public int KeptPerCommit { get; set; } = 200;

    /// <summary>How long a command waits for the logger's next reply (HJ 212-2017 table 1).</summary>
    public TimeSpan CommandWithin { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How often a command without any answer is sent again.</summary>
    [Range(0, 99)]
    public int CommandResends { get; set; } = 3;

    /// <summary>Whether loggers whose clocks are off are set right without having asked (1012).</summary>
    public bool SetClocks { get; set; } = true;

    /// <summary>How far a logger's clock may be off before it is set right.</summary>
    [Range(typeof(TimeSpan), "00:00:05", "1.00:00:00")]
    public TimeSpan ClockLimit { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>Requests for an MN (1001) that may wait for a decision; 0 takes none.</summary>
    [Range(0, 1000)]
    public int MostEnrolments { get; set; } = 500;

    /// <summary>The most waiting requests for an MN from one address.</summary>
    [Range(1, 1000)]
    public int EnrolmentsPerAddress { get; set; } = 50;

    /// <summary>How old a device time may be; two years by the calendar where it is not set.</summary>
    public TimeSpan? OldestData { get; set; }

    /// <summary>How far a device time may lie ahead.</summary>
    public TimeSpan NewestData { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>The most packets per hour quarantined for one unregistered MN. The first packet of a new MN is always quarantined, so that the MN becomes
    /// visible.</summary>
    [Range(0, 100_000)]
    public int StrangerPacketsPerHour { get; set; } = 100;

    /// <summary>The most packets per hour quarantined for all unregistered MNs together.</summary>
    [Range(0, 10_000_000)]
    public int StrangerPacketsInAll { get; set; } = 20_000;

    /// <summary>New unregistered MNs of one address, a day.</summary>
    [Range(1, 100_000)]
    public int StrangersPerDay { get; set; } = 1000;

    /// <summary>Raw packets older than this are deleted, in whole months.</summary>
    public TimeSpan KeepRaw { get; set; } = TimeSpan.FromDays(5 * 366);

    /// <summary>Quarantined bytes older than this are deleted.</summary>
    public TimeSpan KeepQuarantine { get; set; } = TimeSpan.FromDays(180);

    /// <summary>Raw packets older than this are packed into compressed blocks.</summary>
    public TimeSpan RepackAfter { get; set; } = TimeSpan.FromDays(1);
}
