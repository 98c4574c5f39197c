namespace Qingjian.Registry.Contract;

/// <summary>Every registered logger, in memory. Never touches a disk when asked; changes of the registry are in it a moment after their commit.</summary>
public interface IStations
{
    /// <summary>The station of an MN, letter case aside, also one of <see cref="IOtherLoggers"/>; null when it is not registered.</summary>
    Station? Find(ReadOnlySpan<char> mn);

    /// <summary>The station of an MN given as the bytes of a packet (ASCII, at most 64).</summary>
    Station? Find(ReadOnlySpan<byte> mn);

    /// <summary>The stations of enterprises in the present snapshot: those that are supervised, counted and listed.</summary>
    IReadOnlyCollection<Station> All { get; }

    /// <summary>The stations of <see cref="IOtherLoggers"/>.</summary>
    IReadOnlyCollection<Station> Others => [];

    /// <summary>Stations that report, reported or will report for an outlet, by MN. Called for every outlet-hour, so it is answered from an index.</summary>
    IReadOnlyList<Station> ListForOutlet(string outletId);

    /// <summary>The number of the snapshot, from 1; when it changes, readers must read again.</summary>
    long Generation { get; }

    /// <summary>Reads the whole registry again at once; harmless at any time.</summary>
    Task Reload(CancellationToken ct);

    /// <summary>Reloads at least what actions have changed since the last read.</summary>
    Task Refresh(CancellationToken ct) => Reload(ct);
}

/// <summary>One logger and how it is to be treated.</summary>
/// <param name="MonitorId">Object id.</param>
/// <param name="Mn">设备唯一标识, upper case.</param>
/// <param name="Name">Name shown to people.</param>
/// <param name="EnterpriseId">Its enterprise.</param>
/// <param name="EnterpriseName">Name of the enterprise.</param>
/// <param name="Division">Division code.</param>
/// <param name="State">Active, disabled or retired: the latter two are answered and kept, and make no readings.</param>
/// <param name="Password">PW as the packet carries it, ASCII.</param>
/// <param name="Edition">Edition spoken, or Auto.</param>
/// <param name="Medium">Decides the meaning of old codes.</param>
/// <param name="SystemType">Expected ST.</param>
/// <param name="CrcMode">Which CRC is accepted.</param>
/// <param name="AcceptWrongLength">A wrong length field under a right CRC is answered.</param>
/// <param name="AcceptWrongPassword">A wrong PW is accepted with a finding.</param>
/// <param name="RtdInterval">Realtime interval.</param>
/// <param name="MinInterval">Minute-data interval.</param>
/// <param name="DataTimeIsPeriodEnd">The logger labels periods by their end.</param>
/// <param name="SuccessorId">The monitor that continues its series, or null.</param>
/// <param name="Bindings">The outlets for which it reports, with their days.</param>
public sealed record Station(
    string MonitorId,
    string Mn,
    string Name,
    string EnterpriseId,
    string EnterpriseName,
    string Division,
    MonitorState State,
    ReadOnlyMemory<byte> Password,
    ProtocolEdition Edition,
    Medium Medium,
    string SystemType,
    CrcMode CrcMode,
    bool AcceptWrongLength,
    bool AcceptWrongPassword,
    TimeSpan RtdInterval,
    TimeSpan MinInterval,
    bool DataTimeIsPeriodEnd,
    string? SuccessorId,
    IReadOnlyList<StationBinding> Bindings
)
{
    /// <summary>Stands for the enterprise of a logger that belongs to none; no enterprise has this id.</summary>
    public const string NoEnterprise = "none";

    /// <summary>The file of its enterprise says 停产 or 关闭, so nobody is warned of its silence.</summary>
    public bool Idle { get; init; }

    /// <summary>SM4 key of HJ 212-2025, 16 bytes; empty while its packets are plain.</summary>
    public ReadOnlyMemory<byte> Key { get; init; }

    /// <summary>The previous key, which is still tried; empty when there is none.</summary>
    public ReadOnlyMemory<byte> KeyBefore { get; init; }

    /// <summary>A key that was sent to it and is not confirmed; empty when there is none.</summary>
    public ReadOnlyMemory<byte> KeyNext { get; init; }

    /// <summary>Keys that open its stored packets only, the newest first.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> FormerKeys { get; init; } = [];

    /// <summary>When the present key was registered; null where an earlier version did not note it.</summary>
    public DateTimeOffset? KeySince { get; init; }

    /// <summary>Who asked for a change of key that is still to be made; null when nobody did.</summary>
    public string? KeyWantedBy { get; init; }

    /// <summary>When a key was last sent to it.</summary>
    public DateTimeOffset? KeySentAt { get; init; }

    /// <summary>How often a key was sent since the last change, or since a person last asked for one.</summary>
    public int KeyTries { get; init; }

    /// <summary>Whether it sends to another platform under the same key; null until a person has said so.</summary>
    public bool? KeyShared { get; init; }

    /// <summary>Its registered password cannot be decrypted, because a sealing key is missing; <see cref="Password"/> is empty and means nothing.</summary>
    public bool PasswordLost { get; init; }

    /// <summary>Its SM4 key cannot be decrypted, because a sealing key is missing.</summary>
    public bool KeyLost { get; init; }

    /// <summary>Whether a key is registered.</summary>
    public bool HasKey => !Key.IsEmpty;

    /// <summary>The outlet that a factor belongs to on a Beijing day; null when the logger reports for none that day.</summary>
    public StationBinding? OutletOf(string code, DateOnly day)
    {
        foreach (var binding in Bindings)
            if (binding.IsValidOn(day) && (binding.Codes.Count == 0 || binding.Codes.Contains(code)))
                return binding;
        return null;
    }
}

/// <summary>A logger reports for an outlet on these days.</summary>
/// <param name="OutletId">The outlet.</param>
/// <param name="OutletName">Its name.</param>
/// <param name="OutletCode">DA or DW and digits.</param>
/// <param name="Codes">Factor codes; empty means all.</param>
/// <param name="Record">Whether its values are the ones of record.</param>
/// <param name="From">First Beijing day.</param>
/// <param name="Until">Last Beijing day, inclusive; null while it holds.</param>
public sealed record StationBinding(
    string OutletId,
    string OutletName,
    string OutletCode,
    IReadOnlyCollection<string> Codes,
    bool Record,
    DateOnly From,
    DateOnly? Until
)
{
    /// <summary>Whether it holds on a Beijing day.</summary>
    public bool IsValidOn(DateOnly day) => day >= From && (Until is null || day <= Until);
}
