namespace Qingjian.Judgement.Causes;

/// <summary>The older rows that punished the same act as a newer row of the catalogue.</summary>
/// <param name="Row">Key of the newer row.</param>
/// <param name="Rows">Empty where no older row punished the act.</param>
public sealed record Predecessors(string Row, IReadOnlyList<Predecessor> Rows)
{
    /// <summary>Set if the list is for one tier of the newer row, because that tier covers a different act from the others.</summary>
    public string? Tier { get; init; }

    /// <summary>Why there is no predecessor, in Chinese.</summary>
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
    public string GetRowKey() => Row.Split('#')[0];
}
