namespace Qingjian.Cases.Transfers;

/// <summary>The kinds of material that accompany a transfer.</summary>
internal enum TransferMaterial
{
    [Label("案件调查报告")]
    Report,

    [Label("现场检查（勘察）笔录")]
    Record,

    [Label("调查询问笔录")]
    Interview,

    [Label("现场勘验图")]
    Sketch,

    [Label("采样记录单")]
    Sampling,

    [Label("涉案物品清单")]
    Goods,

    [Label("现场照片、录音录像")]
    Pictures,

    [Label("监测、检验报告和认定意见")]
    Findings,

    [Label("行政处罚决定书")]
    Decision,

    [Label("涉案证据材料")]
    Evidence,

    [Label("移送文书和其他材料")]
    Other,
}

/// <summary>Where an enclosure is stored.</summary>
internal enum EnclosureKind
{
    /// <summary>An issued paper.</summary>
    Paper,

    /// <summary>The sealed record of a visit.</summary>
    Record,

    /// <summary>The file of a piece of evidence.</summary>
    File,

    /// <summary>A file that was added for the transfer.</summary>
    Upload,

    /// <summary>Evidence without a file, which is handed over in kind.</summary>
    Listed,

    /// <summary>No material: the enclosure's name states why there is none.</summary>
    Excuse,
}

/// <param name="Id">Of the paper, record or file; empty where there is nothing to open.</param>
/// <param name="Sha256">Digest of what was handed over, where it has one.</param>
internal sealed record Enclosure(TransferMaterial Material, EnclosureKind Kind, string Id, string Name, string? Sha256)
{
    public static Enclosure Of(TransferMaterial material, Paper paper) =>
        new(material, EnclosureKind.Paper, paper.Id, $"《{paper.Title}》{paper.Number}", paper.DocxSha256);

    public static Enclosure Of(TransferMaterial material, StoredFile file) => new(material, EnclosureKind.Upload, file.Id, file.Name, file.Sha256);
}
