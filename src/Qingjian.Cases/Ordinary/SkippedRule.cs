namespace Qingjian.Cases.Ordinary;

/// <summary>A rule that version 0.1.0 let a step of a case skip, and that cannot be tested again afterwards. No new rows are written.</summary>
internal sealed class SkippedRule
{
    /// <summary>The id of the history step.</summary>
    public required string StepId { get; init; }

    /// <summary>The code of the rule, which no other rule of that step has.</summary>
    public required string Code { get; init; }
}
