namespace Qingjian.Judgement.Discretion;

/// <summary>One row of the calculation of a fine. The same table and choices give the same names in the same order under every statutory range.</summary>
/// <param name="Name">The step, e.g. 法定下限, or the name of a factor.</param>
/// <param name="InCase">What applies in this case: a grade, or a formula with its numbers. It may be empty.</param>
/// <param name="Value">Yuan without the unit, per cent or a grade. A change has its sign, and a step that changes nothing says so.</param>
public sealed record FineStep(string Name, string InCase, string Value)
{
    /// <summary>The factor that the row is about; null in the other rows.</summary>
    public string? FactorId { get; init; }
}
