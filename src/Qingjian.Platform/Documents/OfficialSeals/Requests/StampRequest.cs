using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

internal enum StampRequestState
{
    [Label("待批准", Tone.Near)]
    Asked,

    [Label("待盖章", Tone.Near)]
    Approved,

    [Label("已盖章", Tone.Good)]
    Stamped,

    [Label("已退回", Tone.Bad)]
    Refused,

    [Label("不再用印", Tone.Paused)]
    Dropped,

    [Label("盖章已作废", Tone.Paused)]
    Annulled,
}

/// <summary>用印: one use of the official seal on one paper. It is hidden from whoever may not see the entity that owns the paper.</summary>
internal sealed class StampRequest : IStateful<StampRequestState>, IRevealsTask
{
    public static readonly IReadOnlyList<StampRequestState> OpenStates = [StampRequestState.Asked, StampRequestState.Approved, StampRequestState.Refused];

    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string OwnerType { get; init; }

    [UnderSeal, SealedWith, NamesVisit]
    public required string OwnerId { get; init; }
    public required string PaperId { get; init; }
    public required string Title { get; init; }
    public string? Number { get; init; }
    public string? Addressee { get; init; }
    public required string SealId { get; init; }
    public required string SealName { get; set; }

    /// <summary>The seal's division, if the seal serves a larger area than the paper's. Only the heads of that area control the seal.</summary>
    public string? SealDivision { get; init; }

    /// <summary>The request was made automatically with the paper, and lapses if the paper is served without the stamp.</summary>
    public bool Automatic { get; init; }
    public required string AskedById { get; set; }
    public required string AskedBy { get; set; }
    public DateTimeOffset AskedAt { get; set; }
    public string? ApprovedById { get; set; }
    public string? ApprovedBy { get; set; }
    public DateTimeOffset? ApprovedAt { get; set; }

    /// <summary>Whom a head has named to stamp this one paper.</summary>
    public string? StandInId { get; set; }
    public string? StampedBy { get; set; }
    public DateTimeOffset? StampedAt { get; set; }
    public string? CertificateSerial { get; set; }
    public string? PdfSha256 { get; set; }
    public string? OfdSha256 { get; set; }

    /// <summary>Why it was refused, dropped or annulled.</summary>
    public string? Reason { get; set; }

    /// <summary>The approvers or keepers who are in office and may read the paper. Where there are none, the request goes to the heads.</summary>
    public IReadOnlyList<NamedOfficial> WaitsFor { get; set; } = [];
    public StampRequestState State { get; set; }
    public long Version { get; set; }

    string? IRevealsTask.RevealedTaskId() => OwnerType == "task" ? OwnerId : null;

    public bool IsManagedBy(Caller head) => head.May(Permission.ManageSeals) && (SealDivision ?? Division).StartsWith(head.Division, StringComparison.Ordinal);

    /// <summary>Whom the request waits for, in a few words; null once it has ended.</summary>
    public string? DescribeWaiting() =>
        (State, WaitsFor.Count) switch
        {
            (StampRequestState.Asked, 0) => "等局领导批准用印",
            (StampRequestState.Asked, _) => $"等{PaperReaders.JoinNames(WaitsFor)}批准用印",
            (StampRequestState.Approved, 0) => "等局领导指定盖章人",
            (StampRequestState.Approved, _) => $"等{PaperReaders.JoinNames(WaitsFor)}盖章",
            (StampRequestState.Refused, _) => $"用印已退回{AskedBy}",
            _ => null,
        };

    public InboxSummary DescribeForInbox() =>
        new(
            "stamp-request",
            "用印",
            $"{Title}{Number} {Addressee}".Trim(),
            AskedBy,
            State.InChinese(),
            $"/stamp-requests/{Id}",
            State switch
            {
                StampRequestState.Asked => [InboxEntryTo("批准用印", AskedAt)],
                StampRequestState.Approved => [InboxEntryTo(WaitsFor.Count > 0 ? "盖章" : "指定盖章人", ApprovedAt ?? AskedAt)],
                StampRequestState.Refused => [new InboxEntry("重新申请或撤回", AskedAt) { Permission = Permission.ReadCases, People = [AskedById] }],
                _ => [],
            }
        )
        {
            AuditTitle = $"{Title}{Number}",
        };

    private InboxEntry InboxEntryTo(string step, DateTimeOffset since) =>
        new(step, since, WorkGroup.Seal)
        {
            Permission = WaitsFor.Count > 0 ? Permission.ReadCases : Permission.ManageSeals,
            Division = WaitsFor.Count > 0 ? null : SealDivision,
            People = [.. WaitsFor.Select(each => each.Id)],
        };
}
