using Qingjian.Judgement.Electricity;
using static Qingjian.Monitoring.Supervision.Cards.CardState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Monitoring.Supervision.Cards;

/// <summary>Where a card stands.</summary>
internal enum CardState
{
    /// <summary>Comes from a run; nobody has decided.</summary>
    [Label("候选")]
    Candidate = 1,

    /// <summary>The leader agreed.</summary>
    [Label("已审定", Tone.Near)]
    Approved = 2,

    /// <summary>On the public list.</summary>
    [Label("已公布", Tone.Bad)]
    Published = 3,

    /// <summary>Correction verified: off the list.</summary>
    [Label("已解除", Tone.Good)]
    Released = 4,

    /// <summary>Not listed, with the reason.</summary>
    [Label("不列入")]
    Dropped = 5,
}

/// <summary>The state machine of a card.</summary>
internal static class CardStateMachine
{
    /// <summary>What is sent with each action.</summary>
    /// <param name="Version">Version the page showed.</param>
    /// <param name="Reason">Why; for an order of correction, what is ordered.</param>
    /// <param name="Due">Order of correction: last day, Beijing; null for the days of the rule.</param>
    /// <param name="Restrict">Order of correction: production stops or is limited until that day; null when it may go on.</param>
    /// <param name="LimitShare">For a limit: share of the usual electricity, above 0 and below 1.</param>
    internal sealed record Request(long Version, string Reason, DateOnly? Due = null, ControlMeasure? Restrict = null, decimal? LimitShare = null)
        : IRequest,
            IHasReason;

    /// <summary>The actions on a card.</summary>
    public static readonly StateMachine<Card, CardState> Table = new StateMachine<Card, CardState>("card", "黄红牌", refusal: "card-moved")
        .UserAction<Request>("approve", "审定", Permission.DecideCases, From(Candidate).To(Approved), guard: (card, _) => card.CheckNotPreview())
        .UserAction<Request>("drop", "不列入", Permission.DecideCases, From(Candidate).To(Dropped))
        .UserAction<PublishCard, Request>("publish", "公布", Permission.Publish, From(Approved).To(Published))
        .UserAction<OrderCorrection, Request>("order-correction", "责令整改", Permission.CheckOrders, From(Approved, Published))
        .UserAction<VerifyCorrection, Request>("verify", "核查解除", Permission.CheckOrders, From(Published).To(Released));

    private static Refusal? CheckNotPreview(this Card card) =>
        card.Preview ? Refusal.Of("card-preview", "季度尚未结束，预测算的结果只供查看；季度结束后请重新测算再审定。") : null;
}
