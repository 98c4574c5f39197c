namespace Qingjian.Judgement.Causes;

/// <summary>One tier of one row of the catalogue, as <see cref="ChoiceOfLaw"/> compares it.</summary>
/// <param name="Row">As <see cref="Cause.Key"/>.</param>
/// <param name="Penalty">The article that punishes, as <see cref="Citation"/> reads it.</param>
/// <param name="Tier">What it imposes, and on which condition.</param>
public sealed record Provision(string Row, string Penalty, FineTier Tier)
{
    /// <inheritdoc cref="CauseBasis.From"/>
    public DateOnly? From { get; init; }

    /// <inheritdoc cref="CauseBasis.Until"/>
    public DateOnly? Until { get; init; }

    /// <inheritdoc cref="CauseBasis.Successor"/>
    public string? Successor { get; init; }

    /// <summary>Null if nobody has listed them. The predecessors are then the ended rows that name this row as their successor, or that share its cause and
    /// item.</summary>
    public Predecessors? Predecessors { get; init; }

    /// <inheritdoc cref="CauseBasis.Detention"/>
    public IReadOnlyList<DetentionGround> Detention { get; init; } = [];

    /// <summary>The row with the tier: V003/code, V040/code/plan#defied.</summary>
    public string Key => Tier.Id is { } id ? $"{Row}#{id}" : Row;

    private string Code => Row.Split('/')[0];
    private string? Regime => Row.Split('/').ElementAtOrDefault(1);
    internal string? Item => Row.Split('/').ElementAtOrDefault(2);

    /// <summary>A row of the catalogue in one of its tiers.</summary>
    public static Provision Of(Cause row, FineTier tier) =>
        new(row.Key, tier.Penalty ?? row.PenaltyArticle, tier)
        {
            From = row.ValidFrom,
            Until = row.ValidTo,
            Successor = row.Basis.Successor,
            Predecessors = row.PredecessorsOf(tier),
            Detention = row.Basis.Detention,
        };

    /// <summary>True when the provision applies to an act of this day.</summary>
    public bool HoldsOn(DateOnly day) => !(day < From) && !(day > Until);

    /// <summary>The tiers on the other side of a change of law that punish the same act, whatever their conditions and parties.</summary>
    /// <param name="all">The tiers of the day of the act, and those that have come into force since.</param>
    /// <param name="actTo">Day on which the act ended.</param>
    public IReadOnlyList<Provision> FindCounterparts(IReadOnlyList<Provision> all, DateOnly actTo)
    {
        var isOld = HoldsOn(actTo);
        var (sameSide, otherSide) = (all.Where(each => each.HoldsOn(actTo) == isOld).ToList(), all.Where(each => each.HoldsOn(actTo) != isOld).ToList());
        var rows = otherSide.FindAll(each => isOld ? each.IsSuccessorOf(this, otherSide) : IsSuccessorOf(each, sameSide));
        // What one law has as an item the other may have as a tier, under the same name.
        var matched = rows.FindAll(each =>
            (isOld ? each.ListsAsPredecessor(this) : ListsAsPredecessor(each))
            || (each.Tier.Id is { } id ? id == Tier.Id || id == Item : each.Item is not null && each.Item == Tier.Id)
        );
        var tiers = sameSide.Where(each => each.Row == Row).Select(each => each.Tier.Id).OfType<string>().ToHashSet();
        var takenNames = tiers.Union(sameSide.Where(each => each.Regime == Regime).Select(each => each.Item).OfType<string>()).ToHashSet();
        var unmatched = rows.FindAll(each => each.Tier.Id is { } id ? !takenNames.Contains(id) : each.Item is null || !tiers.Contains(each.Item));
        return matched.Count > 0 ? [.. matched.Union(unmatched.Where(each => each.Tier is { Id: not null, If: not null }))]
            : unmatched.Count > 0 ? unmatched
            : rows;
    }

    /// <summary>The part of its acts that an older tier punished; null where that punished all of them.</summary>
    public string? GetPunishedPart(Provision older) => Predecessors?.Rows.FirstOrDefault(each => each.Row == older.Key || each.Row == older.Row)?.Only;

    private bool ListsAsPredecessor(Provision older) => older.Tier.Id is not null && Predecessors?.Rows.Any(each => each.Row == older.Key) == true;

    private bool IsSuccessorOf(Provision older, List<Provision> newer)
    {
        if (older.Successor == CauseBasis.NoSuccessor)
            return false;
        if (Predecessors is { } listed)
            return listed.Rows.Any(each => each.Row == older.Row || each.Row == older.Key);
        var successorParts = older.Successor?.Split('/') ?? [older.Code];
        var (rows, item) = (newer.FindAll(each => each.Code == successorParts[0]), successorParts.ElementAtOrDefault(1) ?? older.Item);
        return older.Until is not null
            && Code == successorParts[0]
            && (Item == item || (!rows.Exists(each => each.Item == item) && (Item is null || rows.TrueForAll(each => each.Item is not null))));
    }
}
