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
    /// <summary>The amount lies beyond what the table allows, or nobody's table stands behind it: the heads discuss it first.</summary>
    public bool BeyondTable { get; init; }

    /// <summary>Ids of the binding tables that were on offer; null in one that was stored before they were kept.</summary>
    public IReadOnlyList<string>? OfferedTables { get; init; }

    /// <summary>文号 of the document that published the table; null without one.</summary>
    public string? TableNumber { get; init; }

    /// <summary>The calculation as one paragraph; null without a table.</summary>
    public string? Paragraph { get; init; }

    /// <summary>The calculation as rows; empty without a table, and in one that was stored before they were kept.</summary>
    public IReadOnlyList<FineStep> Steps { get; init; } = [];

    /// <summary>Names of the factors that nobody knew, and that count at their mildest (ruling U10).</summary>
    public IReadOnlyList<string> Unknown { get; init; } = [];

    /// <summary>What the file knew of the circumstances then.</summary>
    public IReadOnlyList<Known> Known { get; init; } = [];

    /// <summary>Items of the lists for which it was lowered, as a paper says them.</summary>
    public IReadOnlyList<string> Grounds { get; init; } = [];

    /// <summary>Why the confirmed amount is not the table's; null where it is.</summary>
    public string? Deviation { get; init; }
    public DeviationApproval? Approval { get; init; }

    /// <summary>Percent of the adjustment; null in one that was stored before it was kept.</summary>
    public decimal? AdjustmentPercent { get; init; }

    /// <summary>The same facts under the other law, where the law has changed and a table decides.</summary>
    public OtherWeighing? OtherLaw { get; init; }

    /// <summary>How the amount stood out from like cases, and what the officer said to it; null where it did not, or nothing was said.</summary>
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

    /// <summary>What the file said to this factor, and to which other grade that led, if so.</summary>
    public string? Source { get; init; }
}
