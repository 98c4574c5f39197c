using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Registry.Credit;

/// <summary>Level of environmental credit, 环发〔2013〕150号.</summary>
internal enum CreditLevel
{
    [Says("环保诚信（绿牌）", Tone.Good)]
    Green,

    [Says("环保良好（蓝牌）", Tone.Blue)]
    Blue,

    [Says("环保警示（黄牌）", Tone.Near)]
    Yellow,

    [Says("环保不良（红牌）", Tone.Bad)]
    Red,
}

internal enum RatingState
{
    [Says("已初评", Tone.Near)]
    Told,

    [Says("有异议", Tone.Near)]
    Disputed,

    [Says("已复核", Tone.Accent)]
    Reviewed,

    [Says("已公布", Tone.Good)]
    Published,

    [Says("申请修复", Tone.Near)]
    Repairing,
}

/// <summary>Points taken off, with what proves it.</summary>
/// <param name="Code">Rule of the table.</param>
/// <param name="Name">Its Chinese name, as it was then.</param>
/// <param name="Points">Taken off, before the most of the rule.</param>
/// <param name="Veto">The worst level at once.</param>
/// <param name="On">Beijing day.</param>
/// <param name="What">Number of the matter.</param>
/// <param name="Path">Page that proves it.</param>
/// <param name="StruckFor">Why it no longer counts; null while it does.</param>
internal sealed record Deduction(string Code, string Name, int Points, bool Veto, DateOnly On, string What, string Path, string? StruckFor = null)
{
    /// <summary>What all deductions of its rule take off at most; null where an earlier version did not note it.</summary>
    public int? Most { get; init; }
}

/// <summary>企业环境信用评价: one enterprise in one year, from the first result to publication and repair.</summary>
[SearchIndex(nameof(EnterpriseName), nameof(Objection), nameof(Answer))]
internal sealed class CreditRating : ILiving<RatingState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; set; }
    public required string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required int Year { get; init; }
    public required IReadOnlyList<Deduction> Deductions { get; set; }
    public int Points { get; set; }
    public CreditLevel Level { get; set; }

    /// <summary>Who worked out the first result does not decide on objections to it.</summary>
    public required string RatedBy { get; init; }
    public DateTimeOffset RatedAt { get; init; }

    /// <summary>Last Beijing day for objections.</summary>
    public DateOnly ObjectUntil { get; init; }
    public string Objection { get; set; } = "";

    /// <summary>Stored files that prove what the enterprise said last.</summary>
    public IReadOnlyList<string> FileIds { get; set; } = [];
    public string Answer { get; set; } = "";
    public DateTimeOffset? AskedAt { get; set; }
    public DateOnly? PublishedOn { get; set; }
    public RatingState State { get; set; }
    public long Version { get; set; }

    public Standing Standing() =>
        new("credit-rating", "信用评价", $"{EnterpriseName} {Year}年度", $"{Points}分，{Level.InChinese()}", State.InChinese(), $"/credit/{Id}", [.. Turns()]);

    // The party learns its result in its inbox; the bureau publishes once nobody may object any more.
    private IEnumerable<Turn> Turns()
    {
        var over = BeijingTime.EndOf(ObjectUntil);
        switch (State)
        {
            case RatingState.Told:
                yield return new Turn("提出异议", RatedAt)
                {
                    Of = Duty.AnswerOrders,
                    Due = over,
                    ShowsUntil = over,
                };
                yield return new Turn("公布", over) { Of = Duty.Publish, ShowsFrom = over };
                break;
            case RatingState.Reviewed:
                yield return new Turn("公布", AskedAt ?? RatedAt) { Of = Duty.Publish };
                break;
            case RatingState.Disputed or RatingState.Repairing:
                yield return new Turn(State == RatingState.Disputed ? "复核" : "同意修复", AskedAt ?? RatedAt) { Of = Duty.TriageClues, Except = [RatedBy] };
                break;
        }
    }
}
