using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>数采仪: one logger with its MN.</summary>
internal sealed class Monitor : IDivisionScoped, IOfEnterprise, IVersioned
{
    public required string Id { get; init; }
    public string? EnterpriseId { get; init; }
    public required string Division { get; set; }

    /// <summary>设备唯一标识, upper case.</summary>
    public required string Mn { get; set; }
    public required string Name { get; set; }

    /// <summary>PW of the packets, sealed.</summary>
    [Encrypted("数采仪的密码和密钥", ByBox = true)]
    public required string SealedPassword { get; set; }

    /// <summary>SM4 key of HJ 212-2025, hexadecimal, sealed; null when its packets are plain.</summary>
    [Encrypted("数采仪的密码和密钥", ByBox = true)]
    public string? SealedKey { get; set; }

    /// <summary>The previous key, which is still tried because a logger may change over later than the platform.</summary>
    [Encrypted("数采仪的密码和密钥", ByBox = true)]
    public string? SealedKeyBefore { get; set; }

    /// <summary>A key that was sent and not confirmed. It is tried too, because the logger may have taken it.</summary>
    [Encrypted("数采仪的密码和密钥", ByBox = true)]
    public string? SealedKeyNext { get; set; }

    /// <inheritdoc cref="Station.KeySince"/>
    public DateTimeOffset? KeySince { get; set; }

    /// <inheritdoc cref="Station.KeyWantedBy"/>
    public string? KeyWantedBy { get; set; }

    /// <inheritdoc cref="Station.KeySentAt"/>
    public DateTimeOffset? KeySentAt { get; set; }

    /// <inheritdoc cref="Station.KeyTries"/>
    public int KeyTries { get; set; }

    /// <inheritdoc cref="Station.KeyShared"/>
    public bool? KeyShared { get; set; }
    public ProtocolEdition Edition { get; set; }
    public Medium Medium { get; set; }

    /// <summary>ST of its packets: 31 air, 32 surface and waste water, and so on.</summary>
    public required string SystemType { get; set; }
    public CrcMode CrcMode { get; set; }
    public bool AcceptWrongLength { get; set; }
    public bool AcceptWrongPassword { get; set; }

    /// <summary>Seconds.</summary>
    public int RtdInterval { get; set; } = 60;

    /// <summary>Minutes.</summary>
    public int MinInterval { get; set; } = 10;
    public bool DataTimeIsPeriodEnd { get; set; }
    public MonitorState State { get; set; }

    /// <summary>The monitor that continues this one's series.</summary>
    public string? SuccessorId { get; set; }
    public string Maker { get; set; } = "";
    public string Model { get; set; } = "";
    public long Version { get; set; }
}

/// <summary>A key that is no longer accepted. Packets are stored as received, so those of its period cannot be decrypted without it.</summary>
internal sealed class FormerKey
{
    public required string Id { get; init; }
    public required string MonitorId { get; init; }

    [Encrypted("数采仪的密码和密钥", ByBox = true)]
    public required string SealedKey { get; init; }
    public DateTimeOffset RetiredAt { get; init; }
}

/// <summary>The days on which a monitor reports for an outlet.</summary>
internal sealed class Binding
{
    public required string Id { get; init; }
    public required string MonitorId { get; init; }
    public required string OutletId { get; init; }

    /// <summary>Factor codes; empty means all.</summary>
    public IReadOnlyList<string> Codes { get; init; } = [];

    /// <summary>Whether this logger's values are the values of record; of two loggers at one outlet, only one is.</summary>
    public bool Record { get; set; } = true;
    public DateOnly From { get; set; }
    public DateOnly? Until { get; set; }
}
