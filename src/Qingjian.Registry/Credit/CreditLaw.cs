using Qingjian.Platform.Core.Law;

namespace Qingjian.Registry.Credit;

/// <summary>How environmental credit is scored, as <c>law/credit-scoring</c> says.</summary>
internal sealed class CreditLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<CreditTable> tables = new(storage.Value, "credit-scoring");

    /// <summary>The table for a period that ends on a Beijing day.</summary>
    public CreditTable GetTable(DateOnly day) => tables.On(day).Body;
}

/// <param name="Full">Points before anything is taken off.</param>
/// <param name="ObjectionDays">Calendar days after the notice in which the enterprise may object.</param>
/// <param name="RepairMonths">Months after publication from which it may ask for repair.</param>
/// <param name="Deductions">What takes points off.</param>
/// <param name="Levels">Best first.</param>
/// <param name="Measures">What other authorities are asked to do.</param>
internal sealed record CreditTable(
    int Full,
    int ObjectionDays,
    int RepairMonths,
    IReadOnlyList<DeductionRule> Deductions,
    IReadOnlyList<LevelRule> Levels,
    IReadOnlyList<CreditMeasure> Measures
)
{
    /// <summary>Calculates points and level after the deductions; those that were struck out do not count.</summary>
    public (int Points, CreditLevel Level) Score(IReadOnlyCollection<Deduction> deductions)
    {
        var countedDeductions = deductions.Where(each => each.StruckFor is null).ToList();
        var points = Full - Deductions.Sum(rule => Math.Min(rule.Most, rule.Points * countedDeductions.Count(each => each.Code == rule.Code)));
        points = Math.Max(0, points);
        return (points, countedDeductions.Exists(each => each.Veto) ? CreditLevel.Red : Levels.First(level => points >= level.From).Code);
    }
}

/// <param name="Code">Kind of conduct it looks for.</param>
/// <param name="Name">Chinese name.</param>
/// <param name="Group">One of the four groups of indicators.</param>
/// <param name="Points">Taken off each time.</param>
/// <param name="Most">Taken off at most.</param>
/// <param name="Veto">一票否决: the worst level at once.</param>
internal sealed record DeductionRule(string Code, string Name, string Group, int Points, int Most, bool Veto);

/// <param name="Code">Level.</param>
/// <param name="From">Fewest points.</param>
internal sealed record LevelRule(CreditLevel Code, int From);

/// <param name="Level">For whom.</param>
/// <param name="Recipient">Authorities that are asked.</param>
/// <param name="Text">What they are asked to do.</param>
internal sealed record CreditMeasure(CreditLevel Level, string Recipient, string Text);
