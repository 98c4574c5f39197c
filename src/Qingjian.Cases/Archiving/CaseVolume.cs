using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Evidence.Bundles;

namespace Qingjian.Cases.Archiving;

internal enum VolumeState
{
    [Label("待归档", Tone.Near)]
    Waiting,

    [Label("未打包")]
    Archived,

    [Label("打包中", Tone.Blue)]
    Packing,

    [Label("打包失败", Tone.Bad)]
    Failed,

    [Label("待移交", Tone.Accent)]
    Packed,

    [Label("待签收", Tone.Blue)]
    Sent,

    [Label("已移交", Tone.Good)]
    Received,

    [Label("被退回", Tone.Bad)]
    Returned,

    [Label("需重新打包", Tone.Near)]
    Outdated,
}

/// <summary>档案: the file of one closed case or penalty on the spot, on its way to the archive (一案一卷, 办法30 art 78).</summary>
[SearchIndex(nameof(Number), nameof(CaseNumber), nameof(Title))]
internal sealed class CaseVolume : IStateful<VolumeState>
{
    public static readonly IReadOnlyList<VolumeState> WithPackage = [VolumeState.Packed, VolumeState.Sent, VolumeState.Received, VolumeState.Returned];

    public required string Id { get; init; }
    public long Version { get; set; }
    public VolumeState State { get; set; }
    public required string Division { get; init; }
    public required string CaseId { get; init; }
    public bool OnTheSpot { get; init; }
    public required string AgencyId { get; init; }
    public required string CaseNumber { get; init; }
    public required string Title { get; set; }
    public DateTimeOffset ClosedAt { get; init; }
    public DateTimeOffset ActedAt { get; set; }

    /// <summary>档号; empty until it is archived.</summary>
    [FormField("档号", MaxLength = 60)]
    public string Number { get; set; } = "";

    /// <summary>分类号 of HJ 7-2022.</summary>
    [FormField("分类号", MaxLength = 20)]
    public required string ClassCode { get; set; }

    /// <summary>保管期限; a proposal until it is archived.</summary>
    [FormField("保管期限")]
    public ArchiveTerm Term { get; set; }

    /// <summary>备考说明.</summary>
    [FormField("备考说明", MaxLength = 1000, Optional = true)]
    public string? Remark { get; set; }
    public DateOnly? ArchivedOn { get; set; }
    public string? ArchivedByName { get; set; }

    /// <summary>Who last asked for a package.</summary>
    public string? AskerId { get; set; }

    /// <summary>Why it cannot be archived yet, or why its package failed, came back or is out of date.</summary>
    public string? Obstacle { get; set; }

    /// <summary>Ordinal of its newest package; 0 before the first.</summary>
    public int Edition { get; set; }

    /// <summary>Percent of the package that is being made. Like <see cref="Tries"/> it is no business data, and is written without an audit record.</summary>
    public int Progress { get; set; }

    /// <summary>How often that package was begun.</summary>
    public int Tries { get; set; }

    /// <summary>The hand-over that holds its newest package.</summary>
    public string? TransferId { get; set; }

    public string Line() => $"归档，档号 {Number}，保管期限{Term.InChinese()}";

    public bool HasPackage() => WithPackage.Contains(State);

    /// <summary>Asks for a new package, and answers the state in which it waits for that.</summary>
    public VolumeState Queue(UnitOfWork work)
    {
        (AskerId, ActedAt, Obstacle, Progress, Tries, TransferId) = (work.Caller.PersonId, work.Now, null, 0, 0, null);
        work.Publish(new VolumeQueued(Id));
        return VolumeState.Packing;
    }

    public InboxSummary DescribeForInbox() =>
        new(
            ArchivePackage.ObjectType,
            "档案",
            $"{(Number.Length > 0 ? Number : CaseNumber)} {Title}",
            "",
            State.InChinese(),
            $"/case-volumes/{Id}",
            State is VolumeState.Failed or VolumeState.Returned or VolumeState.Outdated
                ? [new InboxEntry("重新制作档案包", ActedAt) { Permission = Permission.CloseCases, People = AskerId is null ? [] : [AskerId] }]
                : []
        );
}

[StoredName("VolumeQueued")]
internal sealed record VolumeQueued(string Id);

/// <summary>A 档号 that was given. It stays with its volume when that gets another, so it is never given twice.</summary>
internal sealed class VolumeNumber
{
    public required string Number { get; init; }
    public required string AgencyId { get; init; }
    public required string VolumeId { get; init; }
}
