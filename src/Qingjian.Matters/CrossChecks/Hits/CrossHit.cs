using Qingjian.Matters.CrossChecks.Comparing;
using static Qingjian.Matters.CrossChecks.Hits.CrossHitState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.CrossChecks.Hits;

internal enum CrossHitState
{
    [Label("待核实", Tone.Near)]
    Open,

    [Label("已转线索", Tone.Accent)]
    Raised,

    [Label("属正常", Tone.Good)]
    Usual,

    /// <summary>The tables no longer produce the hit: an import was corrected or taken back, or a tolerance was changed.</summary>
    [Label("已撤回", Tone.Paused)]
    Lapsed,
}

/// <summary>对不上的记录: the result of one check for one party and period. It is only a suspicion, and one import may produce hundreds, so it appears in no inbox
/// and only a person can make it a clue.</summary>
internal sealed class CrossHit : IStateful<CrossHitState>
{
    public const string PagePrefix = "/cross-checks?hit=";

    public static readonly StateMachine<CrossHit, CrossHitState> StateMachine = new StateMachine<CrossHit, CrossHitState>("cross-hit", "碰撞结果")
        .UserAction<RaiseCrossHit, RaiseCrossHit.Request>("raise", "转为线索", Permission.CheckOrders, From(Open).To(Raised))
        .UserAction<SettleCrossHit, ReasonRequest>("settle", "属正常", Permission.CheckOrders, From(Open).To(Usual))
        .UserAction<IdentifyCrossParty, IdentifyCrossParty.Request>("identify", "对应到企业", Permission.CheckOrders, From(Open, Usual, Lapsed))
        .OneAtATime("各条结果对应的企业不同，请逐家办理。")
        .UserAction<ReopenCrossHit, ReasonRequest>("reopen", "重新核实", Permission.CheckOrders, From(Usual, Raised).To(Open))
        .SystemAction<RenewCrossHit, RenewCrossHit.As>("renew", "重新比对", From(Open, Usual, Raised, Lapsed).To(Open))
        .SystemAction<LapseCrossHit, EmptyRequest>("lapse", "撤回", From(Open).To(Lapsed));

    /// <summary>Derived from the check, party and period, so every run produces the same id.</summary>
    public required string Id { get; init; }
    public string Division { get; set; } = "";
    public required string CheckCode { get; init; }

    /// <summary>The title of the hit's check.</summary>
    public string Title { get; set; } = "";
    public string Party { get; set; } = "";
    public string? EnterpriseId { get; set; }
    public required string Period { get; init; }
    public string Sentence { get; set; } = "";
    public string Figure { get; set; } = "";

    /// <summary>The rule with the tolerances by which it was found.</summary>
    public string RuleText { get; set; } = "";
    public DateOnly? FirstDay { get; set; }
    public DateOnly? LastDay { get; set; }
    public int RowCount { get; set; }
    public CrossProof Proof { get; set; } = new([], [], [], []);
    public DateTimeOffset FoundAt { get; set; }
    public DateTimeOffset? DecidedAt { get; set; }

    /// <summary>The reason why the hit was declared usual.</summary>
    public string? Remark { get; set; }
    public string? ClueId { get; set; }
    public CrossHitState State { get; set; }
    public long Version { get; set; }

    /// <summary>The last row is over two years old, so a penalty may no longer be possible (处罚法 art 36).</summary>
    public bool IsOld(DateOnly today) => LastDay < today.AddYears(-2);

    public bool IsSameAs(FoundHit found, CrossCheck check) =>
        (Division, Title, Party, EnterpriseId, Sentence, RuleText)
            == (found.Party.Division, check.Title, found.Party.Name, found.Party.Source?.Id, found.Sentence, HitWords.DescribeRule(check))
        && Proof.Rows.SequenceEqual(found.Proof.Rows)
        && Proof.Names.SequenceEqual(found.Proof.Names);

    public CrossHit UpdateFrom(FoundHit found, CrossCheck check)
    {
        (Division, Party, EnterpriseId) = (found.Party.Division, found.Party.Name, found.Party.Source?.Id);
        (Title, RuleText, Sentence, Figure) = (check.Title, HitWords.DescribeRule(check), found.Sentence, found.Figure);
        (FirstDay, LastDay, RowCount, Proof) = (found.FirstDay, found.LastDay, found.RowCount, found.Proof);
        return this;
    }

    public InboxSummary DescribeForInbox() =>
        new("cross-hit", "碰撞结果", $"{Party} {Title}", "数据碰撞", State.InChinese(), PagePrefix + Id, []) { EnterpriseId = EnterpriseId };
}
