using Qingjian.Judgement;

namespace Qingjian.Cases.Ordinary;

/// <summary>The chosen legal basis, with every candidate that was shown (rules 0.1, 0.2: the system never picks silently).</summary>
internal sealed record LawChoice(LawCandidate Chosen, IReadOnlyList<LawCandidate> Candidates, string Reason, string ByName, DateTimeOffset At)
{
    /// <summary>Cost of disposal or total investment in yuan, where a fine counts from it; how often, where the fine is for each time.</summary>
    public decimal? Counted { get; init; }

    /// <summary>The range of the chosen basis in yuan; null while what it is counted from is not known.</summary>
    public FineRange? Range() => Chosen.Range(Counted);
}

/// <summary>One row of the catalogue as it stood.</summary>
internal sealed record LawCandidate(
    string Code,
    string Name,
    string Regime,
    DateOnly? ValidFrom,
    DateOnly? ValidTo,
    string ViolatedLaw,
    string PenaltyLaw,
    decimal? FineMin,
    decimal? FineMax,
    string FineBasis,
    string Aggravated,
    bool HearingPossible,
    bool InForceOnActDay,
    string Trust
)
{
    /// <summary>The item of the article, where the cause falls under one of several.</summary>
    public string? Item { get; init; }
    public string? ItemName { get; init; }

    /// <summary>A smaller cost counts as this much, yuan.</summary>
    public decimal? FineBaseFloor { get; init; }

    /// <summary>Tells the regimes and items of one cause apart.</summary>
    public string Key => Item is null ? $"{Code}/{Regime}" : $"{Code}/{Regime}/{Item}";

    /// <summary>The range in yuan; null while what it is counted from is not known.</summary>
    public FineRange? Range(decimal? counted) =>
        FineBasis == "yuan_per_time" && counted is { } times
            ? new((FineMin ?? 0) * times, FineMax * times)
            : FineRange.Of(FineMin, FineMax, FineBasis, FineBaseFloor, counted);
}
