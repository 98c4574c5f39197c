using System.ComponentModel.DataAnnotations.Schema;

namespace Qingjian.Registry.People.SignIn.Keys;

internal enum ApiKeyState
{
    [Label("有效", Tone.Accent)]
    InUse,

    [Label("已到期", Tone.Paused)]
    Expired,

    [Label("已吊销", Tone.Bad)]
    Revoked,
}

/// <summary>接口密钥: lets another system call in its own name, within an area. Only the SHA-256 of its secret is stored.</summary>
internal sealed class ApiKey : IStateful<ApiKeyState>
{
    public const string Prefix = "qjk_";
    private const int WarnDays = 14;

    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>Name of the system that uses the key.</summary>
    public required string Name { get; init; }

    [FormField("联系人", MaxLength = 100)]
    public required string Contact { get; init; }
    public required IReadOnlyList<Permission> Duties { get; init; }

    /// <summary>The comma-separated networks from which the key may be used; empty for all.</summary>
    public string Networks { get; set; } = "";
    public int PerMinute { get; set; }
    public int PerDay { get; set; }
    public string Hash { get; set; } = "";

    /// <summary>The last characters of the secret, by which people recognise which secret a system has; empty until it is drawn.</summary>
    public string Ending { get; set; } = "";

    /// <summary>Hash of the previous secret, which works until the other system has changed over.</summary>
    public string? FormerHash { get; set; }
    public DateTimeOffset? FormerUntil { get; set; }
    public DateTimeOffset IssuedAt { get; init; }
    public DateOnly LastDay { get; set; }
    public ApiKeyState State { get; set; }
    public long Version { get; set; }

    /// <summary>The secret in plain text, known only to the request that created it.</summary>
    [NotMapped]
    public string? Secret { get; private set; }

    /// <summary>Rights were granted, and the secret for them has not been drawn.</summary>
    public bool AwaitsDrawing => string.IsNullOrEmpty(Ending);

    // Sets the hash to the key's id as a placeholder, which matches no secret and no other key.
    public void AwaitDrawing() => (Hash, Ending) = (Id, "");

    public void MakeSecret()
    {
        Secret = Prefix + Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));
        (Hash, Ending) = (Sessions.HashOf(Secret), Secret[^4..]);
    }

    public InboxSummary DescribeForInbox()
    {
        var warnFrom = BeijingTime.StartOf(LastDay.AddDays(-WarnDays));
        var renew = new InboxEntry("续期", warnFrom)
        {
            Permission = Permission.ManagePeople,
            ShowsFrom = warnFrom,
            Due = BeijingTime.EndOf(LastDay),
        };
        var draw = new InboxEntry("领取密钥", IssuedAt) { Permission = Permission.ManageSettings, Due = FormerUntil };
        InboxEntry[] entries = AwaitsDrawing ? [renew, draw] : [renew];
        return new("api-key", "接口密钥", Name, "", State.InChinese(), $"/api-keys/{Id}", State == ApiKeyState.InUse ? entries : []);
    }
}

/// <summary>How a key was used on one Beijing day.</summary>
internal sealed class ApiKeyDay
{
    public required string KeyId { get; init; }
    public required DateOnly Day { get; init; }
    public int Served { get; init; }
    public int Refused { get; init; }
    public DateTimeOffset LastAt { get; init; }
}
