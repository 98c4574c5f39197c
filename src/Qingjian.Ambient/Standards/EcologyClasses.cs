namespace Qingjian.Ambient.Standards;

/// <summary>生态质量指数 (EQI) and its classes, as <c>law/ecology-classes</c> says.</summary>
/// <param name="Code">The factor that is the index itself.</param>
/// <param name="Least">The least index of each class but the last.</param>
internal sealed record EcologyClasses(
    string Code,
    IReadOnlyList<EcologyClasses.Share> Weights,
    IReadOnlyList<decimal> Least,
    IReadOnlyList<ElementLaw.Grade> Grades,
    int GoodUpTo
)
{
    /// <param name="TakenFrom">For a harmful factor: the factor counts as this number minus its value.</param>
    internal sealed record Share(string Code, decimal Weight, decimal? TakenFrom = null);

    /// <summary>The index as reported, or else calculated from all its parts; null if a part is missing.</summary>
    public decimal? CalculateIndex(IReadOnlyDictionary<string, decimal> values) =>
        values.TryGetValue(Code, out var reported) ? reported
        : Weights.All(share => values.ContainsKey(share.Code))
            ? Math.Round(Weights.Sum(share => share.Weight * (share.TakenFrom - values[share.Code] ?? values[share.Code])), 2)
        : null;

    public ElementLaw.Grade GradeOf(decimal index) => Grades[Least.Count(min => index < min)];
}
