namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>执法事项目录, as <c>law/enforcement-matters</c> says: what is inspected, at which sources, by whom and how often.</summary>
/// <param name="QuarterPercents">Share of a year's visits in each of the four quarters.</param>
internal sealed record MatterCatalogue(IReadOnlyList<int> QuarterPercents, IReadOnlyList<EnforcementMatter> Matters)
{
    /// <summary>The matters of all versions of the catalogue, so that a task can find a matter that it was given under another version.</summary>
    internal IEnumerable<EnforcementMatter> OfAllVersions { get; init; } = [];

    /// <summary>The matters of some codes, in the order of the catalogue.</summary>
    public IEnumerable<EnforcementMatter> ListByCodes(IReadOnlyList<string> codes) =>
        Matters.Concat(OfAllVersions).Where(matter => codes.Contains(matter.Code)).DistinctBy(matter => matter.Code);

    /// <summary>Codes of the matters that concern a source.</summary>
    public IReadOnlyList<string> ListCodesFor(SourceEnterprise source) => [.. Matters.Where(matter => matter.Concerns(source)).Select(matter => matter.Code)];
}

/// <param name="Body">Who is responsible.</param>
/// <param name="Kinds">Kinds of source that it concerns.</param>
/// <param name="Industries">Limits those kinds to sources whose industry code starts with one of these; empty for all.</param>
/// <param name="Percent">Share of them that is visited in a year.</param>
/// <param name="Form">What is asked on site.</param>
internal sealed record EnforcementMatter(
    string Code,
    string Name,
    string Element,
    string Body,
    IReadOnlyList<string> Kinds,
    IReadOnlyList<string> Industries,
    int Percent,
    IReadOnlyList<LawQuestion> Form
)
{
    /// <summary>The articles on which it rests; null where the catalogue names none.</summary>
    public string? Basis { get; init; }

    public bool Concerns(SourceEnterprise source) =>
        Kinds.Contains(source.Kind) && (Industries.Count == 0 || Industries.Any(code => source.Industry.StartsWith(code, StringComparison.Ordinal)));
}

/// <summary>A kind of source, as <c>law/source-entries</c> names it.</summary>
internal sealed record SourceKind(string Code, string Name)
{
    /// <summary>False for a place that discharges nothing, such as a source of drinking water.</summary>
    public bool HasOutlets { get; init; } = true;
}
