using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Insight.Follows;

/// <summary>关注: somebody outside the house wants to be told of changes by mail. No page and no record of the house shows who.</summary>
internal sealed class Follow
{
    public required string Id { get; init; }

    /// <summary>Stands in the links of the mails: who has it can confirm and end.</summary>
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

    /// <summary>All that was public by then is known to him.</summary>
    public DateTimeOffset ToldAt { get; set; }
}

/// <summary>What the public needs to reach this house (setting <c>Site:PublicAddress</c>).</summary>
public sealed class PublicOptions
{
    /// <summary>Address under which people outside open it, e.g. <c>https://env.example.gov.cn</c>. Links in mails to them begin with it; without it nobody can
    /// follow by mail.</summary>
    public string Address { get; set; } = "";
}
