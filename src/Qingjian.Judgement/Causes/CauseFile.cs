using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Causes;

/// <summary>One law file of the catalogue of causes.</summary>
internal sealed record CauseFile(Rule Rule, IReadOnlyList<CauseEntry> Entries, IReadOnlyList<LeftOutArticle> LeftOut)
{
    /// <summary>Whether this is one of the project's own files.</summary>
    public bool Shipped => Rule.Id.StartsWith("causes-", StringComparison.Ordinal);

    /// <summary>What it adds to shipped causes.</summary>
    public IReadOnlyList<CauseAddition> Additions { get; init; } = [];

    /// <summary>Which older rows each newer row takes the place of.</summary>
    public IReadOnlyList<Predecessors> Predecessors { get; init; } = [];

    /// <summary>Keys of the rows that the bureau may use only by a local assignment.</summary>
    public IReadOnlyList<string> Assigned { get; init; } = [];

    /// <summary>When a row needs legal review.</summary>
    public IReadOnlyList<ReviewGround> Reviews { get; init; } = [];

    public static CauseFile Read(LawNode node, Rule rule)
    {
        if (node.Has("causes"))
            return new(rule, FlatCauses.Read(node), []);
        var entries = node.Records<CauseEntry>("entries");
        foreach (var (at, entry) in entries.Index())
            if (entry.Bases.Count == 0 || entry.Bases.Any(basis => basis.Tiers.Count == 0))
                node.AddFault($"entries[{at}]", "案由至少须有一条依据，每条依据至少须有一个档次");
        var additions = node.Has("additions") ? node.Records<CauseAddition>("additions") : [];
        if (additions.Any(addition => addition.Bases.Any(basis => basis.Tiers.Count == 0)))
            node.AddFault("additions", "每条依据至少须有一个档次");
        return new(rule, entries, node.Has("left_out") ? node.Records<LeftOutArticle>("left_out") : [])
        {
            Additions = additions,
            Assigned = node.Texts("assigned"),
            Reviews = node.Has("reviews") ? node.Records<ReviewGround>("reviews") : [],
            Predecessors = node.Has("predecessors") ? node.Records<Predecessors>("predecessors") : [],
        };
    }
}
