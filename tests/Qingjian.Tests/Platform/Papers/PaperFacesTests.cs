using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Writing;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using Paragraph = Qingjian.Platform.Documents.Papers.Paragraph;

namespace Qingjian.Tests.Platform.Papers;

/// <summary>Which font is printed where the machine lacks a face of GB/T 9704-2012.</summary>
public sealed class PaperFacesTests
{
    [Fact]
    public void Each_face_is_printed_by_the_nearest_font_that_is_there()
    {
        By("Noto Sans CJK SC", "Noto Serif CJK SC", "AR PL UKai CN")
            .ShouldBe([
                ("仿宋_GB2312", "Noto Serif CJK SC", false),
                ("楷体_GB2312", "AR PL UKai CN", true),
                ("方正小标宋简体", "Noto Serif CJK SC", false),
                ("黑体", "Noto Sans CJK SC", true),
                ("宋体", "Noto Serif CJK SC", true),
            ]);
        By("FangSong", "WenQuanYi Zen Hei")[..2].ShouldBe([("仿宋_GB2312", "FangSong", true), ("楷体_GB2312", "WenQuanYi Zen Hei", false)]);
        By("DejaVu Sans").ShouldAllBe(each => each.By == null);
    }

    [Fact]
    public void The_table_leaves_alone_what_is_installed_and_prints_the_title_heavier()
    {
        var table = PaperFaces.BuildFontConfig(PaperFaces.ChooseStandIns(new HashSet<string> { "仿宋_GB2312", "Noto Serif CJK SC" }));
        table.ShouldNotContain("仿宋_GB2312");
        table.ShouldContain("<string>方正小标宋简体</string>");
        System.Xml.Linq.XDocument.Parse(table).Descendants("const").ShouldHaveSingleItem().Value.ShouldBe("bold");
    }

    private static List<(string Face, string? By, bool Alike)> By(params string[] families) =>
        [.. PaperFaces.ChooseStandIns(families.ToHashSet()).Select(each => (each.Face.Name, each.By, each.Alike))];
}

/// <summary>What LibreOffice makes of the table.</summary>
[Trait("run", "full")]
public sealed partial class PrintedFacesTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task No_comma_is_lost_at_the_end_of_a_line()
    {
        var text = string.Concat(Enumerable.Range(1, 200).Select(at => new string('环', 1 + (at * 7 % 13)) + "、"));
        var docx = PaperWriter.Write(new("DOC25", "演示局", "决定书", null, [new Paragraph(text)]), PaperLook.Official, host.Clock.GetUtcNow(), null);
        (await host.Services.GetRequiredService<PdfConverter>().Convert([docx], default)).Try(out var made, out _).ShouldBeTrue();
        var pdf = Path.Combine(host.Folder, "commas.pdf");
        await File.WriteAllBytesAsync(pdf, made[0]);

        var printed = (await Process.RunAndCaptureTextAsync("pdftotext", ["-raw", pdf, "-"])).StandardOutput;

        printed.Count(letter => letter == '、').ShouldBe(200);
        printed.Split('\n').Count(line => line.Length == 28).ShouldBeGreaterThan(30, "a line has 28 characters");
    }

    // Each end after texts of several lengths, so that it meets the foot of the page.
    [Fact]
    public async Task No_page_holds_signatures_alone()
    {
        var signatures = new SignatureLines(["当事人签名：", "执法人员签名：", "执法人员签名："]);
        Block[][] ends =
        [
            [
                new DataTable(
                    [1, 1],
                    [
                        ["名称", "数量"],
                        ["一号泵", "1"],
                        ["二号泵", "1"],
                        ["末行", "1"],
                    ],
                    1
                ),
                signatures,
            ],
            [new Form([new([new("经过", "属实")]), new([new("结果", "末行")])]), new SignOff("演示局", new(2026, 10, 1))],
            [new Form([new([new("经过", "属实")]), new([new("结论", "末行")]), new([new("审阅", "无误。", "主持人签名：\n记录员签名：")], 3)])],
        ];
        var papers = ends.SelectMany(end => new[] { 14, 15, 16 }.Select(lines => Paper(lines, end))).ToList();
        (await host.Services.GetRequiredService<PdfConverter>().Convert(papers, default)).Try(out var made, out _).ShouldBeTrue();
        var broken = 0;
        foreach (var (printed, at) in made.Select((printed, at) => (printed, at)))
        {
            var pdf = Path.Combine(host.Folder, $"signed{at}.pdf");
            await File.WriteAllBytesAsync(pdf, printed);
            var reader = await Process.RunAndCaptureTextAsync("pdftotext", ["-raw", pdf, "-"]);
            var pages = reader.StandardOutput.Split('\f', StringSplitOptions.RemoveEmptyEntries);
            pages[^1].ShouldContain("末行", customMessage: $"paper {at}");
            broken += pages.Length - 1;
        }
        broken.ShouldBeGreaterThan(3, "the ends have to meet the foot of the page");

        byte[] Paper(int lines, Block[] end) =>
            PaperWriter.Write(
                new("DOC30", "演示局", "决定书", null, [.. Enumerable.Repeat(new Paragraph("正文"), lines), .. end]),
                PaperLook.Official,
                host.Clock.GetUtcNow()
            );
    }

    [Fact]
    public async Task A_paper_is_printed_in_several_faces_or_it_is_said_which_package_is_missing()
    {
        var paper = new PaperContent(
            "DOC25",
            "演示市生态环境局",
            "行政处罚决定书",
            "演环罚〔2026〕1号",
            [new Paragraph("一、违法事实", ParagraphKind.Heading), new Paragraph("超标排放。")]
        );
        var docx = PaperWriter.Write(paper, PaperLook.Official, DateTimeOffset.UnixEpoch);
        var table = await host.Services.GetRequiredService<PaperFaces>().Refresh(default);
        var made = await host.Services.GetRequiredService<PdfConverter>().Convert([docx], default);
        if (!made.Try(out var pdf, out var why))
        {
            why.Message.ShouldContain("apt-get install");
            return;
        }
        var fonts = Regex.Matches(Encoding.Latin1.GetString(pdf[0]), "/BaseFont/[A-Z]+\\+([^/ ]+)").Select(font => font.Groups[1].Value).Distinct().ToList();
        // Beside the Chinese ones there is one for figures and Latin letters.
        fonts.Count.ShouldBeGreaterThan(
            table.Where(each => each.Face.Name is "仿宋_GB2312" or "黑体").Select(each => each.By).Distinct().Count(),
            string.Join(' ', fonts)
        );
    }
}
