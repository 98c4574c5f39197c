using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

internal enum CurbState
{
    [Label("待送达", Tone.Near)]
    Ordered,

    [Label("整治中", Tone.Accent)]
    InForce,

    [Label("待跟踪检查", Tone.Near)]
    Lifted,

    /// <summary>After a stop was lifted the same act was found again.</summary>
    [Label("再次违法", Tone.Near)]
    Relapsed,

    [Label("报请政府", Tone.Blue)]
    Referred,

    [Label("已跟踪检查", Tone.Good)]
    FollowedUp,

    [Label("停业关闭", Tone.Good)]
    ShutDown,

    [Label("已终止", Tone.Paused)]
    Ended,
}

internal enum CurbKind
{
    [Label("限制生产")]
    Limit,

    [Label("停产整治")]
    Stop,
}

/// <summary>Why a head ends an order.</summary>
internal enum CurbEndGround
{
    [Label("当事人被撤销、解散、宣告破产或者因其他原因终止营业")]
    PartyCeased,

    [Label("限产、停产已被依法撤销")]
    Revoked,

    [Label("决定书有误，尚未送达")]
    Mistaken,
}

/// <summary>A submission on an order: the plan, the completion report, the follow-up or the government's answer.</summary>
/// <param name="Title">The kind of submission, in Chinese.</param>
/// <param name="On">Its Beijing day.</param>
/// <param name="Text">What it says.</param>
/// <param name="FileIds">Stored files.</param>
internal sealed record CurbFiling(string Title, DateOnly On, string Text, IReadOnlyList<string> FileIds);

/// <summary>限制生产 or 停产整治 (限停办法): enforces a penalty of that kind until the party has completed the rectification.</summary>
internal sealed class Curb : Restraint, IStateful<CurbState>, IHoldsFiles, IRestsOnPenalty
{
    /// <summary>Keys of its clocks.</summary>
    public const string Service = "limit_stop_serve",
        Term = "limit_production",
        PlanTerm = "rectify_plan",
        ReportTerm = "rectify_done_report",
        FollowUp = "followup_check";

    public CurbState State { get; set; }
    public CurbKind Kind { get; init; }

    /// <summary>改正方式.</summary>
    public required string Manner { get; init; }
    public DateOnly? PlanOn { get; set; }
    public DateOnly? FollowedUpOn { get; set; }
    public List<CurbFiling> Filings { get; set; } = [];

    /// <summary>Beijing day of the latest supervision (后督察).</summary>
    public DateOnly? SupervisedOn { get; set; }

    /// <summary>Beijing day on which a supervision first found that the order was not obeyed.</summary>
    public DateOnly? DefiedOn { get; set; }

    /// <summary>The ground for closing the plant to which legal review has agreed.</summary>
    public string? ReviewedGround { get; set; }

    /// <summary>The government that was last asked to close the plant.</summary>
    public string? Government { get; set; }

    /// <summary>Null unless a head ended the order and named the ground.</summary>
    public CurbEndGround? EndGround { get; set; }

    /// <summary>Why the order is no longer public (处罚法 art 48); null while it is.</summary>
    public string? Withdrawal { get; set; }

    public Fall? Fall { get; set; }

    public override string Word => Kind.InChinese();

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material switch
        {
            FileMaterial.Proposal => ItemMaterial.FromTexts((Word, Ground), ("改正方式", Manner)),
            FileMaterial.Course => Filings
                .SelectMany(filing =>
                    ItemMaterial
                        .Files($"{filing.Title}附件", filing.FileIds)
                        .Prepend(new(filing.Title, Text: $"{BeijingTime.InChinese(filing.On)}：{filing.Text}"))
                )
                .DefaultIfEmpty(new("备案", Text: "当事人没有备案整改方案")),
            _ => [],
        };

    public override InboxSummary DescribeForInbox() => BuildInboxSummary(PenaltyKinds.CurbTrack, "限产停产", State.InChinese(), $"/curbs/{Id}", InboxEntries());

    public override string? DescribeClosingBlocker() =>
        this.DescribeDueLetter()
        ?? State switch
        {
            CurbState.Ordered => $"送达责令{Word}决定书（限制生产停产整治办法第十四条）",
            CurbState.InForce => $"待当事人完成整改、解除{Word}（限制生产停产整治办法第十七条）",
            CurbState.Lifted => "进行解除后的跟踪检查（限制生产停产整治办法第二十条）",
            CurbState.Relapsed or CurbState.Referred => "报请人民政府责令停业、关闭并登记批复（限制生产停产整治办法第八条）",
            _ => HasUnservedPapers() ? "送达限产停产的文书" : null,
        };

    public IEnumerable<string> Files() => Filings.SelectMany(filing => filing.FileIds);

    /// <summary>Whether this is the order that the present decision called for, so that no other may be made.</summary>
    public bool CarriesOutDecision() => Fall is null && (State != CurbState.Ended || EndGround is CurbEndGround.PartyCeased or CurbEndGround.Revoked);

    // The unserved papers of an ended order are void. Their number is kept in case the order is revived.
    protected override bool HasUnservedPapers() => State != CurbState.Ended && Unserved > 0;

    // Only the order has a clock for its service, and no other clock runs until it is served.
    protected override DateTimeOffset? FindServiceDue() => State == CurbState.Ordered ? DueAt : null;

    public string GetStateName() => $"{State}";

    public bool CanFall() => EndGround != CurbEndGround.Mistaken;

    public bool Lapse(Case caseFile)
    {
        caseFile.VoidCurbs++;
        Withdrawal = EndGround == CurbEndGround.Revoked ? Withdrawal : $"所依据的{Fall!.Reason}";
        if (State is CurbState.FollowedUp or CurbState.ShutDown or CurbState.Ended)
            return false;
        (State, EndedOn) = (CurbState.Ended, EndedOn ?? Fall!.On);
        return true;
    }

    public void Revive(Case caseFile)
    {
        caseFile.VoidCurbs--;
        Withdrawal = EndGround == CurbEndGround.Revoked ? Withdrawal : null;
        State = Enum.Parse<CurbState>(Fall!.StateBefore);
        var wasInForce = State is CurbState.Ordered or CurbState.InForce || (State == CurbState.Referred && EndedOn == Fall.On);
        EndedOn = wasInForce ? null : EndedOn;
    }

    public AskedAuthority? FindAskedAuthority() =>
        Fall?.StateBefore is nameof(CurbState.Referred) or nameof(CurbState.ShutDown) ? new(Government ?? "有批准权的人民政府", "报请责令停业、关闭") : null;

    /// <summary>Lifts the order from the given Beijing day and starts the follow-up clock.</summary>
    public async Task Lift(CaseWork work, DateOnly on)
    {
        EndedOn = on;
        await work.StartClock(FollowUp, on);
    }

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (InEffectAt is not null)
            yield return EntryForParty("") with
            {
                Box = InboxBox.Done,
            };
        if (this.FindUntold() is not null)
            yield return EntryForOfficers(Falls.TellStep);
        if (State == CurbState.Relapsed || this is { State: CurbState.InForce, Kind: CurbKind.Stop, DefiedOn: not null, Government: null })
            yield return EntryForOthers(Permission.DecideCases, "报请停业关闭");
        var step = State switch
        {
            CurbState.Ordered => "送达决定书",
            CurbState.InForce => SupervisedOn is null ? "后督察" : "督促整改",
            CurbState.Lifted => "跟踪检查",
            CurbState.Referred => "登记政府批复",
            _ => null,
        };
        if (step is not null)
            yield return EntryForOfficers(step);
        if (State == CurbState.InForce)
            yield return EntryForParty(PlanOn is null ? "备案整改方案" : "备案整改完成情况");
    }
}
