using System.IO.Compression;
using System.Xml.Linq;
using ClosedXML.Excel;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using Qingjian.Exchange.Forms.Received;
using Qingjian.Exchange.Workbooks;
using Qingjian.Platform.Core.Datasets;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange.Workbooks;

public sealed class FormBookTests
{
    [Fact]
    public void A_longer_list_moves_the_rows_below_and_totals_merges_and_print_area_follow()
    {
        var empty = CityForms.Save(CityForms.AddCaseList);
        var book = Open(empty);
        var sheet = book.Sheets[0];

        new RowInsertion(book, sheet, first: 5, last: 7, added: 2).Apply();
        foreach (var row in Enumerable.Range(5, 5))
        {
            sheet.SetValue(row, 2, "=1+1_x0041_");
            sheet.SetValue(row, 6, row + 0.5m);
        }
        Recalculation.Run(book).ShouldBeEmpty();
        var file = book.Save();

        var (list, summary) = (Open(file).Sheets[0], Open(file).Sheets[1]);
        (list.FindFormula(10, 6)!.Value, list.GetValue(10, 6)).ShouldBe(("SUM(F5:F9)", 37.5));
        (list.FindFormula(9, 7)!.Value, list.GetValue(10, 7)).ShouldBe(("IF(F9=\"\",\"\",F9*10000)", 375_000d));
        (summary.GetValue(2, 2), summary.GetValue(3, 2)).ShouldBe((5d, 37.5));
        (list.GetValue(9, 2), list.FindFormula(9, 2)).ShouldBe(("=1+1_x0041_", null));
        $"{list.GetArea(9, 9)} {list.GetArea(10, 1)} {list.GetArea(11, 1)}".ShouldBe("I9:J9 A10:E10 A11:J11");
        using var read = new XLWorkbook(new MemoryStream(file));
        read.Worksheet(1).PageSetup.PrintAreas.Single().RangeAddress.ToStringRelative().ShouldBe("A1:J11");
        read.Worksheet(1).DataValidations.Single().Ranges.Single().RangeAddress.ToStringRelative().ShouldBe("H5:H9");
        ReadPart(file, "xl/styles.xml").ToString().ShouldBe(ReadPart(empty, "xl/styles.xml").ToString());
        DescribeSettings(file).ShouldBe(DescribeSettings(empty));
        using var package = SpreadsheetDocument.Open(new MemoryStream(file), false);
        new OpenXmlValidator().Validate(package).Select(fault => fault.Description).ShouldBeEmpty();

        static IEnumerable<string> DescribeSettings(byte[] workbook) =>
            ReadPart(workbook, "xl/worksheets/sheet1.xml")
                .Elements()
                .Where(each => each.Name.LocalName is "cols" or "pageSetup" or "pageMargins" or "sheetPr")
                .Select(each => each.ToString());
    }

    [Theory]
    [InlineData("SUM(B2)", "SUM(B2:B4)")]
    [InlineData("SUM($B$2:$B$2)+B9", "SUM($B$2:$B$4)+B11")]
    [InlineData("LOG10(B9)&\"B9\"", "LOG10(B11)&\"B9\"")]
    [InlineData("SUM(C:C)+SUM(9:9)+其他!B9", "SUM(C:C)+SUM(11:11)+其他!B9")]
    public void References_follow_a_block_of_one_row(string before, string after)
    {
        var book = Open(
            CityForms.Save(empty =>
            {
                empty.AddWorksheet("表").Cell("B3").FormulaA1 = before;
                empty.AddWorksheet("其他");
            })
        );
        new RowInsertion(book, book.Sheets[0], first: 2, last: 2, added: 2).Apply();
        book.Sheets[0].FindFormula(5, 2)!.Value.ShouldBe(after);
    }

    [Fact]
    public void Shared_formulas_are_calculated_and_one_that_cannot_be_keeps_no_old_result()
    {
        var book = Open(
            WithCells(
                """
                <row><c><v>2</v></c><c><f t="shared" si="0" ref="B1:B2">A1*$A$1</f><v>0</v></c><c><f>WPSONLY(A1)</f><v>0</v></c><c><f>A1/0</f></c></row>
                <row><c><v>3</v></c><c><f t="shared" si="0"/><v>0</v></c><c><f>C1+1</f><v>1</v></c><c/><c><f>SUM(B:B)</f></c></row>
                """
            )
        );
        Recalculation.Run(book).ShouldBe(["表!C1", "表!C2"]);
        var sheet = book.Sheets[0];
        (sheet.GetValue(2, 2), sheet.GetValue(2, 5), sheet.GetValue(1, 4), sheet.GetValue(1, 3)).ShouldBe((6d, 10d, "#DIV/0!", null));
        Recalculation.Run(Open(WithCells("<row><c><f>B1+1</f><v>0</v></c><c><f>A1</f><v>0</v></c></row>"))).ShouldBe(["表!A1", "表!B1"]);
    }

    [Fact]
    public void Other_formats_damaged_files_and_large_ones_are_refused_with_what_to_do()
    {
        byte[] oldOffice = [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1, .. new byte[600]];
        byte[][] unreadable = [oldOffice, [], "a,b"u8.ToArray(), CityForms.Save(CityForms.AddMonthly)[..2000], WithCells("<row><c><v>x</v></c></row>")];
        foreach (var file in unreadable)
            Refuse(file).ShouldContain("文件类型选xlsx");
        Refuse("%PDF-1.7"u8.ToArray()).ShouldContain("PDF");
        Refuse(new byte[FormBook.MaxBytes + 1]).ShouldContain("超过5 MB");
        Refuse(WithCells(new(' ', 21 << 20))).ShouldContain("解压后过大");
        Refuse(WithCells("""<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>""")).ShouldContain("表格过大");

        static string Refuse(byte[] file) => FormBook.Open(new MemoryStream(file)).Try(out _, out var why) ? "opened" : why.Message;
    }

    [Theory]
    [InlineData("填报单位（盖章）：", "填报单位（盖章）：{单位}")]
    [InlineData("填报单位：      （盖章）", "填报单位：{单位}  （盖章）")]
    [InlineData("填表人：________联系电话：", "填表人：{填报人}  联系电话：{联系电话}")]
    [InlineData("填报时间：20  年  月  日", "填报时间：{填报日期}")]
    [InlineData("统计时段：   年  月  日至   年  月  日", "统计时段：{期间}")]
    [InlineData("统计时间：  月  日—  月  日", "统计时间：{期间}")]
    [InlineData("统计期间：    年第   季度", "统计期间：{年}年第{季度}季度")]
    [InlineData("统计时间：  2026年1-  月", "统计时间：  2026年1-{月}月")]
    [InlineData("XX年XX月执法情况", "{年}年{月}月执法情况")]
    [InlineData("2026年1-  月", "2026年1-{月}月")]
    [InlineData("负责人签字：      年  月  日", null)]
    [InlineData("联系人：张三  联系电话：12345678", null)]
    public void Gaps_in_the_head_get_names_and_what_is_written_or_signed_stays(string line, string? proposed) => HeadText.Propose(line).ShouldBe(proposed);

    [Fact]
    public void A_title_narrows_the_figures_and_what_cannot_be_narrowed_is_left_to_the_clerk()
    {
        var proposal = RuleProposal.Make(Open(CityForms.Save(CityForms.AddRandomChecks)), [], []);

        proposal.Rhythm.ShouldBe(Rhythm.Quarter);
        proposal
            .Cells.Select(rule => (object?)rule.Figure?.Question ?? rule.Text)
            .ShouldBe([
                "{年}年第{季度}季度“双随机、一公开”抽查情况统计表",
                "{单位}",
                new FigureQuestion("inspections", "count", "trigger:double_random", "tag"),
                new FigureQuestion("inspections", "count", "trigger:double_random"),
                null,
                null,
            ]);
    }

    [Fact]
    public void Headings_that_group_columns_do_not_hide_a_figure_and_persons_are_not_counted_as_cases()
    {
        var cells = RuleProposal.Make(Open(CityForms.Save(CityForms.AddPenaltyTotals)), [], []).Cells;

        cells.Single(rule => rule.Text == "{单位}").ShouldBe(new(0, 2, 2, Text: "{单位}"));
        foreach (var row in new[] { 6, 7 })
            cells
                .Where(rule => rule.Row == row)
                .Select(rule => rule.Figure)
                .ShouldBe([
                    new(new("cases", "count", "", "county"), FormSpan.Period, false),
                    new(new("penalties", "fines", "stands:yes;procedure:ordinary", "county"), FormSpan.Period, true),
                    new(new("case-kinds", "detention", "", "county"), FormSpan.YearToDate, false),
                    null,
                ]);
    }

    [Theory]
    [InlineData("“砖瓦行业”专项执法行动汇总表", "new")]
    [InlineData("砖瓦行业整治进展表", "new")]
    [InlineData("危险废物专项行动汇总表", null)]
    public void A_title_names_its_campaign_and_that_of_an_unknown_campaign_gets_no_figure(string title, string? campaign)
    {
        Member[] campaigns = [new("new", "2027年砖瓦行业专项执法行动"), new("old", "2026年砖瓦行业专项执法行动"), new("any", "专项检查")];
        var cells = RuleProposal.Make(Open(CityForms.Save(book => CityForms.AddCampaignTotals(book, title))), [], campaigns).Cells;

        string?[] conditions = [.. new[] { "", "", "", "state:closed;" }.Select(own => campaign is null ? null : $"{own}campaign:{campaign}"), null];
        cells.Where(rule => rule.Row == 4).Select(rule => rule.Figure?.Question.Where).ShouldBe(conditions);
    }

    [Fact]
    public void Formulas_that_rest_on_an_empty_cell_say_so_in_the_file_until_it_is_filled()
    {
        var book = Open(CityForms.Save(CityForms.AddCaseList, empty => empty.Worksheet(1).Cell("H8").FormulaA1 = "IFERROR(G8/F8,0)"));
        book.Sheets[0].SetValue(5, 6, 2m);
        var totals = new OpenTotals(book, [(0, 6, 6)]);
        totals.Cells.ShouldBe([(0, 6, 7), (0, 8, 6), (0, 8, 7), (0, 8, 8), (1, 3, 2)]);

        totals.Withhold();
        var sent = Open(book.Save());
        ShowTotals().ShouldBe(["未填齐", "未填齐", "未填齐"]);
        Recalculation.Run(sent).ShouldBeEmpty();
        ShowTotals().ShouldBe(["未填齐", "未填齐", "未填齐"]);
        sent.Sheets[0].SetValue(6, 6, 3m);
        Recalculation.Run(sent).ShouldBeEmpty();
        ShowTotals().ShouldBe(["50000", "10000", "5"]);

        string[] ShowTotals() => [sent.Sheets[0].ShowValue(8, 7), sent.Sheets[0].ShowValue(8, 8), sent.Sheets[1].ShowValue(3, 2)];
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_day_is_a_date_unless_its_cell_is_for_text_or_too_narrow(bool countsFrom1904)
    {
        var book = Open(
            CityForms.Save(empty =>
            {
                var sheet = empty.SetUse1904DateSystem(countsFrom1904).AddWorksheet("表");
                sheet.Columns(1, 3).Width = 16;
                sheet.Range("A1:D1").Style.Border.SetOutsideBorder(XLBorderStyleValues.Thin).Font.SetBold();
                sheet.Cell("A1").Style.NumberFormat.NumberFormatId = 31;
                sheet.Cell("C1").Style.NumberFormat.Format = "@";
            })
        );
        foreach (var column in Enumerable.Range(1, 4))
            book.Sheets[0].SetValue(1, column, new DateOnly(2026, 10, 1));
        var file = book.Save();

        var read = Open(file).Sheets[0];
        Enumerable.Range(1, 4).Select(column => read.ShowValue(1, column)).ShouldBe(["2026年10月1日", "2026/10/1", "2026-10-01", "2026-10-01"]);
        (read.GetValue(1, 2), read.GetStyle(1, 2).Bold).ShouldBe((countsFrom1904 ? 44834d : 46296d, true));
        using var package = SpreadsheetDocument.Open(new MemoryStream(file), false);
        new OpenXmlValidator().Validate(package).Select(fault => fault.Description).ShouldBeEmpty();
    }

    internal static FormBook Open(byte[] file)
    {
        FormBook.Open(new MemoryStream(file)).Try(out var book, out var why).ShouldBeTrue(why?.Message);
        return book;
    }

    private static XElement ReadPart(byte[] file, string name)
    {
        using var zip = new ZipArchive(new MemoryStream(file));
        return XElement.Load(zip.GetEntry(name)!.Open());
    }

    private static byte[] WithCells(string rows)
    {
        using var file = new MemoryStream();
        file.Write(CityForms.Save(book => book.AddWorksheet("表")));
        using (var zip = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true))
        {
            zip.GetEntry("xl/worksheets/sheet1.xml")!.Delete();
            using var part = new StreamWriter(zip.CreateEntry("xl/worksheets/sheet1.xml").Open());
            part.Write($"""<worksheet xmlns="{BookPackage.Main}"><sheetData>{rows}</sheetData></worksheet>""");
        }
        return file.ToArray();
    }
}
