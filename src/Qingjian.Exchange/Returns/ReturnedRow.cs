using Qingjian.Platform.Messaging.Upward;
using static Qingjian.Exchange.Returns.ReturnedRowState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Exchange.Returns;

internal enum ReturnedRowState
{
    [Label("待更正", Tone.Near)]
    Open,

    [Label("待再报", Tone.Blue)]
    Mended,

    [Label("已转再报", Tone.Good)]
    Resent,

    [Label("不再上报", Tone.Paused)]
    Waived,
}

/// <summary>上报退回: a row that a platform has refused, assigned to those who can correct its matter.</summary>
internal sealed class ReturnedRow : IStateful<ReturnedRowState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>Id of the <see cref="SentRow"/>.</summary>
    public required string RowId { get; init; }

    /// <summary>Null for a row of another module's batch, such as those of the credit platforms.</summary>
    public string? BatchId { get; init; }
    public required string Batch { get; init; }
    public required string FormName { get; init; }

    [UnderSeal]
    public required string MatterId { get; init; }
    public required ReportedMatter Matter { get; init; }
    public required string Title { get; init; }

    /// <summary>In the words of the platform.</summary>
    public required List<string> Reasons { get; set; }
    public DateTimeOffset ReturnedAt { get; init; }
    public ReturnedRowState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "returned-row",
            "上报退回",
            $"{Title}：{Reasons.FirstOrDefault()}",
            FormName,
            State.InChinese(),
            $"/returned-rows/{Id}",
            State == Open ? [new InboxEntry("更正后再报", ReturnedAt) { Permission = Matter.Mends, People = Matter.People }] : []
        );
}

/// <summary>The actions on a returned row, from the receipt until the next batch.</summary>
internal static class ReturnedRowStateMachine
{
    public static readonly StateMachine<ReturnedRow, ReturnedRowState> Table = new StateMachine<ReturnedRow, ReturnedRowState>("returned-row", "退回事项")
        .UserAction<MendReturnedRow, EmptyRequest>("mend", "更正后再报", Permission.MendReturns, From(Open).To(Mended).OrTo(Resent))
        .UserAction<ReasonRequest>("waive", "不再上报", Permission.ReportUpward, From(Open).To(Waived), guard: (row, caller) =>
            row.Matter.CheckMayCorrect(caller)
        )
        .SystemAction<CloseReturnedRow, string>("resend", "再报", From(Open, Mended).To(Resent));

    /// <summary>Refuses a caller who may not correct the matter. The reporting staff may stand in for officers who have left, but not for those who
    /// publish.</summary>
    public static Refusal? CheckMayCorrect(this ReportedMatter matter, Caller caller) =>
        (caller.May(Permission.ReportUpward) && matter.Mends != Permission.Publish)
        || (caller.May(matter.Mends) && (matter.People.Count == 0 || caller.IsAmong(matter.People)))
            ? null
            : Refusal.Of("not-mender", "该记录由其承办人员或负责上报的人员更正。");
}
