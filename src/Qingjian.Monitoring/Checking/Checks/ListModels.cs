using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>模型库: the patterns of the catalogue, each with its method and its possible innocent causes.</summary>
internal static class ListModels
{
    /// <param name="Family">In Chinese: what the model compares the hour values with.</param>
    /// <param name="Innocent">Innocent causes.</param>
    /// <param name="Versions">Oldest first.</param>
    internal sealed record Model(
        string Code,
        string Name,
        string Family,
        Severity Severity,
        Medium? Medium,
        decimal Weight,
        string Means,
        string Method,
        string Source,
        IReadOnlyList<string> Innocent,
        string Cure,
        string Needs,
        IReadOnlyList<CheckVersion> Versions
    );

    private const string DefaultFamily = "数值本身的形态";

    private static readonly (string Name, string[] Codes)[] Families =
    [
        ("从本排放口的历史学得", ["P29", "P30", "P31", "P32", "P33", "P34", "P35", "P36", "P37", "P38", "P39"]),
        ("对照人员到场和其他企业", ["P18", "P25", "P27", "P28"]),
        (DefaultFamily, []),
        ("对照用电、台账和手工监测", ["P08", "P09", "P19", "P21", "P23"]),
        ("数据之间和设备的记录", ["P06", "P10", "P11", "P12", "P15", "P16", "P17", "P22", "P24"]),
    ];

    public static void Map(RouteGroupBuilder checks) => checks.MapGet("/models", Handle).Requires(Permission.ReadClues).WithSummary("列出异常识别模型");

    private static Ok<List<Model>> Handle(Rulebook book) =>
        TypedResults.Ok(
            (
                from entry in CheckCatalogue.ListEntries(book)
                where entry.Group == CheckGroup.Pattern
                let check = CheckCatalogue.FindNewestPattern(book, entry.Code)!
                let family = Array.Find(Families, each => each.Codes.Contains(entry.Code)).Name ?? DefaultFamily
                orderby Array.FindIndex(Families, each => each.Name == family)
                select new Model(
                    entry.Code,
                    entry.Name,
                    family,
                    entry.Severity,
                    entry.Medium,
                    check.Weight,
                    entry.Means,
                    check.Method,
                    entry.Source,
                    check.Innocent,
                    entry.Cure,
                    entry.Needs,
                    entry.Versions
                )
            ).ToList()
        );
}
