using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Quality.Scoring;

/// <summary>The versions of <c>law/file-review</c>.</summary>
internal sealed class ScoringLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<ScoringRules> rules = new(storage.Value, "file-review");

    /// <summary>The rules by which a file is scored that was drawn on a Beijing day.</summary>
    public LawVersion<ScoringRules> On(DateOnly day) => rules.On(day);
}

/// <summary>案卷类型.</summary>
internal enum DossierKind
{
    [Label("一般行政处罚")]
    Penalty,

    [Label("不予行政处罚")]
    NoPenalty,

    [Label("按日连续处罚")]
    Daily,

    [Label("查封、扣押")]
    Seizure,

    [Label("移送行政拘留")]
    Detention,

    [Label("移送涉嫌犯罪")]
    Crime,
}

/// <summary>评查细则.</summary>
/// <param name="LegalityPoints">What a file without a fatal defect gets for that alone.</param>
/// <param name="FormPoints">What its papers can add.</param>
/// <param name="Defects">重大问题; any one makes the score nought.</param>
/// <param name="Deductions">卷面基本要素, each taken off once.</param>
/// <param name="Sheets">One for each kind of file.</param>
internal sealed record ScoringRules(
    decimal LegalityPoints,
    decimal FormPoints,
    IReadOnlyList<FatalDefect> Defects,
    IReadOnlyList<BasicDeduction> Deductions,
    IReadOnlyList<ScoreSheet> Sheets
)
{
    public ScoreSheet SheetOf(DossierKind kind) => Sheets.Single(sheet => sheet.Kind == kind);

    /// <summary>The score to two decimals; a bonus can take it above 100.</summary>
    /// <param name="pointsGiven">Sum of the points given, a bonus included.</param>
    /// <param name="standard">Sum of the standard points that apply; above nought unless the file has a fatal defect.</param>
    /// <param name="deducted">Sum of the basic deductions.</param>
    /// <param name="fatal">Whether it has a fatal defect.</param>
    public decimal CalculateScore(decimal pointsGiven, decimal standard, decimal deducted, bool fatal) =>
        fatal ? 0 : Math.Round(LegalityPoints + FormPoints * pointsGiven / standard - deducted, 2, MidpointRounding.AwayFromZero);
}

internal sealed record FatalDefect(int Ordinal, string Group, string Text);

internal sealed record BasicDeduction(int Ordinal, string Group, string Text, decimal Worth);

/// <param name="Kind">Kind of file.</param>
/// <param name="Paper">Code of the paper by which a case has a file of this kind.</param>
/// <param name="Items">What is scored.</param>
internal sealed record ScoreSheet(DossierKind Kind, string Paper, IReadOnlyList<SheetItem> Items);

/// <summary>评查项目.</summary>
/// <param name="Name">Chinese; no two of a sheet share it.</param>
/// <param name="Worth">标准分.</param>
/// <param name="Absent">What follows when the file has nothing for it.</param>
/// <param name="Papers">Codes of the papers that are scored.</param>
/// <param name="Criteria">What the points are given for.</param>
/// <param name="Holds">Other material of the file that is scored.</param>
/// <param name="Repeated">The first of the papers belongs to another item.</param>
/// <param name="Bonus">Adds to the points given, and not to the standard.</param>
internal sealed record SheetItem(
    string Name,
    decimal Worth,
    WhenAbsent Absent,
    IReadOnlyList<string> Papers,
    IReadOnlyList<ItemCriterion> Criteria,
    HeldMaterial? Holds = null,
    bool Repeated = false,
    bool Bonus = false
);

internal sealed record ItemCriterion(string Text, decimal Worth);

internal enum WhenAbsent
{
    /// <summary>The item scores zero.</summary>
    Zero,

    /// <summary>The item is removed from the standard total.</summary>
    Skip,

    /// <summary>The reviewer decides whether the case needed the item.</summary>
    Either,
}

/// <summary>Parts of a file that are no papers of the case.</summary>
internal enum HeldMaterial
{
    Record,
    Interview,
    Report,
    Evidence,
}
