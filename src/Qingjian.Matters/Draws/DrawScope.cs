using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Draws;

/// <summary>Whom a draw is confined to (定向抽查). A source has to meet each list that is not empty, by any of its entries.</summary>
/// <param name="Labels">Names of labels and tags.</param>
/// <param name="Industries">Beginnings of industry codes.</param>
/// <param name="Kinds">Kinds of source. Empty means all but the places that discharge nothing, such as a source of drinking water.</param>
internal sealed record DrawScope(IReadOnlyList<string> Labels, IReadOnlyList<string> Industries, IReadOnlyList<string> Kinds)
{
    /// <summary>Whether the draw is targeted. The quarterly minimums apply only to a draw among all sources.</summary>
    public bool IsTargeted => Labels.Count + Industries.Count + Kinds.Count > 0;

    /// <summary>Builds the test for whether a source is in the scope.</summary>
    public async Task<Func<SourceEnterprise, bool>> BuildFilter(MattersDb db, CancellationToken ct)
    {
        List<string> labels = [.. Labels];
        var labelledIds =
            labels.Count == 0 ? [] : await db.Segments.Where(each => labels.Contains(each.Name)).Select(each => each.EnterpriseId).ToListAsync(ct);
        var labelled = labelledIds.ToHashSet();
        return firm =>
            (labels.Count == 0 || labelled.Contains(firm.Id) || firm.Tags.Any(labels.Contains))
            && (Industries.Count == 0 || Industries.Any(code => firm.Industry.StartsWith(code, StringComparison.Ordinal)))
            && (Kinds.Count == 0 || Kinds.Contains(firm.Kind));
    }

    /// <summary>In words for the public; null for a draw among all.</summary>
    public string? Describe(IDivisions divisions, IReadOnlyList<SourceKind> kinds)
    {
        (string Head, IEnumerable<string> Names)[] parts =
        [
            ("标签", Labels),
            ("行业", Industries.Select(divisions.IndustryName)),
            ("种类", kinds.Where(kind => Kinds.Contains(kind.Code)).Select(kind => kind.Name)),
        ];
        return IsTargeted ? string.Join("；", parts.Where(part => part.Names.Any()).Select(part => $"{part.Head}：{string.Join("、", part.Names)}")) : null;
    }
}
