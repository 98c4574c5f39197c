using System.Text.Json.Serialization;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>责令改正 (DOC15) with its own clock and re-inspection.</summary>
internal sealed record Rectification(string PaperId, string Content, DateOnly Due, DateTimeOffset IssuedAt)
{
    /// <summary>For an order that was made on site: id of the entity that its papers belong to.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SiteOrderId { get; init; }

    public DateOnly? ServedOn { get; init; }

    /// <summary>Beijing day for which the covert re-inspection is planned; never shown to the party.</summary>
    public DateOnly? PlannedOn { get; init; }
    public DateOnly? ReinspectedOn { get; init; }
    public ReinspectionFinding? Finding { get; init; }
    public string? FindingNote { get; init; }
    public string? ReinspectedByName { get; init; }
}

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
