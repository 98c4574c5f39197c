namespace Qingjian.Matters.Contract;

/// <summary>The clues that models gave, and what came of them. Scoped to the caller.</summary>
public interface IModelClues
{
    /// <summary>The settings of today.</summary>
    TargetingRule Rule { get; }

    /// <summary>The model clues of an area that were registered in a range of days.</summary>
    Task<IReadOnlyList<ModelClue>> ListClues(ListQuery slice, CancellationToken ct);
}

/// <summary>What came of a clue, as far as it speaks for or against its models.</summary>
public enum ModelVerdict
{
    /// <summary>Nobody knows yet.</summary>
    [Label("待核查", Tone.Near)]
    Pending,

    /// <summary>The visit found a violation.</summary>
    [Label("查实", Tone.Bad)]
    Found,

    /// <summary>A case was filed, or a penalty given on the spot.</summary>
    [Label("已立案或处罚", Tone.Bad)]
    Filed,

    /// <summary>The visit found none.</summary>
    [Label("查无")]
    Unfounded,

    /// <summary>Ended without a visit.</summary>
    [Label("未检查即排除", Tone.Paused)]
    Dismissed,

    /// <summary>Handed to another authority before any visit.</summary>
    [Label("已移送", Tone.Paused)]
    Transferred,
}

/// <summary>One clue of the source 预警模型.</summary>
/// <param name="Id">Of the clue.</param>
/// <param name="Number">Its number.</param>
/// <param name="Target">Whom it is about.</param>
/// <param name="EnterpriseId">Null where it is about no registered enterprise.</param>
/// <param name="OutletId">Null where it is about no one outlet.</param>
/// <param name="Division">Division code.</param>
/// <param name="RegisteredAt">When it was registered.</param>
/// <param name="ToldAt">When the combined score raised it; null where a person or electricity did.</param>
/// <param name="Verdict">What came of it.</param>
/// <param name="Hits">The hits behind the clue, the weightiest first; empty where they were not recorded.</param>
public sealed record ModelClue(
    string Id,
    string Number,
    string Target,
    string? EnterpriseId,
    string? OutletId,
    string Division,
    DateTimeOffset RegisteredAt,
    DateTimeOffset? ToldAt,
    ModelVerdict Verdict,
    IReadOnlyList<HitBehind> Hits
)
{
    /// <summary>Whether there was a violation; null where nobody went to see.</summary>
    public bool? Found =>
        Verdict switch
        {
            ModelVerdict.Found or ModelVerdict.Filed => true,
            ModelVerdict.Unfounded => false,
            _ => null,
        };
}

/// <summary>A hit behind a clue or a visit.</summary>
/// <param name="Code">Its model.</param>
/// <param name="Name">Name of the model.</param>
/// <param name="Part">Weight × score, 0 to 1; in a ranking, the score of the matter that the hit leads.</param>
/// <param name="HitId">The finding; null for electricity.</param>
public sealed record HitBehind(string Code, string Name, decimal Part, string? HitId);

/// <summary>How models are judged and enterprises ranked, as <c>law/targeting</c> says.</summary>
/// <param name="BandPercent">Confidence of a band.</param>
/// <param name="BandQuantile">The quantile of the normal distribution that belongs to it.</param>
/// <param name="WorthPercent">Minimum find rate at which a model is worthwhile.</param>
/// <param name="LeastVerdicts">Verdicts without which a model is not judged.</param>
/// <param name="CarryPercent">Share of the weightiest hit of a clue from which another counts as having raised it too.</param>
/// <param name="RandomPercent">Least share of a list that is drawn by lot.</param>
/// <param name="LearnDays">How many days of past visits and clues are learnt from.</param>
/// <param name="OpenHitDays">How long after its window a hit speaks for a visit.</param>
/// <param name="RestDays">How long after a visit an enterprise is put on no list.</param>
/// <param name="BasePercent">Find rate of routine checks that is assumed before any was made.</param>
/// <param name="BaseVisits">The weight of that assumed rate, in visits; also the weight of the area's rate within an industry.</param>
/// <param name="OwnVisits">The weight, in visits, of the industry's rate for one enterprise.</param>
/// <param name="HitPercent">Find rate that is assumed behind a hit of full weight and score before any verdict.</param>
/// <param name="HitVisits">The weight of that assumed rate, in verdicts.</param>
/// <param name="MostModels">Most models that add up at one enterprise: one fault often trips several.</param>
public sealed record TargetingRule(
    int BandPercent,
    double BandQuantile,
    int WorthPercent,
    int LeastVerdicts,
    int CarryPercent,
    int RandomPercent,
    int LearnDays,
    int OpenHitDays,
    int RestDays,
    int BasePercent,
    int BaseVisits,
    int OwnVisits,
    int HitPercent,
    int HitVisits,
    int MostModels
)
{
    /// <summary>A share of some trials with its Wilson score interval.</summary>
    /// <param name="share">0 to 1.</param>
    /// <param name="trials">Above nought; need not be whole.</param>
    public FindChance WithInterval(double share, double trials)
    {
        var correction = BandQuantile * BandQuantile / trials;
        var (middle, half) = (share + correction / 2, BandQuantile * Math.Sqrt((share * (1 - share) + correction / 4) / trials));
        return new(Percent(share), Percent((middle - half) / (1 + correction)), Percent((middle + half) / (1 + correction)));

        static decimal Percent(double fraction) => Math.Round(Math.Clamp(fraction, 0, 1).ToDecimal() * 100, 1, MidpointRounding.AwayFromZero);
    }
}

/// <summary>A chance to find something, in percent.</summary>
/// <param name="Value">The estimate.</param>
/// <param name="Low">Lower end of its band.</param>
/// <param name="High">Upper end.</param>
public sealed record FindChance(decimal Value, decimal Low, decimal High);
