namespace Qingjian.Judgement.Causes;

/// <summary>When a row of the catalogue can be read in two ways, so that a case under it needs legal review.
/// Every condition that is given has to hold.</summary>
/// <param name="Row">Key of the row.</param>
/// <param name="Why">What is in doubt, in Chinese.</param>
public sealed record ReviewGround(string Row, string Why)
{
    /// <summary>The facts or the party's name must contain one of these words.</summary>
    public IReadOnlyList<string> Words { get; init; } = [];

    /// <summary>The facts and the party's name must contain none of these words.</summary>
    public IReadOnlyList<string> Unless { get; init; } = [];

    /// <summary>The party is of one of these kinds.</summary>
    public IReadOnlyList<PartyForm> Parties { get; init; } = [];

    /// <summary>One of these penalties is imposed beside the fine.</summary>
    public IReadOnlyList<string> Imposes { get; init; } = [];

    /// <summary>The ordinary tier is applied.</summary>
    public bool Ordinary { get; init; }

    /// <summary>Whether this ground applies to a case.</summary>
    /// <param name="caseText">Its facts and the name of its party.</param>
    /// <param name="tier">The chosen tier.</param>
    /// <param name="party">The kinds that the party may be.</param>
    /// <param name="imposed">The penalties beside the fine.</param>
    public bool AppliesTo(string caseText, FineTier tier, IEnumerable<PartyForm> party, IEnumerable<string> imposed) =>
        (Words.Count == 0 || Words.Any(caseText.Contains))
        && !Unless.Any(caseText.Contains)
        && (Parties.Count == 0 || Parties.Intersect(party).Any())
        && (Imposes.Count == 0 || Imposes.Intersect(imposed).Any())
        && (!Ordinary || tier.Id is null);
}
