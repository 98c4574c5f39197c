using System.IO.Compression;
using Qingjian.Platform.Files.Sheets;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Sheets;

/// <summary>Workbooks as other programs than Excel write them, and tables in Word files.</summary>
public sealed class OfficeFileTests
{
    private const string Usual =
            "http://schemas.openxmlformats.org/spreadsheetml/2006/main http://schemas.openxmlformats.org/officeDocument/2006/relationships",
        Strict = "http://purl.oclc.org/ooxml/spreadsheetml/main http://purl.oclc.org/ooxml/officeDocument/relationships";

    [Theory]
    [InlineData(Usual, "xl/", "true")]
    [InlineData(Usual, "xl/", "1")]
    [InlineData(Strict, "xl/", "1")]
    [InlineData(Usual, @"xl\", "true")]
    [InlineData(Usual, "XL/", "true")]
    [InlineData(Usual, "", "true")]
    public void A_workbook_gives_its_cells_errors_and_hidden_rows(string namespaces, string folder, string hidden)
    {
        var (main, links) = (namespaces.Split(' ')[0], namespaces.Split(' ')[1]);
        var slash = folder.EndsWith('\\') ? '\\' : '/';
        using var file = Pack(
            ("_rels/.rels", Link("officeDocument", $"{folder.Replace('\\', '/')}workbook.xml")),
            ($"{folder}workbook.xml", $"<workbook xmlns='{main}' xmlns:r='{links}'><sheets><sheet name='表' sheetId='1' r:id='a'/></sheets></workbook>"),
            ($"{folder}_rels{slash}workbook.xml.rels", Link("worksheet", "sheet1.xml")),
            (
                $"{folder}sheet1.xml",
                $"<worksheet xmlns='{main}'><cols><col min='1' max='1'/></cols><sheetData><row r='1'><c r='A1'><v>1</v></c><c r='B1' t='e'><v>#DIV/0!</v></c></row>"
                    + $"<row r='2' hidden='{hidden}'><c r='A2'><v>2</v></c></row></sheetData></worksheet>"
            )
        );
        SheetReader.Read(file).Try(out var rows, out var why).ShouldBeTrue(why?.Message);
        rows!.Select(row => (string.Join('|', row.Cells), row.Hidden)).ShouldBe([("1|#DIV/0!", false), ("2", true)]);

        string Link(string type, string target) =>
            $"<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'><Relationship Id='a' Type='{links}/{type}' Target='{target}'/></Relationships>";
    }

    [Fact]
    public void A_table_in_a_Word_file_has_its_title_its_merged_cells_and_only_the_words_that_are_shown()
    {
        const string raised = "<r><t>2.4×10</t></r><r><rPr><vertAlign w:val='superscript'/></rPr><t>3</t></r>",
            changed = "<del><r><delText>9</delText></r></del><ins><r><t>5</t></r></ins><r><rPr><vanish/></rPr><t>0</t></r>";
        using var file = PackWord(
            $"<p>{Run(new string('文', 80))}</p><p>{Run("进水监测结果")}</p><tbl><tr>{Cell(Run("点位"))}{Cell(Run("结果"), "<gridSpan w:val='2'/>")}{Cell(Run("备注"))}</tr>"
                + $"<tr>{Cell(Run("总排口"), "<vMerge w:val='restart'/>")}{Cell(raised)}{Cell(changed)}</tr><tr>{Cell("", "<vMerge/>")}{Cell(Run("7"))}</tr></tbl>"
        );
        SheetReader.ReadAll(file).Try(out var tables, out _).ShouldBeTrue();
        var table = tables.ShouldHaveSingleItem();
        table.Rows.Select(row => string.Join('|', row.Cells)).ShouldBe(["进水监测结果", "点位|结果||备注", "总排口|2.4×10³|5", "总排口|7"]);
        table.Merged.ShouldBe([new MergedCells(2, 1, 1, 2)]);

        static string Cell(string runs, string look = "") => $"<tc><tcPr>{look}</tcPr><p>{runs}</p></tc>";
    }

    [Fact]
    public void A_Word_file_without_a_table_says_so()
    {
        using var file = PackWord($"<p>{Run("通知")}</p>");
        SheetReader.ReadAll(file).Try(out _, out var why).ShouldBeFalse();
        why!.Message.ShouldContain("Word文档中没有表格");
    }

    [Fact]
    public void A_table_of_a_web_page_is_named_after_its_own_heading()
    {
        const string cells = "<tr><td>企业<tr><td><p>甲厂</p></table>";
        var page = $"<html><h2>水环境</h2><table>{cells}<table><caption>大气环境</caption>{cells}<table>{cells}";
        SheetReader.ReadAll(new MemoryStream(System.Text.Encoding.UTF8.GetBytes(page))).Try(out var tables, out _).ShouldBeTrue();
        tables!.Select(table => $"{table.Name}：{table.Rows[^1].Cell(0)}").ShouldBe(["表1 水环境：甲厂", "表2 大气环境：甲厂", "表3：甲厂"]);
    }

    [Theory]
    [InlineData("<div><b>进水</b>日报表</div><div>日期: 3月1日</div>")]
    [InlineData("<script>let title = '出水'</script><center>进水日报表<br>日期:\n 3月1日</center>")]
    [InlineData("<table><tr><td>进水日报表<td>日期: 3月1日</table>")]
    [InlineData("<table><tr><td>进水日报表<tr><td>日期: 3月1日")]
    public void The_lines_above_a_table_of_a_web_page_are_its_first_rows(string above)
    {
        var page = $"<html><h1>首页</h1><p>{new string('文', 80)}</p>{above}<table><tr><td>时间<tr><td>1</table>";
        SheetReader.ReadAll(new MemoryStream(System.Text.Encoding.UTF8.GetBytes(page))).Try(out var tables, out _).ShouldBeTrue();
        tables!.ShouldHaveSingleItem().Rows.Select(row => $"{row.Number} {row.Cell(0)}").ShouldBe(["1 进水日报表", "2 日期: 3月1日", "3 时间", "4 1"]);
    }

    private static string Run(string text) => $"<r><t>{text}</t></r>";

    private static MemoryStream PackWord(string body)
    {
        const string word = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";
        return Pack(("word/document.xml", $"<document xmlns='{word}' xmlns:w='{word}'><body>{body}</body></document>"));
    }

    private static MemoryStream Pack(params (string Name, string Xml)[] parts)
    {
        var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
            foreach (var (name, xml) in parts)
            {
                using var writer = new StreamWriter(zip.CreateEntry(name).Open());
                writer.Write(xml);
            }
        return file;
    }
}
