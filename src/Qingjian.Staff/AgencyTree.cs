namespace Qingjian.Staff;

internal enum AgencyLevel
{
    [Label("省级")]
    Province,

    [Label("市级")]
    City,

    [Label("县级")]
    County,

    [Label("乡镇")]
    Township,
}

/// <summary>The hierarchy of organisations. An organisation's parent is the one that it names, otherwise the nearest bureau or branch that covers it.</summary>
internal sealed class AgencyTree
{
    private readonly ILookup<string?, OrganisationCard> children;

    public AgencyTree(IReadOnlyList<Employer> all)
    {
        var knownIds = all.Select(each => each.Card.Id).ToHashSet();
        var parents = new Dictionary<string, string?>();
        foreach (var (card, namedParent) in all)
        {
            var parent = namedParent is not null && knownIds.Contains(namedParent) ? namedParent : FindCoveringId(card, all);
            // Two organisations may have been registered as each other's superior.
            parents[card.Id] = ListAncestors(parent).Contains(card.Id) ? null : parent;
        }
        children = all.Select(each => each.Card).ToLookup(card => parents[card.Id]);

        IEnumerable<string> ListAncestors(string? from)
        {
            for (var at = from; at is not null; at = parents.GetValueOrDefault(at))
                yield return at;
        }
    }

    /// <summary>The organisations directly below the given one; the topmost ones for null.</summary>
    public IEnumerable<OrganisationCard> ListChildren(string? id) => children[id];

    /// <summary>Ids of an organisation and all organisations below it.</summary>
    public IEnumerable<string> ListSubtreeIds(string id) => children[id].SelectMany(card => ListSubtreeIds(card.Id)).Prepend(id);

    public static AgencyLevel LevelOf(OrganisationCard card) =>
        DivisionScope.Prefix(card.Division).Length switch
        {
            <= 2 => AgencyLevel.Province,
            4 => AgencyLevel.City,
            6 => AgencyLevel.County,
            _ => AgencyLevel.Township,
        };

    private static string? FindCoveringId(OrganisationCard card, IEnumerable<Employer> all) =>
        all.Select(each => each.Card)
            .Where(other => IsBureauOrBranch(other) && card.Division.StartsWith(DivisionScope.Prefix(other.Division), StringComparison.Ordinal))
            .Where(other => !IsBureauOrBranch(card) || other.Division != card.Division || other.Kind < card.Kind)
            .MaxBy(other => DivisionScope.Prefix(other.Division).Length)
            ?.Id;

    private static bool IsBureauOrBranch(OrganisationCard card) => card.Kind is OrganisationKind.Bureau or OrganisationKind.Branch;
}
