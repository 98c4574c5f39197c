using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;
using static Qingjian.Exchange.Workbooks.BookPackage;

namespace Qingjian.Exchange.Workbooks;

/// <summary>Somebody else's workbook, opened to be filled in. Only values, formulas, the format of dates and the places of rows are changed, so that
/// whatever else its author's program wrote stays as it is.</summary>
internal sealed class FormBook
{
    public const int MaxBytes = 5 << 20;
    private const int MaxUnpacked = 20 << 20,
        MaxParts = 500,
        MaxSheets = 20,
        MaxRows = 1000,
        MaxColumns = 100,
        MaxCells = 20_000;

    private FormBook(BookPackage package)
    {
        Package = package;
        var texts = LoadRelated("sharedStrings")?.Elements(Main + "si").Select(BookSheet.ReadText).ToList() ?? [];
        var styles = new BookStyles(LoadRelated("styles"), (bool?)Root.Element(Main + "workbookPr")?.Attribute("date1904") ?? false);
        var parts = package.ListRelated(Workbook, "worksheet").DistinctBy(link => link.Part).ToDictionary();
        Sheets =
        [
            .. from sheet in Root.Elements(Main + "sheets").Elements().DistinctBy(GetLinkId)
            where parts.ContainsKey(GetLinkId(sheet))
            select new BookSheet((string?)sheet.Attribute("name") ?? "", parts[GetLinkId(sheet)], package, texts, styles)
            {
                IsHidden = (string?)sheet.Attribute("state") is "hidden" or "veryHidden",
            },
        ];

        XElement? LoadRelated(string kind) => package.Load(package.ListRelated(Workbook, kind).Select(link => link.Part).FirstOrDefault());
        static string GetLinkId(XElement sheet) => sheet.Attributes().FirstOrDefault(each => each.Name.LocalName == "id")?.Value ?? "";
    }

    public static Refusal TooLarge => Refusal.Of("form-too-large", $"文件超过{MaxBytes >> 20} MB，或解压后过大。请删去图片和不需要的工作表后重新上传。");

    public BookPackage Package { get; }
    public IReadOnlyList<BookSheet> Sheets { get; }
    public XElement Root => Package.Load(Workbook)!;

    /// <param name="content">It must be able to seek.</param>
    public static Outcome<FormBook> Open(Stream content)
    {
        if (content.Length > MaxBytes)
            return TooLarge;
        try
        {
            if (SheetKind.CheckIsTable(content) is { } otherKind)
                return otherKind;
            if (!SheetKind.IsZip(content))
                return RefuseFormat("该文件是xls、et、csv等格式，或设有打开密码，无法原样填回。");
            using var zip = new ZipArchive(content, ZipArchiveMode.Read, leaveOpen: true);
            if (zip.Entries.Count > MaxParts || zip.Entries.Sum(entry => (double)entry.Length) > MaxUnpacked)
                return TooLarge;
            if (zip.GetEntry(Workbook) is null || zip.GetEntry("xl/vbaProject.bin") is not null)
                return RefuseFormat("该文件带有宏，或是二进制工作簿。");
            var book = new FormBook(new(zip));
            return book.CheckSize() is { } refusal ? refusal : book;
        }
        catch (Exception fault) when (fault is XmlException or InvalidDataException or IOException or FormatException or OverflowException or ArgumentException)
        {
            return RefuseFormat("文件已损坏，无法读取。");
        }
    }

    public byte[] Save()
    {
        // The list of formulas in their order of calculation is out of date, and office programs make a new one.
        Package.RemoveRelated(Workbook, "calcChain");
        Root.Element(Main + "calcPr")?.SetAttributeValue("fullCalcOnLoad", 1);
        return Package.Save();
    }

    private Refusal? CheckSize()
    {
        if (!Sheets.Any(sheet => sheet is { IsHidden: false, Rows: > 0 }))
            return RefuseFormat("文件中没有可填写的工作表。");
        var isTooLarge =
            Sheets.Count > MaxSheets
            || Sheets.Any(sheet => sheet.Rows > MaxRows || sheet.Columns > MaxColumns)
            || Sheets.Sum(sheet => sheet.Rows * sheet.Columns) > MaxCells;
        return isTooLarge
            ? Refusal.Of(
                "form-too-large",
                $"表格过大：最多{MaxSheets}个工作表，每个{MaxRows}行、{MaxColumns}列，共{MaxCells}格。请删去多余的空行后重新上传，填写明细时会自动加行。"
            )
            : null;
    }

    private static Refusal RefuseFormat(string reason) =>
        Refusal.Of("form-format", $"{reason}请用Excel或WPS打开，点击“另存为”，文件类型选xlsx（不设密码），再重新上传。");
}
