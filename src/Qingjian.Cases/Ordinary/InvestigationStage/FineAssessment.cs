using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>裁量: a calculated suggestion and the amount a person confirmed, frozen with its inputs.</summary>
internal sealed record FineAssessment(
    string TableId,
    string TableTitle,
    string TableDigest,
    bool ExampleOnly,
    IReadOnlyList<FactorChoice> Choices,
    IReadOnlyList<string> Working,
    Money? Suggested,
    string Adjustment,
    Money Confirmed,
    string Reason,
    string ByName,
    DateTimeOffset At
)
{
    /// <summary>Whether the amount exceeds what the table allows, or no table supports it. The heads must then discuss it first.</summary>
    public bool BeyondTable { get; init; }

    /// <summary>Ids of the binding tables that were available; null in an assessment stored before this property existed.</summary>
    public IReadOnlyList<string>? OfferedTables { get; init; }

    /// <summary>文号 of the document that published the table; null without one.</summary>
    public string? TableNumber { get; init; }

    /// <summary>The calculation as one paragraph; null without a table.</summary>
    public string? Paragraph { get; init; }

    /// <summary>The calculation as rows; empty without a table, and in an assessment stored before this property existed.</summary>
    public IReadOnlyList<FineStep> Steps { get; init; } = [];

    /// <summary>Names of the factors that nobody knew, and that count at their mildest (ruling U10).</summary>
    public IReadOnlyList<string> Unknown { get; init; } = [];

    /// <summary>The circumstances known from the case file at the time.</summary>
    public IReadOnlyList<Known> Known { get; init; } = [];

    /// <summary>The leniency items for which the fine was reduced, in the wording of a paper.</summary>
    public IReadOnlyList<string> Grounds { get; init; } = [];

    /// <summary>Why the confirmed amount differs from the table's; null if it does not.</summary>
    public string? Deviation { get; init; }
    public DeviationApproval? Approval { get; init; }

    /// <summary>Percent of the adjustment; null in an assessment stored before this property existed.</summary>
    public decimal? AdjustmentPercent { get; init; }

    /// <summary>The same facts under the other law, where the law has changed and a table decides.</summary>
    public OtherWeighing? OtherLaw { get; init; }

    /// <summary>How the amount stood out from similar cases, with the officer's explanation in the next property; null if it did not stand out, or no
    /// explanation was given.</summary>
    public string? Outlier { get; init; }
    public string? OutlierReason { get; init; }

    /// <summary>A head has to approve the deviation; what goes beyond the table the heads discuss instead.</summary>
    public bool AwaitsApproval => Deviation is not null && !BeyondTable && Approval is null;
}

internal sealed record DeviationApproval(string Opinion, string ByName, DateTimeOffset At);

/// <summary>A factor as chosen, and the evidence that proves it.</summary>
internal sealed record FactorChoice(string FactorId, string FactorName, string OptionId, string OptionText, decimal Percent, IReadOnlyList<string> EvidenceIds)
{
    /// <summary>Its value in a formula; null in a table of percents.</summary>
    public decimal? Grade { get; init; }

    /// <summary>What the case file showed about this factor, and the grade that this implied if it differs from the chosen grade.</summary>
    public string? Source { get; init; }
}
