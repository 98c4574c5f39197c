using System.Net;
using System.Xml;
using System.Xml.Linq;
using Qingjian.Evidence.Bundles;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Cases.Archiving;

/// <summary>Writes the description and the report of a package: as pages for an archivist, and as XML and CSV for the archive's software.</summary>
internal static class CatalogueFiles
{
    private const string ReportFileName = "检测报告.html";
    private static readonly string[] ShownFieldCodes = ["WJBH", "ZRZ", "TM", "RQ", "YS", "BZ"];

    public static IReadOnlyList<PlacedContent> BuildFiles(VolumeDescription volume, IReadOnlyList<PackageCheck> checks) =>
        [
            VolumePiece.CreateContent(ArchivePackage.Catalogue, WriteCatalogue(volume)),
            VolumePiece.CreateContent(ReportFileName, WriteReport(volume, checks)),
            VolumePiece.CreateContent("著录/著录.xml", WriteXml(volume, checks)),
            VolumePiece.CreateContent("著录/案卷级目录.csv", WriteCsv([volume.DescribeVolume()])),
            VolumePiece.CreateContent("著录/卷内文件级目录.csv", WriteCsv([.. volume.Pieces.Select(volume.DescribePiece)])),
        ];

    private static byte[] WriteCatalogue(VolumeDescription description)
    {
        var volume = description.Volume;
        List<(string Label, string? Text)> notes =
        [
            ("分类号", volume.ClassCode),
            ("立卷人", volume.ArchivedByName),
            ("归档日期", volume.ArchivedOn is { } day ? BeijingTime.InChinese(day) : null),
            ("打包时间", PaperWords.Of(description.At)),
            ("版本", volume.Edition > 0 ? $"第{volume.Edition + 1}版，含全部材料" : null),
            ("备考说明", volume.Remark),
        ];
        return WritePage(
            $"案卷目录 {volume.Number}",
            $"""
            {WriteFactTable(description.DescribeVolume().Select(field => (field.Label, (string?)field.Value)))}
            {string.Concat(description.Pieces.GroupBy(piece => piece.Item.Side, WriteSection))}
            <h2>卷内备考表</h2>{WriteFactTable(notes)}
            <p>请先把档案包全部解压，再点目录中的文件。检测结果见<a href="{ReportFileName}">检测报告</a>，供导入的目录数据在“著录”文件夹。</p>
            <p>其余文件用来证明本包没有被改动。请保管原始的 zip 文件，用 qj-verify 核验。</p>
            """
        );

        string WriteSection(bool side, IEnumerable<VolumePiece> pieces) =>
            $"<h2>{(side ? "副卷（内部材料，可能涉及举报人，不对外提供）" : "正卷")}</h2><table>"
            + Row("th", ["件号", .. ListShownFields(description.Pieces[0]).Select(field => field.Label), "文件"])
            + string.Concat(
                pieces.Select(piece =>
                    Row(
                        "td",
                        [
                            $"{piece.Ordinal}",
                            .. ListShownFields(piece).Select(field => EncodeHtml(field.Value)),
                            string.Join(' ', piece.Files.Select(WriteLink)),
                        ]
                    )
                )
            )
            + "</table>";

        IEnumerable<DescribedField> ListShownFields(VolumePiece piece) => description.DescribePiece(piece).Where(field => ShownFieldCodes.Contains(field.Code));
    }

    private static byte[] WriteReport(VolumeDescription volume, IReadOnlyList<PackageCheck> checks) =>
        WritePage(
            $"检测报告 {volume.Volume.Number}",
            $"""
            <p>{EncodeHtml(volume.Volume.Title)}，档案包第{volume.Volume.Edition + 1}版。{PaperWords.Of(volume.At)}由系统检测。</p>
            <table>{Row("th", ["类别", "项目", "结果", "说明"])}
            {string.Concat(
                checks.Select(check =>
                    Row("td", [WriteUnbroken(check.Quality), WriteUnbroken(check.Name), WriteUnbroken(check.Finding.InChinese()), EncodeHtml(check.Detail)])
                )
            )}
            </table>
            <p>检测项目由本系统设定，没有与 DA/T 70 逐项对照，不能代替档案机构的接收检测。</p>
            """
        );

    private static byte[] WriteXml(VolumeDescription volume, IReadOnlyList<PackageCheck> checks)
    {
        var root = new XElement(
            "案卷",
            new XAttribute("著录依据", "HJ 9—2022"),
            ToElements(volume.DescribeVolume()),
            volume.Pieces.Select(piece => new XElement(
                "文件",
                new XAttribute("卷别", piece.Item.Side ? "副卷" : "正卷"),
                new XAttribute("类别", piece.Item.Part.InChinese()),
                ToElements(volume.DescribePiece(piece)),
                piece.Item.Stamped is { } stamp
                    ? new XElement(
                        "用印",
                        new XAttribute("批准人", stamp.ApprovedByName),
                        new XAttribute("盖章人", stamp.KeeperName),
                        new XAttribute("时间", stamp.StampedAt.ToOffset(BeijingTime.Offset)),
                        stamp.SealName
                    )
                    : null,
                piece.Files.Select(file => new XElement("电子文件", new XAttribute("字节数", file.Size), new XAttribute("SHA256", file.Sha256), file.Path))
            )),
            checks.Select(check => new XElement(
                "检测",
                new XAttribute("类别", check.Quality),
                new XAttribute("项目", check.Name),
                new XAttribute("结果", check.Finding.InChinese()),
                check.Detail
            ))
        );
        using var bytes = new MemoryStream();
        root.Save(bytes);
        return bytes.ToArray();

        static IEnumerable<XElement> ToElements(IEnumerable<DescribedField> fields) =>
            fields.Select(field => new XElement(
                field.Code,
                string.Concat(field.Value.EnumerateRunes().Where(sign => !sign.IsBmp || XmlConvert.IsXmlChar((char)sign.Value)))
            ));
    }

    private static byte[] WriteCsv(IReadOnlyList<IReadOnlyList<DescribedField>> rows)
    {
        using var bytes = new MemoryStream();
        SheetExport.WriteCsv(
            bytes,
            [.. rows[0].Select((field, at) => new SheetColumn<IReadOnlyList<DescribedField>>(field.Label, row => row[at].Value))],
            rows
        );
        return bytes.ToArray();
    }

    private static byte[] WritePage(string title, string body) =>
        Encoding.UTF8.GetBytes(
            $$"""
            <!doctype html>
            <html lang="zh-CN"><meta charset="utf-8"><title>{{EncodeHtml(title)}}</title>
            <style>
            body { max-width: 1200px; margin: 24px auto; padding: 0 16px; font: 14px/1.6 sans-serif; }
            table { width: 100%; border-collapse: collapse; }
            th, td { padding: 4px 8px; border: 1px solid #999; text-align: left; }
            th { background: #f2f2f2; } th, span { white-space: nowrap; } th[scope=row] { width: 10em; }
            </style>
            <h1>{{EncodeHtml(title)}}</h1>
            {{body}}
            </html>
            """
        );

    private static string WriteFactTable(IEnumerable<(string Label, string? Text)> facts) =>
        "<table>"
        + string.Concat(
            facts
                .Where(fact => !string.IsNullOrEmpty(fact.Text))
                .Select(fact => $"<tr><th scope=\"row\">{fact.Label}</th><td>{EncodeHtml(fact.Text!)}</td></tr>")
        )
        + "</table>";

    private static string Row(string tag, IEnumerable<string> cells) => $"<tr>{string.Concat(cells.Select(cell => $"<{tag}>{cell}</{tag}>"))}</tr>\n";

    private static string WriteLink(PlacedContent file) =>
        $"<a href=\"{string.Join('/', file.Path.Split('/').Select(Uri.EscapeDataString))}\">{EncodeHtml(Path.GetExtension(file.Path)[1..].ToUpperInvariant())}</a>";

    private static string WriteUnbroken(string text) => $"<span>{EncodeHtml(text)}</span>";

    private static string EncodeHtml(string text) => WebUtility.HtmlEncode(text);
}
