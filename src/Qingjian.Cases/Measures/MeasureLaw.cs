using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Measures;

/// <summary>What a ground of <c>law/measures</c> allows.</summary>
internal enum GroundFor
{
    Seizure,

    /// <summary>To omit a seizure that is otherwise mandatory.</summary>
    Exemption,
    Limit,
    Stop,

    /// <summary>To ask the government to close the plant.</summary>
    Closing,
}

/// <param name="Id">Stable key.</param>
/// <param name="Measure">What it allows.</param>
/// <param name="Text">The ground, Chinese.</param>
/// <param name="Article">The provision that states the ground, e.g. 某办法第4条第1款第4项.</param>
/// <param name="Required">Whether the measure is mandatory rather than discretionary.</param>
internal sealed record MeasureGround(string Id, GroundFor Measure, string Text, string Article, bool Required);

/// <param name="FinedUnder">Article of the first fine, or its beginning.</param>
/// <param name="Article">The article of the same law that allows the daily fine.</param>
internal sealed record DailyArticle(string FinedUnder, string Article);

/// <summary>One version of <c>law/measures</c>.</summary>
/// <param name="SeizureBasis">Article that gives the power to seize.</param>
/// <param name="SeizableSorts">What may be seized, e.g. 设备.</param>
/// <param name="SeizureWarnDays">How many calendar days before the last day of a seizure the reminders begin.</param>
/// <param name="DailyBasis">Article that allows the daily fine.</param>
/// <param name="Grounds">All grounds.</param>
internal sealed record MeasureRules(
    string SeizureBasis,
    IReadOnlyList<string> SeizableSorts,
    int SeizureWarnDays,
    string DailyBasis,
    IReadOnlyList<MeasureGround> Grounds
)
{
    /// <summary>The daily-fine articles of individual laws, in addition to <see cref="DailyBasis"/>; empty once the code has replaced those laws.</summary>
    public IReadOnlyList<DailyArticle> DailyArticles { get; init; } = [];

    /// <summary>Lists the articles that allow a daily fine after a fine under the given article, the special provision before the general one.</summary>
    public string DailyBasisAfter(string penaltyArticle) =>
        string.Join(
            '；',
            DailyArticles.Where(each => penaltyArticle.StartsWith(each.FinedUnder, StringComparison.Ordinal)).Select(each => each.Article).Append(DailyBasis)
        );

    /// <summary>A ground of this measure, or null.</summary>
    public MeasureGround? Find(GroundFor measure, string? id) => Grounds.FirstOrDefault(ground => ground.Measure == measure && ground.Id == id);
}

/// <summary>The grounds of measures by day.</summary>
internal sealed class MeasureLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<MeasureRules> table = new(storage.Value, "measures");

    public MeasureRules On(DateOnly day) => table.On(day).Body;

    /// <summary>The digest of the file in force on a day, by which the legal desk confirms that file.</summary>
    public string Digest(DateOnly day) => table.On(day).Sha256;
}
