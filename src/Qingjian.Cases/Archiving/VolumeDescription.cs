using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Archiving;

/// <summary>One field of a catalogue of HJ 9-2022.</summary>
/// <param name="Code">字段名.</param>
/// <param name="Most">字段长度; null for a number.</param>
/// <param name="Value">Empty where nobody wrote one.</param>
internal sealed record DescribedField(string Code, string Label, int? Most, bool Required, string Value);

/// <summary>著录: a volume by table 1 of HJ 9-2022, and its pieces by table 2. Optional fields of which the program knows nothing are left out.</summary>
internal sealed record VolumeDescription(CaseVolume Volume, Case Case, ArchiveFonds? Fonds, IReadOnlyList<VolumePiece> Pieces, DateTimeOffset At)
{
    public int Pages => Pieces.Sum(piece => piece.Pages ?? 0);

    public IReadOnlyList<DescribedField> DescribeVolume() =>
        [
            new("DH", "档号", 40, Required: true, Volume.Number),
            new("AJTM", "案卷题名", 200, Required: true, $"{Case.Agency.Name}关于{Volume.Title}的案卷"),
            new("YS", "总页数", Most: null, Required: true, $"{Pages}"),
            new("BGQX", "保管期限", 4, Required: true, Volume.Term.InChinese()),
            new("BZ", "备注", 80, Required: false, $"{Volume.CaseNumber}；档案包第{Volume.Edition + 1}版"),
            new("QZRQ", "起止日期", 20, Required: true, $"{FormatDay(Pieces.Min(piece => piece.Item.Day))}-{FormatDay(Pieces.Max(piece => piece.Item.Day))}"),
            new("JS", "件数", Most: null, Required: true, $"{Pieces.Count}"),
            new("DAGSDH", "档案馆（室）代号", 10, Required: false, Fonds?.ArchiveCode ?? ""),
        ];

    public IReadOnlyList<DescribedField> DescribePiece(VolumePiece piece) =>
        [
            new("DH", "档号", 40, Required: true, FormattableString.Invariant($"{Volume.Number}-{piece.Ordinal:000}")),
            new("WJBH", "文件编号", 40, Required: true, piece.Item.Number ?? ""),
            // The standard's sign for an author who is not known (9.1.3.4).
            new("ZRZ", "责任者", 50, Required: true, piece.Item.By.Length > 0 ? piece.Item.By : "□□□"),
            new("TM", "文件题名", 200, Required: true, piece.Item.Title),
            new("RQ", "日期", 8, Required: true, FormatDay(piece.Item.Day)),
            new("YS", "页数", Most: null, Required: true, $"{piece.Pages}"),
            new("BZ", "备注", 80, Required: false, string.Join('；', ListRemarks(piece))),
            new("BGQX", "保管期限", 4, Required: true, Volume.Term.InChinese()),
            new(
                "GB",
                "稿本",
                20,
                Required: true,
                piece.Seal is not null || piece.Item.SignedScans.Count > 0 ? "正本"
                    : piece.Item.Docx is not null ? "定稿"
                    : ""
            ),
            new("FLH", "分类号", 20, Required: false, Volume.ClassCode),
        ];

    private static IEnumerable<string> ListRemarks(VolumePiece piece)
    {
        if (piece.Item.Side)
            yield return "副卷";
        if (piece.Item.Docx is not null)
            yield return piece.Seal is null ? "无电子印章" : $"电子印章：{piece.Seal}";
        else
            yield return "日期系提取或收到日期";
        if (piece.Item.SignedScans.Count > 0)
            yield return "纸质签章件的扫描件";
        if (piece.Blanked)
            yield return "已隐去拍摄位置，原件存于办案系统";
        if (piece.Opens == false)
            yield return "无法打开";
    }

    private static string FormatDay(DateOnly day) => day.ToString("yyyyMMdd", CultureInfo.InvariantCulture);
}
