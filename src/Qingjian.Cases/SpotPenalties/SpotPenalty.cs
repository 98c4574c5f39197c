using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>当场处罚: a penalty of the summary procedure (处罚法 arts 51-53, 办法30 arts 67, 68). No case is filed for it.</summary>
internal sealed class SpotPenalty : IStateful<SpotState>, INumbered, IOfEnterprise, IAccompanied
{
    public required string Id { get; init; }
    public long Version { get; set; }
    public SpotState State { get; set; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string ClueId { get; init; }
    public required string ClueNumber { get; init; }

    /// <summary>Number of the decision, e.g. 演环当罚〔2026〕1号.</summary>
    public string Number { get; set; } = "";

    /// <summary>The decision as a paper.</summary>
    public string PaperId { get; set; } = "";
    public required string PartyName { get; init; }

    [Encrypted("当事人的证件号码和住址", InLists = Party.Unreadable)]
    public required Party Party { get; set; }
    public required string Place { get; init; }
    public required string Facts { get; init; }

    /// <summary>The duty that was broken and the article that punishes it, e.g. 某法第10条.</summary>
    public required string Violated { get; init; }
    public required string Basis { get; init; }

    /// <summary>违法行为类型 of the catalogue; null where the articles were typed.</summary>
    public string? CauseName { get; init; }
    public bool Warning { get; init; }

    /// <summary>Yuan; after a change, what is left.</summary>
    public Money? Fine { get; set; }
    public required IReadOnlyList<CaseRole> Officers { get; init; }

    /// <summary>The party's statement and the officers' conclusion on it.</summary>
    public required string Statement { get; init; }

    /// <summary>When it was decided and handed over.</summary>
    public DateTimeOffset DecidedAt { get; init; }

    /// <summary>The fine as the officers took it on the spot; null where it goes to the bank.</summary>
    public SpotCash? Cash { get; set; }
    public List<Payment> Payments { get; set; } = [];

    /// <summary>Deferral, demand, court, review and suit; its payments are <see cref="Payments"/>. Null while there is none of them.</summary>
    public Execution? Execution { get; set; }

    /// <summary>The paper that took the place of the decision when a review body or court changed it.</summary>
    public Decision? Amended { get; set; }
    public List<UndoneDecision> Undone { get; set; } = [];

    /// <summary>Its reviews and suits.</summary>
    public List<TrackName> Tracks { get; set; } = [];

    /// <summary>Last Beijing day to ask the court to enforce; null when no such time runs.</summary>
    public DateOnly? CourtBy { get; set; }

    /// <summary>At the last action, money was still to be paid or refunded.</summary>
    public bool Unsettled { get; set; }

    /// <summary>At the last action, a refund was due.</summary>
    public bool Overpaid { get; set; }

    /// <summary>Day of the 备案.</summary>
    public DateOnly? FiledOn { get; set; }
    public DateOnly? RevokedOn { get; set; }
    public UndoneGround? Ground { get; set; }
    public List<Refund> Refunds { get; set; } = [];

    public DateTimeOffset ActedAt { get; set; }

    /// <summary>Last instant of its clock that ends first; null while none runs.</summary>
    public DateTimeOffset? DueAt { get; set; }

    public Penalty Penalty() => new(Warning, Fine, []);

    /// <summary>The review or suit that runs now, or null.</summary>
    public Contest? FindOpenContest() => Execution?.Contests.FirstOrDefault(each => each.Until is null);

    /// <summary>Nothing is to be paid or given back, or the court has taken the debt over (办法30 art 77).</summary>
    public bool IsMoneySettled() => !Overpaid && (!Unsettled || Execution?.CourtAcceptedOn is not null);

    /// <summary>Stores the time of the last action and the earliest running deadlines, for the inbox lines.</summary>
    public void RecordActivity(DateTimeOffset at, IReadOnlyCollection<DeadlineInstance> running)
    {
        (ActedAt, DueAt) = (at, running.Where(clock => clock.Watched).Min(clock => clock.EndsAt));
        CourtBy = running.Where(clock => clock.Key == CourtWindow.Key).Min(clock => clock.DueOn ?? clock.NotBefore);
    }

    public IEnumerable<string> GetCompanionIds() => Tracks.Select(track => track.Id);

    string? IStateful.ParentId => ClueId;

    public InboxSummary DescribeForInbox() =>
        new("spot-penalty", "当场处罚", $"{Number} {PartyName}".Trim(), ClueNumber, State.InChinese(), $"/spot-penalties/{Id}", [.. InboxEntries()])
        {
            Group = WorkGroup.Cases,
        };

    private IEnumerable<InboxEntry> InboxEntries()
    {
        string[] officers = [.. Officers.Select(each => each.PersonId)];
        var entry = new InboxEntry("", ActedAt)
        {
            Permission = Permission.ExecuteDecisions,
            Due = DueAt,
            EscalatesWhenDue = true,
        };
        if (State == SpotState.Issued)
            yield return entry with
            {
                Step = "报机关备案",
                People = officers,
            };
        if (State is SpotState.Issued or SpotState.Filed && Execution?.Deferral is { AnsweredOn: null })
            yield return entry with
            {
                Step = "答复延期（分期）缴纳申请",
                Permission = Permission.DecideCases,
                Except = officers,
            };
        if (CourtBy is { } lastDay)
            yield return new InboxEntry("申请强制执行的期限将满", ActedAt)
            {
                Box = InboxBox.Urged,
                Permission = Permission.ExecuteDecisions,
                People = officers,
                Due = BeijingTime.EndOf(lastDay),
                ShowsFrom = BeijingTime.StartOf(lastDay.AddDays(-CourtWindow.WarnedDays)),
            };
        if (Cash is { BankedOn: null } cash)
            yield return entry with
            {
                Step = cash.HandedInOn is null ? "收到交来的罚款" : "罚款缴付银行",
                Except = officers,
            };
        else if (NextOfficerStep() is { } step)
            yield return entry with
            {
                Step = step,
                People = officers,
            };
        else if (State is SpotState.Filed or SpotState.Demanded or SpotState.Court && FindOpenContest() is null)
            yield return entry with
            {
                Step = "批准结案",
                Permission = Permission.DecideCases,
                Except = officers,
            };
    }

    private string? NextOfficerStep() =>
        this switch
        {
            { State: SpotState.Issued } => null,
            { Amended.ReceivedOn: null } => "送达变更后的缴款通知",
            { Overpaid: true } => "登记退款",
            _ when IsMoneySettled() => null,
            { State: SpotState.Demanded, Execution.DemandedOn: null } => "送达催告书",
            { State: SpotState.Demanded, Execution.Objections: [.., { AnsweredOn: null }] } => "复核催告后的申辩",
            { State: SpotState.Demanded } => "登记缴款或申请强制执行",
            { State: SpotState.Court } => "登记法院受理",
            _ => "登记缴款",
        };
}

internal enum SpotState
{
    [Label("待备案", Tone.Near)]
    Issued,

    [Label("已备案", Tone.Accent)]
    Filed,

    [Label("已结案", Tone.Good)]
    Closed,

    [Label("已撤销", Tone.Paused)]
    Revoked,

    [Label("已催告", Tone.Bad)]
    Demanded,

    [Label("申请强制执行", Tone.Bad)]
    Court,
}

/// <summary>当场收缴 (处罚法 arts 68-71).</summary>
/// <param name="Ground">Why it was allowed.</param>
/// <param name="Note">The circumstances; empty for a small fine.</param>
/// <param name="ReceiptNo">Number of the finance office's receipt.</param>
internal sealed record SpotCash(CashGround Ground, string Note, string ReceiptNo)
{
    /// <summary>For cash taken on the water: day of landing, from which the time to hand it in runs.</summary>
    public DateOnly? LandsOn { get; init; }
    public DateOnly? HandedInOn { get; init; }
    public DateOnly? BankedOn { get; init; }
}

internal enum CashGround
{
    [Label("小额罚款")]
    Small,

    [Label("不当场收缴事后难以执行")]
    HardToCollect,

    [Label("边远、水上、交通不便地区，经当事人提出")]
    Remote,
}

/// <summary>Why a fine could hardly be collected later (处罚法 art 68 item 2). The convenience of either side is no such reason.</summary>
internal enum CashObstacle
{
    [Label("没有固定的住所或者经营场所")]
    NoFixedAbode,

    [Label("不在本地居住或者经营，即将离开")]
    Leaving,

    [Label("此前的罚款拒不缴纳")]
    EarlierDefault,
}
