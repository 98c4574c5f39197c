using System.ComponentModel.DataAnnotations.Schema;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Registry.Webhooks;

internal enum WebhookState
{
    [Label("推送中", Tone.Accent)]
    Active,

    [Label("已暂停", Tone.Paused)]
    Paused,

    [Label("送不到，已停", Tone.Near)]
    Off,

    [Label("已终止", Tone.Paused)]
    Ended,
}

/// <summary>事件推送: an address at which another system is notified of events. The subscription belongs to that system's key, receives only what the key may read,
/// and ends with the key.</summary>
internal sealed class Webhook : IStateful<WebhookState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string KeyId { get; init; }

    /// <summary>Name of the other system, copied from its key.</summary>
    public required string Name { get; init; }
    public string Url { get; set; } = "";

    /// <summary>Codes of <see cref="Contract.WebhookKind"/>s.</summary>
    public IReadOnlyList<string> Kinds { get; set; } = [];

    [Encrypted("事件推送的签名密钥", ByBox = true)]
    public string SealedSecret { get; set; } = "";

    /// <summary>The previous secret, which also signs until the other system has changed over.</summary>
    [Encrypted("事件推送的签名密钥", ByBox = true)]
    public string? SealedFormerSecret { get; set; }
    public DateTimeOffset? FormerUntil { get; set; }

    /// <summary>Index in the evidence log from which steps are still to be queued.</summary>
    public long ReadUpTo { get; init; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>When the subscription was last stopped because a delivery failed.</summary>
    public DateTimeOffset? OffAt { get; set; }
    public WebhookState State { get; set; }
    public long Version { get; set; }

    /// <summary>The secret in plain text, known only to the request that created it.</summary>
    [NotMapped]
    public string? Secret { get; private set; }

    public void MakeSecret(SecretBox box) => SealedSecret = box.Seal(Secret = WebhookSignature.NewSecret());

    public InboxSummary DescribeForInbox() =>
        new(
            "webhook",
            "事件推送",
            Name,
            "",
            State.InChinese(),
            $"/webhooks/{Id}",
            State == WebhookState.Off ? [new InboxEntry("重新启用", OffAt ?? MadeAt) { Permission = Permission.ManagePeople }] : []
        );
}
