using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

internal enum OfficialSealState
{
    [Label("待启用", Tone.Near)]
    Draft,

    [Label("在用", Tone.Good)]
    InUse,

    [Label("已停用", Tone.Paused)]
    Suspended,

    [Label("已注销")]
    Retired,
}

/// <summary>Somebody of the bureau, by the id of his person.</summary>
internal sealed record NamedOfficial(string Id, string Name);

/// <summary>电子印章: the seal for the papers that are issued in one agency's name in one area.</summary>
internal sealed class OfficialSeal : IStateful<OfficialSealState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>As papers print it. An agency that is renamed needs a new seal.</summary>
    public required string AgencyName { get; init; }
    public string Name { get; set; } = "";

    /// <summary>Where and under which code it was put on record (备案).</summary>
    public string? Registration { get; set; }

    [Encrypted("印章图样和手写签名")]
    public byte[] Picture { get; set; } = [];
    public int Millimetres { get; set; }

    /// <summary>The seal as its maker issued it; null for one that was made here from a picture.</summary>
    [Encrypted("印章图样和手写签名")]
    public byte[]? IssuedFile { get; set; }

    /// <summary>Signs the OFD, and the PDF too unless that has a key of its own.</summary>
    public string KeyId { get; set; } = "";
    public string? PdfKeyId { get; set; }

    /// <summary>Any keeper may apply the seal, so they can stand in for each other.</summary>
    public IReadOnlyList<NamedOfficial> Keepers { get; set; } = [];
    public IReadOnlyList<NamedOfficial> Approvers { get; set; } = [];
    public DateTimeOffset MadeAt { get; init; }
    public DateTimeOffset? EnabledAt { get; set; }

    /// <summary>When the sample that shows the seal's current picture and key was stamped.</summary>
    public DateTimeOffset? TriedAt { get; set; }
    public OfficialSealState State { get; set; }
    public long Version { get; set; }

    public IssuedSeal? GetIssuedSeal() => IssuedFile is null ? null : new(IssuedFile);

    public bool IsKeptBy(string personId) => Keepers.Any(each => each.Id == personId);

    public bool IsApprovedBy(string personId) => Approvers.Any(each => each.Id == personId);

    public InboxSummary DescribeForInbox() =>
        new(
            "official-seal",
            "电子印章",
            Name,
            AgencyName,
            State.InChinese(),
            $"/official-seals/{Id}",
            State is OfficialSealState.Draft or OfficialSealState.Suspended
                ? [new InboxEntry("启用或注销印章", MadeAt) { Permission = Permission.ManageSeals }]
                : []
        );
}
