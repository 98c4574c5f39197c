using System.Text;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Sheets;

public sealed class CsvReadingTests
{
    [Theory]
    [InlineData("GBK", false, ",", "")]
    [InlineData("GBK", false, ";", "企业名单,2026年\r\n\r\n")]
    [InlineData("UTF-8", false, ",", "企业名单\r\n")]
    [InlineData("UTF-8", true, ";", "sep=;\r\n")]
    [InlineData("UTF-16", true, "\t", "企业名单\r\n")]
    [InlineData("UTF-16BE", true, "|", "")]
    public void A_table_is_read_alike_however_it_was_saved(string charset, bool marked, string separator, string above)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(charset) ?? Encoding.GetEncoding(charset);
        var text =
            above
            + "名称¦地址¦代码\r\n商洛水泥厂¦\"工业路1号,东侧\n\"\"北门\"\"\"¦=\"012\"\r\n鲁¦5\"管¦7\r\n".Replace("¦", separator, StringComparison.Ordinal);
        Read([.. marked ? encoding.GetPreamble() : [], .. encoding.GetBytes(text)]).Try(out var rows, out var why).ShouldBeTrue(why?.Message);
        rows!.TakeLast(3).Select(row => string.Join('¦', row.Cells)).ShouldBe(["名称¦地址¦代码", "商洛水泥厂¦工业路1号,东侧\n\"北门\"¦012", "鲁¦5\"管¦7"]);
    }

    [Fact]
    public void Rows_keep_the_numbers_of_their_lines()
    {
        Read([.. "名称,地址\r\r,\r甲厂,东侧"u8]).Try(out var rows, out _).ShouldBeTrue();
        rows!.Select(row => row.Number).ShouldBe([1, 4]);
    }

    [Theory]
    [InlineData("名称,地址\n甲厂,\"东侧")]
    [InlineData("名称,地址\n\"甲厂,东侧\n\"乙厂,西侧\n")]
    [InlineData("名称,地址\n甲厂\",\"东侧\n乙厂,西侧\n")]
    [InlineData("名称,地址\n=\"012\",\"东侧\n乙厂,西侧")]
    public void An_open_quotation_mark_is_refused_with_its_line(string text) =>
        ReadRefusal(Encoding.UTF8.GetBytes(text)).ShouldStartWith("第2行的引号没有成对");

    [Theory]
    [InlineData('a')]
    [InlineData(',')]
    [InlineData('"')]
    public void A_huge_line_is_refused_with_its_number(char sign) =>
        ReadRefusal(Encoding.UTF8.GetBytes("名称,地址\n" + new string(sign, 20_000_000))).ShouldStartWith("第2行超过4 MB");

    [Fact]
    public void A_file_in_no_known_encoding_is_refused_with_the_cause()
    {
        ReadRefusal([.. "污染源,地址\n"u8, .. EncodedText.Gb18030.GetBytes("甲厂,东侧\n")]).ShouldContain("编码");
        ReadRefusal(Encoding.Unicode.GetBytes("名称\t地址\n")).ShouldContain("编码");
        ReadRefusal(Encoding.Latin1.GetBytes("name\ncafé\n")).ShouldContain("编码");
    }

    [Fact]
    public void An_exported_cell_is_not_split_at_another_separator()
    {
        string[] texts = ["甲|乙", "甲;乙", "甲,乙"];
        using var file = new MemoryStream();
        SheetExport.WriteCsv(file, [new SheetColumn<string>("名称", text => text)], texts);
        Encoding.UTF8.GetString(file.ToArray()).ShouldBe("\uFEFF名称\r\n\"甲|乙\"\r\n\"甲;乙\"\r\n\"甲,乙\"\r\n");
        Read(file.ToArray()).Try(out var rows, out _).ShouldBeTrue();
        rows!.Skip(1).Select(row => row.Cell(0)).ShouldBe(texts);
    }

    private static Outcome<IReadOnlyList<SheetRow>> Read(byte[] file) => SheetReader.Read(new MemoryStream(file));

    private static string ReadRefusal(byte[] file)
    {
        Read(file).Try(out _, out var why).ShouldBeFalse();
        return why!.Message;
    }
}
