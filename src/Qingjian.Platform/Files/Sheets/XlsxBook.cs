using System.IO.Packaging;
using System.Xml;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Spreadsheet;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Writes an xlsx file row by row: memory does not grow with the rows. Text is typed as text, numbers as numbers; never a formula.</summary>
public sealed class XlsxBook : IDisposable
{
    /// <summary>Media type of xlsx.</summary>
    public const string MediaType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private const string Main = "application/vnd.openxmlformats-officedocument.spreadsheetml.";
    private const string Relation = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/";
    private const uint A4 = 9;

    private readonly Package package;
    private readonly List<SheetPlan> sheets = [];
    private readonly Dictionary<string, PackagePart> parts = [];

    /// <summary>Begins a file. The stream must be able to seek; it stays open.</summary>
    public XlsxBook(Stream target)
    {
        // Write access only: a package opened for reading too (which SpreadsheetDocument asks for) would hold every sheet in memory until the end.
        package = Package.Open(target, FileMode.Create, FileAccess.Write);
        WritePart("styles.xml", "styles+xml", writer => Write(writer, XlsxStyles.BuildStylesheet()));
    }

    /// <summary>Writes one sheet.</summary>
    public void Add(SheetPlan plan, IEnumerable<IReadOnlyList<SheetCell>> rows)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(rows);
        sheets.Add(plan);
        WritePart($"worksheets/sheet{sheets.Count}.xml", "worksheet+xml", writer =>
        {
            Open(writer, new Worksheet());
            if (plan.OnePageWide)
                Write(writer, new SheetProperties(new PageSetupProperties { FitToPage = true }));
            if (plan.FrozenRows > 0 || plan.FrozenColumns > 0)
                Write(writer, BuildFrozenPanes(plan));
            Write(
                writer,
                new Columns(
                    plan.Widths.Select(
                        (width, at) =>
                            new Column
                            {
                                Min = (uint)at + 1,
                                Max = (uint)at + 1,
                                Width = width,
                                CustomWidth = true,
                            }
                    )
                )
            );
            Open(writer, new SheetData());
            var rowWriter = new XlsxRows(writer);
            foreach (var row in rows)
                rowWriter.Write(row);
            writer.WriteEndElement();
            if (plan.FilterRow is { } heads)
                Write(writer, new AutoFilter { Reference = $"A{heads}:{ToColumnLetters(plan.Widths.Count - 1)}{Math.Max(heads, rowWriter.Count)}" });
            if (plan.WideRows.Count > 0 && plan.Widths.Count > 1)
                Write(
                    writer,
                    new MergeCells(plan.WideRows.Select(row => new MergeCell { Reference = $"A{row}:{ToColumnLetters(plan.Widths.Count - 1)}{row}" }))
                );
            if (plan.Rules.Count > 0)
                Write(writer, Rules(plan));
            if (plan.OnePageWide)
                Write(
                    writer,
                    new PageSetup
                    {
                        PaperSize = A4,
                        Orientation = OrientationValues.Landscape,
                        FitToWidth = 1,
                        FitToHeight = 0,
                    }
                );
            if (plan.Chart is not null)
                Write(writer, new Drawing { Id = "rId1" });
            writer.WriteEndElement();
        });
        if (plan.Chart is { } chart)
            DrawChart(chart, plan.Widths.Count + 1);
    }

    /// <summary>A, B, … Z, AA: the letters of a column from 0.</summary>
    public static string ToColumnLetters(int index)
    {
        var letters = "";
        for (var rest = index + 1; rest > 0; rest = (rest - 1) / 26)
            letters = (char)('A' + (rest - 1) % 26) + letters;
        return letters;
    }

    /// <summary>Writes the list of sheets and closes the file.</summary>
    public void Dispose()
    {
        WritePart("workbook.xml", "sheet.main+xml", writer =>
        {
            Open(writer, new Workbook());
            Write(
                writer,
                new DocumentFormat.OpenXml.Spreadsheet.Sheets(
                    sheets.Select(
                        (sheet, at) =>
                            new Sheet
                            {
                                Name = sheet.Name,
                                SheetId = (uint)at + 1,
                                Id = $"rId{at + 1}",
                                State = sheet.Hidden ? SheetStateValues.Hidden : null,
                            }
                    )
                )
            );
            writer.WriteEndElement();
        });
        var book = new Uri("/xl/workbook.xml", UriKind.Relative);
        package.CreateRelationship(book, TargetMode.Internal, Relation + "officeDocument", "rId1");
        var part = parts["workbook.xml"];
        for (var at = 0; at < sheets.Count; at++)
            part.CreateRelationship(
                new Uri($"/xl/worksheets/sheet{at + 1}.xml", UriKind.Relative),
                TargetMode.Internal,
                Relation + "worksheet",
                $"rId{at + 1}"
            );
        part.CreateRelationship(new Uri("/xl/styles.xml", UriKind.Relative), TargetMode.Internal, Relation + "styles", $"rId{sheets.Count + 1}");
        package.Close();
    }

    private void WritePart(string name, string kind, Action<XmlWriter> write)
    {
        var part = package.CreatePart(new Uri("/xl/" + name, UriKind.Relative), Main + kind, CompressionOption.Fast);
        parts[name] = part;
        using var content = part.GetStream(FileMode.Create, FileAccess.Write);
        using var writer = XmlWriter.Create(content);
        write(writer);
    }

    private void DrawChart(SheetChart chart, int column)
    {
        const string schemas = "http://schemas.openxmlformats.org/drawingml/2006/";
        var frame = $"""
            <wsDr xmlns="{schemas}spreadsheetDrawing" xmlns:a="{schemas}main" xmlns:c="{schemas}chart" xmlns:r="{Relation.TrimEnd('/')}"><oneCellAnchor>
            <from><col>{column}</col><colOff>0</colOff><row>{chart.Row}</row><rowOff>0</rowOff></from><ext cx="5760000" cy="3240000"/>
            <graphicFrame><nvGraphicFramePr><cNvPr id="2" name="图表"/><cNvGraphicFramePr/></nvGraphicFramePr>
            <xfrm><a:off x="0" y="0"/><a:ext cx="0" cy="0"/></xfrm>
            <a:graphic><a:graphicData uri="{schemas}chart"><c:chart r:id="rId1"/></a:graphicData></a:graphic></graphicFrame><clientData/></oneCellAnchor></wsDr>
            """;
        AddChildPart(
            AddChildPart(parts[$"worksheets/sheet{sheets.Count}.xml"], "drawing", "drawing", Encoding.UTF8.GetBytes(frame)),
            "chart",
            "drawingml.chart",
            chart.Xml
        );
    }

    // Adds a part as the only child of its kind under another part.
    private PackagePart AddChildPart(PackagePart parent, string name, string kind, byte[] xml)
    {
        var address = new Uri($"/xl/{name}s/{name}{sheets.Count}.xml", UriKind.Relative);
        var part = package.CreatePart(address, $"application/vnd.openxmlformats-officedocument.{kind}+xml", CompressionOption.Fast);
        using (var content = part.GetStream(FileMode.Create, FileAccess.Write))
            content.Write(xml);
        parent.CreateRelationship(PackUriHelper.GetRelativeUri(parent.Uri, address), TargetMode.Internal, Relation + name, "rId1");
        return part;
    }

    private static void Open(XmlWriter writer, OpenXmlElement element) => writer.WriteStartElement(element.Prefix, element.LocalName, element.NamespaceUri);

    private static void Write(XmlWriter writer, OpenXmlElement element) => element.WriteTo(writer);

    private static SheetViews BuildFrozenPanes(SheetPlan plan) =>
        new(
            new SheetView(
                new Pane
                {
                    VerticalSplit = plan.FrozenRows > 0 ? plan.FrozenRows : null,
                    HorizontalSplit = plan.FrozenColumns > 0 ? plan.FrozenColumns : null,
                    TopLeftCell = ToColumnLetters(plan.FrozenColumns) + (plan.FrozenRows + 1).ToString(CultureInfo.InvariantCulture),
                    ActivePane =
                        plan.FrozenColumns == 0 ? PaneValues.BottomLeft
                        : plan.FrozenRows == 0 ? PaneValues.TopRight
                        : PaneValues.BottomRight,
                    State = PaneStateValues.Frozen,
                }
            )
            {
                WorkbookViewId = 0U,
            }
        );

    private static DataValidations Rules(SheetPlan plan) =>
        new(
            plan.Rules.Select(rule =>
            {
                var range = $"{ToColumnLetters(rule.Column)}{rule.FirstRow}:{ToColumnLetters(rule.Column)}{50_000}";
                var validation = new DataValidation
                {
                    SequenceOfReferences = new ListValue<StringValue> { InnerText = range },
                    AllowBlank = true,
                    ShowInputMessage = true,
                    Prompt = rule.Hint.Length > 250 ? rule.Hint[..250] : rule.Hint,
                };
                if (rule.Choices is not null)
                {
                    (validation.Type, validation.ShowErrorMessage, validation.ErrorTitle, validation.Error) = (
                        DataValidationValues.List,
                        !rule.Open,
                        "不在选项中",
                        "请从下拉列表中选择。"
                    );
                    validation.Append(new Formula1(rule.Choices));
                }
                return validation;
            })
        );
}
