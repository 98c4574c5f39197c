namespace Qingjian.Monitoring.Contract;

/// <summary>排放量 as it is counted now, measured and substituted together, within what the caller may see.</summary>
public interface IEmittedAmounts
{
    /// <summary>The sum of each enterprise that has amounts.</summary>
    Task<IReadOnlyList<EmittedSum>> SumByEnterprise(EmittedSlice slice, CancellationToken ct);

    /// <summary>The sum of each day that has amounts, in their order.</summary>
    /// <param name="slice">The factor, area and days.</param>
    /// <param name="enterpriseIds">Only these enterprises; null for all.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<EmittedDay>> SumByDay(EmittedSlice slice, IReadOnlyCollection<string>? enterpriseIds, CancellationToken ct);

    /// <summary>The sum of each outlet and factor of some enterprises, from one Beijing day to another, both included.</summary>
    Task<IReadOnlyList<OutletSum>> SumByOutlet(IReadOnlyCollection<string> enterpriseIds, DateOnly first, DateOnly last, CancellationToken ct);
}

/// <summary>What one outlet emitted of one factor.</summary>
/// <param name="Measured">In the valid hours, kg.</param>
/// <param name="Substituted">Substituted by rule for the other hours, kg.</param>
public sealed record OutletSum(string OutletId, string Factor, decimal Measured, decimal Substituted, int ValidHours, int StoppedHours);

/// <summary>Which amounts are asked for.</summary>
/// <param name="Factor">HJ 212 code.</param>
/// <param name="Division">Area: everything below it counts.</param>
/// <param name="From">First Beijing day.</param>
/// <param name="To">Last one.</param>
public sealed record EmittedSlice(string Factor, string Division, DateOnly From, DateOnly To);

/// <summary>What one enterprise emitted in one division.</summary>
public sealed record EmittedSum(string EnterpriseId, string Division, decimal Kilograms);

/// <summary>What was emitted on one day.</summary>
/// <param name="Substituted">The part of the sum that was substituted by rule, kg.</param>
/// <param name="Outlets">How many had an amount.</param>
public sealed record EmittedDay(DateOnly Day, decimal Kilograms, decimal Substituted, int Outlets);
