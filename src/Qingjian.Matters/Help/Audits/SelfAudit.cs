using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Help.Audits;

internal enum AuditState
{
    [Label("未发现问题", Tone.Good)]
    Clean,

    [Label("待整改", Tone.Near)]
    Open,

    [Label("已整改", Tone.Good)]
    Mended,
}

/// <summary>A problem that the enterprise found by itself, and how the enterprise rectified it.</summary>
/// <param name="ItemId">Question of the form.</param>
/// <param name="Question">As asked.</param>
/// <param name="Found">What was seen.</param>
internal sealed record FoundProblem(string ItemId, string Question, string Found)
{
    /// <summary>What was done; null until the problem is rectified.</summary>
    public string? Mended { get; init; }
    public DateTimeOffset? MendedAt { get; init; }
    public IReadOnlyList<string> FileIds { get; init; } = [];
}

/// <summary>企业自查: a list of questions that an enterprise answers about itself. The form is stored as it was when answered.</summary>
internal sealed class SelfAudit : IStateful<AuditState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Title { get; init; }
    public required FormDefinition Form { get; init; }
    public required IReadOnlyList<FormAnswer> Answers { get; init; }
    public required IReadOnlyList<FoundProblem> Problems { get; set; }

    /// <summary>The day by which the enterprise intends to rectify everything; null if no problem was found.</summary>
    public DateOnly? MendBy { get; init; }
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public AuditState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "self-audit",
            "企业自查",
            $"{Title} {BeijingTime.DayOf(MadeAt):yyyy-MM-dd}",
            MadeBy,
            State.InChinese(),
            $"/self-audits/{Id}",
            State == AuditState.Open
                ?
                [
                    new InboxEntry("登记整改", MadeAt)
                    {
                        Permission = Permission.AnswerOrders,
                        Due = MendBy is { } day ? BeijingTime.EndOf(day) : null,
                        EscalatesWhenDue = true,
                    },
                ]
                : []
        );
}

/// <summary>The workflow of a self-check, from its submission until the last problem is rectified.</summary>
internal static class AuditStateMachine
{
    public static readonly StateMachine<SelfAudit, AuditState> Table = new StateMachine<SelfAudit, AuditState>("self-audit", "企业自查").UserAction<
        MendProblem,
        MendProblem.Request
    >("mend", "登记整改", Permission.AnswerOrders, Transition.From(AuditState.Open).OrTo(AuditState.Mended));
}
