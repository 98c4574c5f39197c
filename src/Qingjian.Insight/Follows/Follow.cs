using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Insight.Follows;

/// <summary>关注: a member of the public subscribes to changes by mail. No page or record of the program reveals who.</summary>
internal sealed class Follow
{
    public required string Id { get; init; }

    /// <summary>The secret in the links of the mails; whoever has it can confirm or end the subscription.</summary>
    public required string Code { get; init; }

    [Encrypted("公众订阅的邮箱", ByBox = true)]
    public required string SealedAddress { get; init; }

    /// <summary>One source; null for all of <see cref="Division"/>.</summary>
    public string? EnterpriseId { get; init; }

    /// <summary>All sources of a county; null for one source.</summary>
    public string? Division { get; init; }

    /// <summary>Name of the source or the place.</summary>
    public required string Name { get; init; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>When the mail with the link to confirm went out.</summary>
    public DateTimeOffset? AskedAt { get; set; }
    public DateTimeOffset? ConfirmedAt { get; set; }

    /// <summary>The follower already knows everything that was public by this time.</summary>
    public DateTimeOffset ToldAt { get; set; }
}

/// <summary>What the public needs to reach this installation (setting <c>Site:PublicAddress</c>).</summary>
public sealed class PublicOptions
{
    /// <summary>Address under which people outside open it, e.g. <c>https://env.example.gov.cn</c>. Links in mails to them begin with it; without it nobody can
    /// follow by mail.</summary>
    public string Address { get; set; } = "";
}
