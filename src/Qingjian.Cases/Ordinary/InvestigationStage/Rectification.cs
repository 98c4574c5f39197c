using System.Text.Json.Serialization;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>责令改正 (DOC15) with its own clock and re-inspection.</summary>
internal sealed record Rectification(string PaperId, string Content, DateOnly Due, DateTimeOffset IssuedAt)
{
    /// <summary>For an order that was made on site: id of the entity that its papers belong to.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SiteOrderId { get; init; }

    /// <summary>Whether the order demands that the act stop at once; null for an order that was stored before this was recorded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? AtOnce { get; init; }

    /// <summary>What the party reported before the re-inspection; null if it reported nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<CorrectionReport>? Reports { get; init; }

    public DateOnly? ServedOn { get; init; }

    /// <summary>The last day of the running clock of the re-inspection, for the inbox.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? ReinspectBy { get; init; }

    /// <summary>Beijing day for which the covert re-inspection is planned; never shown to the party.</summary>
    public DateOnly? PlannedOn { get; init; }
    public DateOnly? ReinspectedOn { get; init; }
    public ReinspectionFinding? Finding { get; init; }
    public string? FindingNote { get; init; }
    public string? ReinspectedByName { get; init; }

    /// <summary>Whether the re-inspection found the act continuing while the term that the order granted still ran, which is no refusal.</summary>
    public bool WasFoundWithinTerm() => this is { Finding: ReinspectionFinding.Continuing, AtOnce: false } && ServedOn < Due && ReinspectedOn <= Due;

    /// <summary>Whether the re-inspection found 拒不改正 (按日办法 art 13).</summary>
    public bool IsDefied() => Finding is ReinspectionFinding.Continuing or ReinspectionFinding.Refused && !WasFoundWithinTerm();
}

/// <summary>The party's own report that it has corrected the violation (按日办法 art 11).</summary>
/// <param name="On">Beijing day on which the agency received it.</param>
internal sealed record CorrectionReport(DateOnly On, string Text, IReadOnlyList<string> FileIds);

internal enum ReinspectionFinding
{
    [Label("已改正")]
    Corrected,

    [Label("违法行为仍在继续")]
    Continuing,

    [Label("已停止排放、停产或者关闭")]
    Stopped,

    [Label("拒绝、阻挠复查")]
    Refused,
}
