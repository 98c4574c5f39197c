using Qingjian.Monitoring.Contract;
using Qingjian.Platform;
using static Qingjian.Monitoring.Judging.Marks.MarkState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>Where a mark stands.</summary>
internal enum MarkState
{
    /// <summary>Takes effect in judging.</summary>
    [Label("有效", Tone.Good)]
    Standing,

    /// <summary>Late, contradicted by the data, or of a kind that needs an officer; has no effect yet.</summary>
    [Label("待审核", Tone.Near)]
    Waiting,

    [Label("不予采纳", Tone.Bad)]
    Refused,

    /// <summary>By the enterprise.</summary>
    [Label("已撤回", Tone.Paused)]
    Withdrawn,

    /// <summary>A later edit stands in its place.</summary>
    [Label("已被修改", Tone.Paused)]
    Replaced,
}

/// <summary>The state machine of a mark.</summary>
internal static class MarkStateMachine
{
    /// <summary>The actions on a mark.</summary>
    public static readonly StateMachine<Mark, MarkState> Table = new StateMachine<Mark, MarkState>("mark", "标记", refusal: "mark-act-not-allowed")
        .UserAction<ChangeMark, ChangeMark.Request, ChangeMark.Answer>(
            "change",
            "修改",
            Permission.MarkData,
            From(MarkState.Standing, Waiting).OrTo(Replaced),
            ChangeMark.BuildAnswer
        )
        .UserAction<WithdrawMark, StableReasonRequest, StableMark>(
            "withdraw",
            "撤回",
            Permission.MarkData,
            From(MarkState.Standing, Waiting).To(Withdrawn),
            WithdrawMark.BuildAnswer
        )
        .UserAction<AcceptMark, ReasonRequest>("accept", "采纳", Permission.ReviewData, From(MarkState.Standing, Waiting).To(MarkState.Standing))
        .UserAction<RefuseMark, ReasonRequest>("refuse", "不予采纳", Permission.ReviewData, From(MarkState.Standing, Waiting).To(Refused))
        .SystemAction<GiveWay, GiveWay.To>("replaced", "代替", From(MarkState.Standing).To(Replaced));

    /// <summary>Why the enterprise may not change what an officer accepted with its answer.</summary>
    public static Task<Refusal?> CheckNotOfOrder(Mark mark) =>
        Task.FromResult(
            mark.OrderId.Length == 0 ? null : Refusal.Of("mark-of-order", "该项标记是随督办反馈作出并经核查采纳的，不能自行修改；有异议请联系核查人员。")
        );

    /// <summary>The details of the mark that the evidence log stores with each entry.</summary>
    public static object ToEvidence(this Mark mark) =>
        new
        {
            mark.OutletId,
            mark.Kind,
            mark.FromAt,
            mark.ToAt,
            mark.Factors,
            mark.Late,
        };

    /// <summary>Publishes that the mark takes effect from now on.</summary>
    public static UnitOfWork PublishAccepted(this UnitOfWork work, Mark mark) => work.Publish(new MarkAccepted(mark.Id, mark.OutletId, mark.FromAt, mark.ToAt));

    /// <summary>Ends the mark now; if it was in effect, its hours are judged anew.</summary>
    public static UnitOfWork EndMark(this UnitOfWork work, Mark mark)
    {
        mark.EndedAt = work.Now;
        return mark.State == MarkState.Standing ? work.Publish(new MarkEnded(mark.Id, mark.OutletId, mark.FromAt, mark.ToAt)) : work;
    }
}
