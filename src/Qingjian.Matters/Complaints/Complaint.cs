using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Complaints;

internal enum ComplaintState
{
    [Label("待受理", Tone.Near)]
    Received,

    [Label("办理中", Tone.Blue)]
    Accepted,

    [Label("已答复", Tone.Good)]
    Replied,

    [Label("未受理", Tone.Paused)]
    Declined,

    /// <summary>Another authority answers it.</summary>
    [Label("已转其他部门", Tone.Paused)]
    Forwarded,
}

/// <summary>What somebody sees, hears or smells.</summary>
internal enum Nuisance
{
    [Label("气味")]
    Smell,

    [Label("黑烟")]
    Smoke,

    [Label("扬尘")]
    Dust,

    [Label("油烟")]
    Fumes,

    [Label("废气")]
    Exhaust,

    [Label("污水")]
    Sewage,

    [Label("噪声")]
    Noise,

    [Label("垃圾")]
    Waste,

    [Label("土壤")]
    Soil,

    [Label("辐射")]
    Radiation,

    [Label("生态破坏")]
    Ecology,

    [Label("其他")]
    Other,
}

internal enum Lasting
{
    [Label("现在还有")]
    Now,

    [Label("经常有")]
    Often,

    [Label("已经没有")]
    Over,

    [Label("没有说明")]
    Unsaid,
}

/// <summary>The channel through which a complaint arrived.</summary>
internal enum Channel
{
    [Label("网上")]
    Web,

    [Label("12369热线")]
    Hotline,

    [Label("12345热线")]
    CityLine,

    [Label("来信")]
    Letter,

    [Label("来访")]
    Visit,

    [Label("媒体")]
    Media,

    [Label("上级交办")]
    Superior,

    /// <summary>A call to the bureau or to one of its officers, which came through no hotline.</summary>
    [Label("直接来电")]
    Telephone,
}

internal enum Satisfaction
{
    [Label("满意", Tone.Good)]
    Content,

    [Label("基本满意", Tone.Accent)]
    Partly,

    [Label("不满意", Tone.Bad)]
    Discontent,
}

/// <summary>信访举报: what somebody complains of, and what became of it. The informant's identity is stored separately (<see cref="Informant"/>).</summary>
[SearchIndex(
    nameof(Number),
    nameof(OuterNumber),
    nameof(Place),
    nameof(Text),
    nameof(EnterpriseName),
    nameof(ForwardedTo),
    nameof(Reply),
    nameof(Remark),
    nameof(CalledBack)
)]
internal sealed class Complaint : IStateful<ComplaintState>, INumbered, IWithdrawable
{
    public required string Id { get; init; }

    /// <summary>E.g. 演环信访〔2026〕12号.</summary>
    public required string Number { get; init; }

    /// <summary>The lookup code; whoever knows it can see the complaint's state.</summary>
    public required string Code { get; init; }

    [FormField("所在区县")]
    public required string Division { get; init; }

    [FormField("渠道")]
    public Channel Channel { get; init; }

    /// <summary>The number and the deadline given by the platform that the complaint came from.</summary>
    [FormField("来源编号", MaxLength = 60, Optional = true)]
    public string? OuterNumber { get; init; }

    [FormField("来源平台的期限", Optional = true)]
    public DateTimeOffset? OuterDueAt { get; set; }

    [FormField("问题类别")]
    public Nuisance Kind { get; init; }
    public Lasting Lasting { get; init; }

    /// <summary>Like all texts of a complaint, stored without details that identify the informant (<see cref="SealInformant"/>).</summary>
    [FormField("事发地点")]
    public required string Place { get; set; }

    /// <summary>Degrees CGCS2000.</summary>
    public double? Longitude { get; init; }
    public double? Latitude { get; init; }

    [FormField("反映内容", MaxLength = 4000)]
    public required string Text { get; set; }
    public IReadOnlyList<string> FileIds { get; set; } = [];
    public bool Named { get; init; }

    /// <summary>False for a row from an earlier build that has not yet been screened for the informant's details.</summary>
    public bool Screened { get; init; } = true;

    [FormField("收到时间")]
    public DateTimeOffset ReceivedAt { get; init; }

    /// <summary>Last moment to say whether it is accepted.</summary>
    public DateTimeOffset AcceptBy { get; set; }
    public DateTimeOffset? AcceptedAt { get; set; }

    /// <summary>Last moment for the reply.</summary>
    public DateTimeOffset? CloseBy { get; set; }
    public bool Extended { get; set; }

    /// <summary>Why it takes longer, as the informant is told.</summary>
    [FormField("延期的理由", MaxLength = 500)]
    public string? ExtendedFor { get; set; }

    [FormField("被反映方", Optional = true)]
    public string? EnterpriseId { get; set; }
    public string? EnterpriseName { get; set; }

    /// <summary>The clue under which the complaint is investigated; several complaints about one matter share it.</summary>
    public string? ClueId { get; set; }

    /// <summary>The authority that answers it instead.</summary>
    [FormField("承办部门", MaxLength = 60, Picker = Picker.Unit)]
    public string? ForwardedTo { get; set; }

    /// <summary>What the informant was told at last: the reply, or why it was not accepted.</summary>
    [FormField("答复", MaxLength = 4000)]
    public string? Reply { get; set; }
    public DateTimeOffset? RepliedAt { get; set; }
    public Satisfaction? Satisfaction { get; set; }
    public string? Remark { get; set; }

    /// <summary>The result of calling back a dissatisfied informant.</summary>
    [FormField("回访情况", MaxLength = 1000)]
    public string? CalledBack { get; set; }

    /// <summary>Beijing day on which it was imported from the time before this program; null for one that began here.</summary>
    public DateOnly? ImportedOn { get; init; }

    /// <summary>Whether the complaint proved true, according to its reply or its imported row. If neither says, its clue decides.</summary>
    [FormField("是否属实")]
    public bool? Proved { get; set; }

    /// <summary>部分属实 or 基本属实, where its reply or an imported register said so of a complaint that counts as true.</summary>
    public string? ProvedAs { get; set; }

    /// <summary>复查, then 复核.</summary>
    public IReadOnlyList<Appeal> Appeals { get; set; } = [];
    public ComplaintState State { get; set; }
    public long Version { get; set; }

    /// <summary>The earlier of the statutory deadline and the deadline of the originating platform.</summary>
    public DateTimeOffset? DueAt { get; set; }

    public Appeal? OpenAppeal => Appeals is [.., { ToldOn: null } open] ? open : null;

    /// <summary>What the informant may ask for next, and the day from which its limit runs.</summary>
    public (AppealStage Stage, DateOnly From)? NextAppeal =>
        (State, RepliedAt, Appeals) switch
        {
            (ComplaintState.Replied, { } at, []) => (AppealStage.Review, BeijingTime.DayOf(at)),
            (_, _, [{ ToldOn: { } told }]) => (AppealStage.Recheck, told),
            _ => null,
        };

    string? IStateful.ParentId => ClueId;

    public InboxSummary DescribeForInbox() =>
        new(
            "complaint",
            "信访举报",
            $"{Number} {Kind.InChinese()}：{Place}",
            Channel.InChinese(),
            State.InChinese(),
            $"/complaints/{Id}",
            State switch
            {
                ComplaintState.Received => [InboxEntry("受理", ReceivedAt)],
                ComplaintState.Accepted => [InboxEntry("答复", AcceptedAt ?? ReceivedAt)],
                ComplaintState.Replied when OpenAppeal is { } open =>
                [
                    new InboxEntry($"登记{open.Stage.InChinese()}意见", BeijingTime.StartOf(open.AskedOn))
                    {
                        Permission = Permission.TriageClues,
                        Due = open.AnswerBy,
                    },
                ],
                ComplaintState.Replied when Satisfaction == Complaints.Satisfaction.Discontent && CalledBack is null && ImportedOn is null =>
                [
                    new InboxEntry("回访", RepliedAt ?? ReceivedAt) { Permission = Permission.TriageClues },
                ],
                _ => [],
            }
        )
        {
            Group = State == ComplaintState.Received ? WorkGroup.Dispatch : WorkGroup.Reply,
            EnterpriseId = EnterpriseId,
            Matter = $"{Kind.InChinese()}：{Headline.Of(ProposeDispatch.WithoutOpening(Text))}",
            Tag = Channel.InChinese().Replace("热线", "", StringComparison.Ordinal),
            Alike = State == ComplaintState.Received ? $"{Channel}" : null,
            // The place may be the informant's home.
            AuditTitle = $"{Number} {Kind.InChinese()}",
        };

    private InboxEntry InboxEntry(string step, DateTimeOffset since) =>
        new(step, since)
        {
            Permission = Permission.TriageClues,
            Due = DueAt,
            EscalatesWhenDue = true,
        };
}

/// <summary>Who complained, sealed: shown by nothing but <see cref="LookAtInformant"/>.</summary>
internal sealed class Informant
{
    /// <summary>Id of the complaint.</summary>
    public required string Id { get; init; }

    [Encrypted("举报人的姓名和电话", ByBox = true)]
    public required string SealedName { get; init; }

    [Encrypted("举报人的姓名和电话", ByBox = true)]
    public required string SealedPhone { get; init; }
}
