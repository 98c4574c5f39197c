using System.Net;

namespace Qingjian.Platform.Files.Media;

/// <summary>Settings of the optional media server, MediaMTX (configuration section <c>Media</c>).</summary>
public sealed record MediaOptions
{
    /// <summary>Whether the installation uses live video.</summary>
    public bool Enabled { get; set; }

    /// <summary>The program to start: a path, or a name that is looked up in <c>PATH</c>. Empty in a process that must not start it.</summary>
    public string Program { get; set; } = "mediamtx";

    /// <summary>The UDP and TCP port over which browsers exchange picture and sound with the media server.</summary>
    public int Port { get; set; } = 8189;

    /// <summary>The address on which that port is open; empty for all.</summary>
    public string Listen { get; set; } = "";

    /// <summary>Further names or addresses, separated by commas, at which browsers reach that port, such as the outer address of a firewall.</summary>
    public string Hosts { get; set; } = "";

    /// <summary>The address of the machine that runs the media server. It has to be changed only in a cluster of several machines.</summary>
    public string Machine { get; set; } = "127.0.0.1";

    /// <summary>The first of three ports on that address, which only Qingjian calls: control, playback and signalling.</summary>
    public int ControlPort { get; set; } = 9995;

    /// <summary>The password with which Qingjian signs in on the control ports. A standalone process generates one if this is empty.</summary>
    public string Password { get; set; } = "";

    internal string[] HostList => Hosts.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    internal bool IsValid =>
        IPAddress.TryParse(Machine, out _)
        && (Listen.Length == 0 || IPAddress.TryParse(Listen, out _))
        && Port is > 0 and <= 65535
        && ControlPort is > 0 and <= 65533;

    internal IPEndPoint AddressOf(MediaPort port) => new(IPAddress.Parse(Machine), ControlPort + (int)port);
}

/// <summary>The HTTP interfaces of the media server, in the order of their ports.</summary>
internal enum MediaPort
{
    Control,
    Playback,
    Signalling,
}
