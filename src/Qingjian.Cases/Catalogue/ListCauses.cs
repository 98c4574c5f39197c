using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Catalogue;

/// <summary>案由库: every cause, and those that are still being written.</summary>
internal static class ListCauses
{
    /// <param name="Id">The cause's code.</param>
    /// <param name="Penalties">The articles in force today, or all articles if none is in force.</param>
    /// <param name="Fines">The ranges of those articles.</param>
    /// <param name="Holds">Whether a basis of the cause is in force today.</param>
    /// <param name="Own">The bureau wrote it, changed it or added to it.</param>
    /// <param name="Outdated">Whether a release corrected the shipped cause after the bureau's version replaced it.</param>
    /// <param name="Assignable">Whether an article of the cause lets the local government name the responsible department.</param>
    /// <param name="Searched">The searchable text: all the cause's articles, titles and words.</param>
    internal sealed record CauseLine(
        string Id,
        string Name,
        string Element,
        string Penalties,
        string Fines,
        string Words,
        string Edition,
        bool Holds,
        bool Own,
        bool Outdated,
        CauseDraftState? Draft,
        bool Assignable,
        string Searched
    );

    internal sealed record Row(
        string Id,
        string Name,
        string Element,
        string Penalties,
        string Fines,
        string Words,
        string Edition,
        bool Holds,
        bool Outdated,
        CauseDraftState? Draft
    );

    private static readonly ListDefinition<CauseLine, Row> Definition = new("案由库", Permission.ReadCases, ("cause.export", "list", "causes"), ListLines)
    {
        Topic = "rules",
        SearchNumbers = [cause => cause.Id],
        SearchTexts = [cause => cause.Name, cause => cause.Element, cause => cause.Searched],
        Tabs = new()
        {
            { "holds", "现行", cause => cause.Holds },
            { "other", "不在施行期", cause => !cause.Holds },
            { "assignable", "须有本地分工", cause => cause.Assignable, true },
            { "own", "本局增改", cause => cause.Own, true },
            { "draft", "有草案", cause => cause.Draft != null, true },
            { "outdated", "系统内置版本已更正", cause => cause.Outdated, true },
        },
        ["name"] = new("案由", 40),
        ["id"] = new("编号", 8),
        ["element"] = new("类别", 10),
        ["state"] = new("状态", row => StateOf(row)) { FormatAs = CellKind.State },
        ["penalties"] = new("处罚依据", 36) { EmptyText = "未填写" },
        ["fines"] = new("罚款", 30) { EmptyText = "不罚款" },
        ["edition"] = new("版本", 14),
        ["words"] = new("俗称", 40) { EmptyText = "没有", Hidden = true },
    };

    public static void Map(RouteGroupBuilder causes) => Definition.Map(causes);

    /// <summary>The label that lists and pages show for the version in force.</summary>
    public static string EditionOf(CauseDraft? last, CauseEntry? inForce, CauseEntry? shipped) =>
        inForce is null ? "尚未启用"
        : ReferenceEquals(inForce, shipped) ? "系统内置版本"
        : last is null ? "本地文件"
        : $"本局第{last.Number}版";

    private static ColouredLabel StateOf(Row row) =>
        row.Draft is { } draft ? new ColouredLabel($"草案{draft.InChinese()}", Tone.Near)
        : row.Outdated ? new ColouredLabel("系统内置版本已更正", Tone.Bad)
        : row.Holds ? new ColouredLabel("现行", Tone.Good)
        : new ColouredLabel("不在施行期", Tone.Paused);

    private static async Task<List<CauseLine>> ListLines(MattersDb db, Rulebook book, CancellationToken ct)
    {
        var (today, catalogue) = (db.Today, book.Causes(db.Today));
        var versions = (await db.Set<CauseDraft>().AsNoTracking().Where(each => each.State != CauseDraftState.Withdrawn).ToListAsync(ct)).ToLookup(each =>
            each.Code
        );
        var codes = catalogue.All.Select(row => row.Code).Union(versions.Select(each => each.Key));
        return [.. codes.Order(StringComparer.Ordinal).Select(BuildLine)];

        CauseLine BuildLine(string code)
        {
            var (open, last) = (versions[code].FirstOrDefault(each => each.IsOpen()), versions[code].Where(each => !each.IsOpen()).MaxBy(each => each.Number));
            var (inForce, shipped) = (catalogue.FindEntry(code), catalogue.FindShipped(code));
            var entry = inForce ?? (open ?? last)!.ReadEntry();
            var currentBases = catalogue.ListRows(code).Where(row => row.HoldsOn(today)).Select(row => row.Basis).ToList();
            var bases = currentBases.Count > 0 ? currentBases : entry.Bases;
            var texts = entry.Bases.SelectMany(basis => basis.Words.Concat([basis.Penalty, basis.Duty, basis.Title, basis.ItemName]));
            return new(
                code,
                entry.Name.Length > 0 ? entry.Name : "新案由",
                CauseChanges.Elements.GetValueOrDefault(entry.Element, "综合"),
                string.Join('；', bases.Select(basis => basis.Penalty).Distinct()),
                string.Join('；', bases.SelectMany(basis => basis.Tiers).Select(tier => tier.Fine?.InWords()).OfType<string>().Distinct()),
                string.Join('、', entry.Words),
                EditionOf(last, inForce, shipped),
                currentBases.Count > 0,
                shipped is null || !ReferenceEquals(inForce, shipped),
                CauseVersions.ListReleaseChanges(last, shipped).Count > 0,
                open?.State,
                catalogue.ListRows(code).Any(row => row.NeedsAssignment),
                string.Join('\n', texts.Concat(entry.Words).Append(entry.Hint))
            );
        }
    }
}
