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

/// <summary>历史导入: the imported table row from which a case, task, complaint or problem was created. The entity itself is stored with the others of its type,
/// where every reader finds it. This row is used to recognise the entity in a later import, and to correct or withdraw it.</summary>
[SearchIndex(nameof(Number), nameof(PaperNumbers), nameof(Name))]
internal sealed class BroughtIn : ISearched, IVersioned
{
    /// <summary>The id of the imported entity.</summary>
    [UnderSeal]
    public required string Id { get; init; }
    public PastKind Kind { get; init; }

    /// <summary>The key that distinguishes the row from the others of its kind.</summary>
    public string RowKey { get; set; } = "";
    public string Division { get; set; } = "";
    public string? EnterpriseId { get; set; }
    public string Number { get; set; } = "";

    /// <summary>The party, the enterprise or the place.</summary>
    public string Name { get; set; } = "";

    /// <summary>Beijing day of the decision, the filing, the visit, the receipt or the discovery.</summary>
    public DateOnly Day { get; set; }

    /// <summary>The name, normalised for comparison.</summary>
    public string PartyKey { get; set; } = "";

    /// <summary>The credit code of an organisation, or the nine-character 组织机构代码 that became characters 9 to 17 of that code.</summary>
    public string? PartyCode { get; set; }

    /// <summary>Numbers of the papers that the row names, a line for each.</summary>
    public string PaperNumbers { get; set; } = "";

    /// <summary>The filled cells by the titles of their columns.</summary>
    [Encrypted("导入的历史记录")]
    public Dictionary<string, string> Cells { get; set; } = [];
    public required string ImportId { get; init; }

    /// <summary>The import that last changed the row, and the cells before that change; null and empty if no import changed it, or if a person has corrected it
    /// since.</summary>
    public string? CorrectedBy { get; set; }

    [Encrypted("导入的历史记录")]
    public Dictionary<string, string> FormerCells { get; set; } = [];
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }
    public long Version { get; set; }
}
