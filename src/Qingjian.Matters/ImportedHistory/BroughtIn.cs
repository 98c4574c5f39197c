using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.ImportedHistory;

internal enum PastKind
{
    [Label("处罚决定")]
    Decision,

    [Label("在办案件")]
    OpenCase,

    [Label("检查记录")]
    Inspection,

    [Label("信访举报")]
    Complaint,

    [Label("问题整改")]
    Problem,
}

/// <summary>历史导入: the row of a table from which a case, task, complaint or problem was made. The thing itself lies among its like, where every reader
/// finds it; this row knows it again in the next table, and lets it be corrected or taken back.</summary>
[SearchIndex(nameof(Number), nameof(PaperNumbers), nameof(Name))]
internal sealed class BroughtIn : ISearched, IVersioned
{
    /// <summary>That of the thing.</summary>
    [UnderSeal]
    public required string Id { get; init; }
    public PastKind Kind { get; init; }

    /// <summary>Tells it from the others of its kind.</summary>
    public string RowKey { get; set; } = "";
    public string Division { get; set; } = "";
    public string? EnterpriseId { get; set; }
    public string Number { get; set; } = "";

    /// <summary>The party, the enterprise or the place.</summary>
    public string Name { get; set; } = "";

    /// <summary>Beijing day of the decision, the filing, the visit, the receipt or the discovery.</summary>
    public DateOnly Day { get; set; }

    /// <summary>The name as it is compared.</summary>
    public string PartyKey { get; set; } = "";

    /// <summary>Credit code of an organisation, or the 组织机构代码 of nine symbols that became its symbols 9 to 17.</summary>
    public string? PartyCode { get; set; }

    /// <summary>Numbers of the papers that the row names, a line for each.</summary>
    public string PaperNumbers { get; set; } = "";

    /// <summary>The filled cells by the titles of their columns.</summary>
    [Encrypted("导入的历史记录")]
    public Dictionary<string, string> Cells { get; set; } = [];
    public required string ImportId { get; init; }

    /// <summary>The import that changed it last, and the cells before that; null and empty where none did, or a person has corrected it since.</summary>
    public string? CorrectedBy { get; set; }

    [Encrypted("导入的历史记录")]
    public Dictionary<string, string> FormerCells { get; set; } = [];
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }
    public long Version { get; set; }
}
