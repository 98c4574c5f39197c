using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Causes;

/// <summary>One row of the catalogue: a cause (案由) under the articles of one law.</summary>
/// <param name="Entry">The cause.</param>
/// <param name="Basis">One of its bases.</param>
/// <param name="Rule">The law file that defines the row.</param>
public sealed record Cause(CauseEntry Entry, CauseBasis Basis, Rule Rule)
{
    /// <inheritdoc cref="CauseEntry.Code"/>
    public string Code => Entry.Code;

    /// <inheritdoc cref="CauseEntry.Name"/>
    public string Name => Entry.Name;

    /// <inheritdoc cref="CauseEntry.Element"/>
    public string Element => Entry.Element;

    /// <inheritdoc cref="CauseBasis.Regime"/>
    public string Regime => Basis.Regime;

    /// <inheritdoc cref="CauseBasis.Item"/>
    public string? Item => Basis.Item;

    /// <inheritdoc cref="CauseBasis.ItemName"/>
    public string? ItemName => Basis.ItemName;

    /// <summary>Names the row: V003/code, V040/code/plan.</summary>
    public string Key => $"{Code}/{Basis.Key()}";

    /// <summary>The row's precedence among rows that apply together: a law comes before a regulation, and a regulation before a local one.</summary>
    public int Rank =>
        Regime switch
        {
            "regulation" => 1,
            CauseBasis.Local => 2,
            _ => 0,
        };

    /// <inheritdoc cref="CauseBasis.From"/>
    public DateOnly? ValidFrom => Basis.From;

    /// <inheritdoc cref="CauseBasis.Until"/>
    public DateOnly? ValidTo => Basis.Until;

    /// <summary>违反的条款; empty where no article states the duty.</summary>
    public string LawArticle => Basis.Duty ?? "";

    /// <inheritdoc cref="CauseBasis.Penalty"/>
    public string PenaltyArticle => Basis.Penalty;

    /// <summary>Lowest figure of the ordinary tier.</summary>
    public decimal? FineMin => Basis.Tiers[0].Fine?.Min;

    /// <summary>Highest figure of the ordinary tier.</summary>
    public decimal? FineMax => Basis.Tiers[0].Fine?.Max;

    /// <summary>The unit or base of those figures; empty if the ordinary tier has no fine.</summary>
    public string FineBasis => Basis.Tiers[0].Fine?.Basis ?? "";

    /// <summary>What the articles impose beside the ordinary fine, for people to read. Nothing is decided by it.</summary>
    public string Aggravated =>
        string.Join(
            '；',
            Basis
                .Tiers[0]
                .DescribeOtherPenalties()
                .Concat(Basis.Tiers.Skip(1).Select(tier => $"{tier.When}：{(tier.Fine is { } fine ? $"罚款{fine.InWords()}" : "不罚款")}"))
        );

    /// <summary>The other code under which the act is punished now, or null.</summary>
    public string? SuccessorCode => Basis.Successor?.Split('/')[0] is { } code && code != Code && code != CauseBasis.NoSuccessor ? code : null;

    /// <summary>The older rows of the same act: one list for the row, and one for each tier that differs. Empty where nobody has listed them.</summary>
    public IReadOnlyList<Predecessors> Predecessors { get; init; } = [];

    /// <summary>The list for one of its tiers, or null.</summary>
    public Predecessors? PredecessorsOf(FineTier tier) =>
        Predecessors.FirstOrDefault(each => each.Tier is not null && each.Tier == tier.Id) ?? Predecessors.FirstOrDefault(each => each.Tier is null);

    /// <summary>The article names another department, or leaves it to the local government to name one.</summary>
    public bool NeedsAssignment { get; init; }

    /// <summary>The assignment in force for a place on a day, or null.</summary>
    /// <param name="division">Six-digit code of the place.</param>
    /// <param name="day">Day on which the power is used.</param>
    public Assignment? FindAssignment(string division, DateOnly day) =>
        Entry
            .Assignments.Where(each =>
                each.Area is { } area && division.StartsWith(TrimToPrefix(area), StringComparison.Ordinal) && each.From <= day && !(each.Until < day)
            )
            .MaxBy(each => TrimToPrefix(each.Area!).Length);

    /// <summary>Trust in the row.</summary>
    public Trust Trust => Rule.Trust;

    /// <summary>True when the row applies in a division, or in some part of it.</summary>
    /// <param name="division">Its code, or the leading digits of that; empty for anywhere.</param>
    public bool HoldsIn(string division) =>
        Basis.Area is not { } area
        || division.StartsWith(TrimToPrefix(area), StringComparison.Ordinal)
        || area.StartsWith(TrimToPrefix(division), StringComparison.Ordinal);

    private static string TrimToPrefix(string code) => code.Length <= 6 && code.EndsWith("00", StringComparison.Ordinal) ? TrimToPrefix(code[..^2]) : code;

    /// <summary>True when the row applies to an act of this day.</summary>
    public bool HoldsOn(DateOnly day) => (ValidFrom is not { } from || day >= from) && (ValidTo is not { } to || day <= to);
}
