using System.Globalization;
using System.IO.Compression;
using System.Security;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Sheets;

/// <summary>What a cell of a workbook shows is what is read. A format that is a number is a built-in one.</summary>
public sealed class ShownCellTests
{
    [Theory]
    [InlineData("31", 45783, "2025-05-06")]
    [InlineData("57", 45783, "2025年5月")]
    [InlineData("58", 46182, "6月9日")]
    [InlineData("32", 0.5625, "13:30:00")]
    [InlineData("55", 0.5625, "13:30:00")]
    [InlineData("46", 1, "24:00:00")]
    [InlineData("20", 1, "24:00:00")]
    [InlineData("[h]:mm", 1.5, "36:00:00")]
    [InlineData("22", 45328.99999994, "2024-02-07 00:00:00")]
    [InlineData("yyyy年m月d日", 45783, "2025-05-06")]
    [InlineData("[DBNum1][$-804]yyyy\"年\"m\"月\"d\"日\";@", 45783, "2025-05-06")]
    [InlineData("上午/下午h\"时\"mm\"分\";@", 0.625, "15:00:00")]
    [InlineData("0.00\"万元\"", 2.68, "2.68万元")]
    [InlineData("0\\.0,\"万元\"", 26800, "2.68万元")]
    [InlineData("0\".\"0000", 26800, "2.68")]
    [InlineData("#,##0,\"千元\"", 26800, "26.8千元")]
    [InlineData("[>=10000]0!.0,\"万\";0", 800, "800")]
    [InlineData("0.00\"L\"", 0.06, "0.06L")]
    [InlineData("\"<\"0.00", 0.06, "<0.06")]
    [InlineData("General\" μg/L\"", 5, "5 μg/L")]
    [InlineData("0\"%\"", 30, "30%")]
    [InlineData("10", 0.305, "30.5%")]
    [InlineData("4", 1234.567, "1234.567")]
    [InlineData("11", 24000, "24000")]
    [InlineData("12", 0.5, "0.5")]
    [InlineData("0.00_);[Red]\\(0.00\\)", -3, "-3")]
    [InlineData("_ \"¥\"* #,##0.00_ ;_ \"¥\"* \\-#,##0.00_ ;_ \"¥\"* \"-\"??_ ;_ @_ ", 0, "0")]
    [InlineData("[=1]\"是\";[=0]\"否\"", 0, "否")]
    [InlineData("\"DW\"000", 1, "DW001")]
    [InlineData("000000", 1234, "001234")]
    [InlineData("0000\\-00\\-00", 20250506, "2025-05-06")]
    public void A_cell(string format, double value, string shown) => Read(format, [value]).ShouldBe([shown]);

    [Fact]
    public void Hours_filled_down_over_midnight_end_the_day_unless_it_began_with_nought()
    {
        Read("20", [23 / 24.0, 1, 25 / 24.0, 2]).ShouldBe(["23:00:00", "24:00:00", "01:00:00", "24:00:00"]);
        Read("20", [0, 23 / 24.0, 1]).ShouldBe(["00:00:00", "23:00:00", "00:00:00"]);
        Read("31", [45783 - 1462], from1904: true).ShouldBe(["2025-05-06"]);
    }

    [Theory]
    [InlineData("chinese-dates.xls")]
    [InlineData("chinese-dates-from-1904.xls")]
    public void An_old_workbook_has_the_same_built_in_formats(string name)
    {
        using var file = File.OpenRead(Path.Combine(HostFixture.Repository, "tests", "Qingjian.Tests", "Platform", "Sheets", name));
        SheetReader.Read(file).Try(out var rows, out _).ShouldBeTrue();
        rows[0].Cells.ShouldBe(["2025-05-06", "2025年5月", "5月6日", "13:30:00"]);
    }

    [Fact]
    public void Any_moment_and_any_amount_come_out_as_they_are_shown()
    {
        var random = new Random(47);
        var moments = Enumerable.Range(0, 300).Select(_ => new DateTime(2015, 1, 1).AddHours(random.Next(100_000))).ToList();
        foreach (var format in new[] { "22", "yyyy年m月d日 h时", "0" })
            Read(format, [.. moments.Select(at => at.ToOADate() - random.NextDouble() * 1e-7)])
                .Select(text => UserInput.ReadMoment(text).Try(out var at, out _) ? at : default)
                .ShouldBe(moments, format);
        var amounts = Enumerable.Range(0, 300).Select(_ => random.Next(1, 100_000_000) / 100m).ToList();
        foreach (var (format, yuan) in new[] { ("4", 1), ("0.00\"万元\"", 10_000), ("0\\.0,\"万\"", 1), ("#,##0,\"千元\"", 1), ("\"¥\"#,##0\"元\"", 1) })
            Read(format, [.. amounts.Select(amount => (double)amount)])
                .Select(text => Amounts.Read(text, "元").Try(out var read, out _) ? read : -1)
                .ShouldBe(amounts.Select(amount => amount * yuan), format);
    }

    private static List<string> Read(string format, double[] column, bool from1904 = false)
    {
        const string main = "xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\"",
            links = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        var id = int.TryParse(format, CultureInfo.InvariantCulture, out var builtIn) && format.Length < 3 ? builtIn : 176;
        var rows = column.Select((value, at) => FormattableString.Invariant($"<row r=\"{at + 1}\"><c r=\"A{at + 1}\" s=\"1\"><v>{value:R}</v></c></row>"));
        (string Name, string Xml)[] parts =
        [
            (
                "workbook.xml",
                $"<workbook {main} xmlns:r=\"{links}\"><workbookPr date1904=\"{(from1904 ? 1 : 0)}\"/>"
                    + "<sheets><sheet name=\"表\" sheetId=\"1\" r:id=\"a\"/></sheets></workbook>"
            ),
            (
                "_rels/workbook.xml.rels",
                "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\">"
                    + $"<Relationship Id=\"a\" Type=\"{links}/worksheet\" Target=\"worksheets/sheet1.xml\"/>"
                    + $"<Relationship Id=\"b\" Type=\"{links}/styles\" Target=\"styles.xml\"/></Relationships>"
            ),
            (
                "styles.xml",
                $"<styleSheet {main}><numFmts><numFmt numFmtId=\"176\" formatCode=\"{SecurityElement.Escape(format)}\"/></numFmts>"
                    + $"<cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"{id}\" applyNumberFormat=\"1\"/></cellXfs></styleSheet>"
            ),
            ("worksheets/sheet1.xml", $"<worksheet {main}><sheetData>{string.Concat(rows)}</sheetData></worksheet>"),
        ];
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
            foreach (var (name, xml) in parts)
            {
                using var part = new StreamWriter(zip.CreateEntry($"xl/{name}").Open());
                part.Write(xml);
            }
        SheetReader.Read(file).Try(out var read, out var why).ShouldBeTrue(why?.Message);
        return [.. read.Select(row => row.Cell(0))];
    }
}
