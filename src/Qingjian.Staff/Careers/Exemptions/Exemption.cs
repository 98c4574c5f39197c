namespace Qingjian.Staff.Careers.Exemptions;

internal enum ExemptionState
{
    [Label("待核查", Tone.Near)]
    Applied,

    [Label("待认定", Tone.Blue)]
    Reviewed,

    [Label("予以免责", Tone.Good)]
    Exempted,

    [Label("减轻责任", Tone.Good)]
    Lessened,

    [Label("不予免责", Tone.Bad)]
    Denied,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

internal enum ExemptionResult
{
    [Label("予以免责")]
    Exempt,

    [Label("减轻责任")]
    Lessen,

    [Label("不予免责")]
    Deny,
}

/// <summary>尽职免责: an officer who is called to account asks for a finding that he did his duty. The audit log and the evidence log are read by more people than
/// the matter, so its texts are stored in this row only.</summary>
internal sealed class Exemption : IStateful<ExemptionState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Number { get; init; }
    public required string PersonId { get; init; }
    public required string PersonName { get; init; }
    public required string Matter { get; init; }

    /// <summary>Numbers of the tasks or cases that it is about.</summary>
    public required string Reference { get; init; }
    public required string Diligence { get; init; }
    public DateTimeOffset AppliedAt { get; init; }
    public string? ReviewerId { get; set; }
    public string? Findings { get; set; }
    public ExemptionResult? Advice { get; set; }
    public DateTimeOffset? ReviewedAt { get; set; }
    public string? Grounds { get; set; }
    public ExemptionState State { get; set; }
    public long Version { get; set; }

    public Refusal? CheckNotInvolved(Caller caller) =>
        caller.Is(PersonId) || caller.Is(ReviewerId) ? Refusal.OfCaller("own-exemption", "申请、核查和认定须由不同的人办理，请交给其他人员。") : null;

    public InboxSummary DescribeForInbox() =>
        new(
            "exemption",
            "尽职免责",
            Number,
            "本人申请",
            State.InChinese(),
            $"/exemptions/{Id}",
            State switch
            {
                ExemptionState.Applied => [new InboxEntry("核查", AppliedAt) { Permission = Permission.LegalReview, Except = [PersonId] }],
                ExemptionState.Reviewed =>
                [
                    new InboxEntry("认定", ReviewedAt ?? AppliedAt) { Permission = Permission.DecideCases, Except = [PersonId, ReviewerId ?? PersonId] },
                ],
                _ => [],
            }
        );
}
