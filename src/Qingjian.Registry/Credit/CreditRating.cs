namespace Qingjian.Registry.Credit;

/// <summary>Level of environmental credit, 环发〔2013〕150号.</summary>
internal enum CreditLevel
{
    [Label("环保诚信（绿牌）", Tone.Good)]
    Green,

    [Label("环保良好（蓝牌）", Tone.Blue)]
    Blue,

    [Label("环保警示（黄牌）", Tone.Near)]
    Yellow,

    [Label("环保不良（红牌）", Tone.Bad)]
    Red,
}

internal enum RatingState
{
    [Label("已初评", Tone.Near)]
    Told,

    [Label("有异议", Tone.Near)]
    Disputed,

    [Label("已复核", Tone.Accent)]
    Reviewed,

    [Label("已公布", Tone.Good)]
    Published,

    [Label("申请修复", Tone.Near)]
    Repairing,
}

/// <summary>Points taken off, with what proves it.</summary>
/// <param name="Code">Rule of the table.</param>
/// <param name="Name">Its Chinese name, as it was then.</param>
/// <param name="Points">Points deducted, before the rule's cap applies.</param>
/// <param name="Veto">The worst level at once.</param>
/// <param name="On">Beijing day.</param>
/// <param name="What">Number of the matter.</param>
/// <param name="Path">Page that proves it.</param>
/// <param name="StruckFor">Why it no longer counts; null while it does.</param>
internal sealed record Deduction(string Code, string Name, int Points, bool Veto, DateOnly On, string What, string Path, string? StruckFor = null)
{
    /// <summary>The cap on the total of all deductions under its rule; null if an earlier version did not record it.</summary>
    public int? Most { get; init; }
}

/// <summary>企业环境信用评价: one enterprise in one year, from the first result to publication and repair.</summary>
[SearchIndex(nameof(EnterpriseName), nameof(Objection), nameof(Answer))]
internal sealed class CreditRating : IStateful<RatingState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; set; }
    public required string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required int Year { get; init; }
    public required IReadOnlyList<Deduction> Deductions { get; set; }
    public int Points { get; set; }
    public CreditLevel Level { get; set; }

    /// <summary>Who made the initial rating; that person does not decide on objections to it.</summary>
    public required string RatedBy { get; init; }
    public DateTimeOffset RatedAt { get; init; }

    /// <summary>The enterprise had no account when it was rated, so only a notice on paper starts its time for objections.</summary>
    public bool WithoutAccount { get; init; }

    /// <summary>The Beijing day on which the enterprise received the result on paper.</summary>
    public DateOnly? ToldOn { get; set; }

    /// <summary>Nothing shows that the enterprise knows the result: neither a notice nor an objection of its own.</summary>
    public bool Untold => WithoutAccount && ToldOn is null && AskedAt is null;

    /// <summary>Last Beijing day for objections; it does not bind the enterprise while that is <see cref="Untold"/>.</summary>
    public DateOnly ObjectUntil { get; set; }
    public string Objection { get; set; } = "";

    /// <summary>Stored files that prove what the enterprise said last.</summary>
    public IReadOnlyList<string> FileIds { get; set; } = [];
    public string Answer { get; set; } = "";
    public DateTimeOffset? AskedAt { get; set; }
    public DateOnly? PublishedOn { get; set; }
    public RatingState State { get; set; }
    public long Version { get; set; }

    /// <summary>Counts the time for objections from a notice on paper; without one, from the first result.</summary>
    public void StartObjectionPeriod(DateOnly? noticeDay)
    {
        var ratedOn = BeijingTime.DayOf(RatedAt);
        ObjectUntil = ObjectUntil.AddDays((noticeDay ?? ratedOn).DayNumber - (ToldOn ?? ratedOn).DayNumber);
        ToldOn = noticeDay;
    }

    /// <summary>Why an objection of that day is too late; null when it is in time.</summary>
    public Refusal? CheckNotLate(DateOnly day) =>
        !Untold && day > ObjectUntil ? Refusal.Of("rating-objection-late", $"异议期已于{ObjectUntil:yyyy年M月d日}届满；公布后可以申请信用修复。") : null;

    /// <summary>Refuses the day of a paper that would be older than the first result.</summary>
    public Refusal? CheckNotEarly(DateOnly day) =>
        day < BeijingTime.DayOf(RatedAt) ? Refusal.OfField("rating-day", "on", $"不能早于初评的{BeijingTime.DayOf(RatedAt):yyyy年M月d日}，请核对日期。") : null;

    public InboxSummary DescribeForInbox() =>
        new(
            "credit-rating",
            "信用评价",
            $"{EnterpriseName} {Year}年度",
            $"{Points}分，{Level.InChinese()}",
            State.InChinese(),
            $"/credit/{Id}",
            [.. InboxEntries()]
        );

    // The party learns its result in its inbox; the bureau publishes once nobody may object any more.
    private IEnumerable<InboxEntry> InboxEntries()
    {
        var objectionEnd = BeijingTime.EndOf(ObjectUntil);
        switch (State)
        {
            case RatingState.Told when Untold:
                yield return new InboxEntry("登记书面告知", RatedAt) { Permission = Permission.EditSources };
                yield return new InboxEntry("提出异议", RatedAt) { Permission = Permission.AnswerOrders, Optional = true };
                break;
            case RatingState.Told:
                yield return new InboxEntry("提出异议", RatedAt)
                {
                    Permission = Permission.AnswerOrders,
                    Optional = true,
                    Due = objectionEnd,
                    ShowsUntil = objectionEnd,
                };
                yield return new InboxEntry("公布", objectionEnd) { Permission = Permission.Publish, ShowsFrom = objectionEnd };
                break;
            case RatingState.Reviewed:
                yield return new InboxEntry("公布", AskedAt ?? RatedAt) { Permission = Permission.Publish };
                break;
            case RatingState.Disputed or RatingState.Repairing:
                yield return new InboxEntry(State == RatingState.Disputed ? "复核" : "同意修复", AskedAt ?? RatedAt)
                {
                    Permission = Permission.TriageClues,
                    Except = [RatedBy],
                };
                break;
        }
    }
}
