using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Documents.Submissions;

internal enum SubmissionState
{
    [Label("待签署", Tone.Near)]
    Waiting,

    [Label("已签署", Tone.Good)]
    Signed,

    [Label("已退回", Tone.Orange)]
    SentBack,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>报送件: what somebody filled in for an enterprise. It counts once the enterprise signs it: then the request is taken as if the signer had sent
/// it.</summary>
internal sealed class Submission : IStateful<SubmissionState>, IOfEnterprise
{
    private static readonly TimeSpan ReturnNoticeTime = TimeSpan.FromDays(10);

    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string? EnterpriseId { get; init; }

    /// <summary>What the submission does, as the audit log will word it.</summary>
    public required string Title { get; init; }

    /// <summary>What was filled in, in words.</summary>
    public required IReadOnlyList<FilledIn> Content { get; init; }

    /// <summary>Id of the entity that the submission is about; a new id where the submission creates the entity.</summary>
    public required string AboutId { get; init; }

    // The request as it was sent: method and pattern of its endpoint, the values in the pattern, the body.
    public required string Method { get; init; }
    public required string Pattern { get; init; }
    public required IReadOnlyDictionary<string, string> Route { get; init; }
    public required string Body { get; init; }

    public required string FilledById { get; init; }
    public required string FilledBy { get; init; }
    public DateTimeOffset FilledAt { get; init; }

    /// <summary>When the entity that the submission is about is due; null where it has no deadline.</summary>
    public DateTimeOffset? DueAt { get; init; }
    public string? SignedBy { get; set; }

    /// <summary>When it was signed or sent back.</summary>
    public DateTimeOffset? DecidedAt { get; set; }
    public SubmissionState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "submission",
            "报送签署",
            Title,
            FilledBy,
            State.InChinese(),
            $"/submissions/{Id}",
            State switch
            {
                SubmissionState.Waiting =>
                [
                    new InboxEntry("签署", FilledAt)
                    {
                        Permission = Permission.SignStatements,
                        Due = DueAt,
                        EscalatesWhenDue = true,
                    },
                ],
                SubmissionState.SentBack =>
                [
                    new InboxEntry("重新填报", DecidedAt ?? FilledAt)
                    {
                        Box = InboxBox.Returned,
                        People = [FilledById],
                        ShowsUntil = (DecidedAt ?? FilledAt) + ReturnNoticeTime,
                    },
                ],
                _ => [],
            }
        );
}
