namespace Qingjian.Judgement.Causes;

/// <summary>The older rows that punished the same act as a newer row of the catalogue.</summary>
/// <param name="Row">Key of the newer row.</param>
/// <param name="Rows">Empty where no older row punished the act.</param>
public sealed record Predecessors(string Row, IReadOnlyList<Predecessor> Rows)
{
    /// <summary>Set where this is about one tier of the newer row, which is another act than its other tiers.</summary>
    public string? Tier { get; init; }

    /// <summary>Why there is none, in Chinese.</summary>
    public string? Why { get; init; }

    /// <summary>An older article did punish the act, but it is in no row of the catalogue.</summary>
    public bool Outside { get; init; }
}

/// <summary>One older row.</summary>
/// <param name="Row">Its key, or that of one of its tiers (<c>V040/pre_code/plan#defied</c>).</param>
public sealed record Predecessor(string Row)
{
    /// <summary>The part of the newer row's acts that it punished, in Chinese; null where it punished all of them.</summary>
    public string? Only { get; init; }

    /// <summary>Its key without a tier.</summary>
    public string WholeRow() => Row.Split('#')[0];
}
