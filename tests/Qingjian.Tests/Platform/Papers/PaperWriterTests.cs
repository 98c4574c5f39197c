using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using DocumentFormat.OpenXml.Wordprocessing;
using ImageMagick;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Writing;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using Paragraph = Qingjian.Platform.Documents.Papers.Paragraph;

namespace Qingjian.Tests.Platform.Papers;

/// <summary>Official layout of GB/T 9704-2012 for plain papers.</summary>
public class PaperWriterTests
{
    private static readonly PaperContent Paper = new(
        "DOC25",
        "演示市生态环境局",
        "行政处罚决定书",
        "演环罚〔2026〕1号",
        [
            new Paragraph("当事人名称：演示公司", ParagraphKind.Flush),
            new Paragraph("一、违法事实", ParagraphKind.Heading),
            new Paragraph("经调查…\n第二段"),
            new Form([new([new("案由", "超标排放"), new("来源", "自动监控")]), new([new("案情", "很长的案情", "承办人：秦雪峰")], 3)]),
            new SignOff("演示市生态环境局", new(2026, 10, 23)),
            new SignatureLines(["受送达人："]),
        ]
    );

    [Fact]
    public void The_docx_is_valid_and_keeps_the_measures()
    {
        var full = Paper with
        {
            Blocks =
            [
                .. Paper.Blocks,
                new Paragraph("逐日计罚", ParagraphKind.Caption),
                new DataTable(
                    [2, 1],
                    [
                        ["日期", "元"],
                        ["2026年10月1日", "100000"],
                    ],
                    1
                ),
                new Diagram(new("逐日浓度", ["10.1", "10.2"], [new("化学需氧量", [88, 91], "C0392B")], Lines: true), 50),
            ],
        };
        using var stream = new MemoryStream(PaperWriter.Write(full, PaperLook.Official, DateTimeOffset.UnixEpoch));
        using var file = WordprocessingDocument.Open(stream, false);
        new OpenXmlValidator(DocumentFormat.OpenXml.FileFormatVersions.Office2013)
            .Validate(file)
            .Select(e => $"{e.Path?.XPath} {e.Description}")
            .ShouldBeEmpty();

        var section = file.MainDocumentPart!.Document!.Body!.GetFirstChild<SectionProperties>()!;
        var page = section.GetFirstChild<PageSize>()!;
        (page.Width!.Value, page.Height!.Value).ShouldBe((11906u, 16838u));
        var margin = section.GetFirstChild<PageMargin>()!;
        const double twips = 56.6929;
        Math.Abs(margin.Top!.Value - 37 * twips).ShouldBeLessThan(1.5);
        Math.Abs(margin.Bottom!.Value - 35 * twips).ShouldBeLessThan(1.5);
        Math.Abs(margin.Left!.Value - 28 * twips).ShouldBeLessThan(1.5);
        Math.Abs(margin.Right!.Value - 26 * twips).ShouldBeLessThan(1.5);
        section.GetFirstChild<DocGrid>()!.LinePitch!.Value.ShouldBe(579);
        (22 * 579).ShouldBeLessThanOrEqualTo(16838 - margin.Top.Value - margin.Bottom.Value);

        foreach (var style in file.MainDocumentPart.StyleDefinitionsPart!.Styles!.Elements<Style>())
            style.StyleRunProperties!.RunFonts!.EastAsia!.Value.ShouldNotBeNullOrEmpty();
        var body = file.MainDocumentPart.StyleDefinitionsPart.Styles!.Elements<Style>().Single(s => s.StyleId == "QBody");
        body.StyleRunProperties!.RunFonts!.EastAsia!.Value.ShouldBe("仿宋_GB2312");
        body.StyleRunProperties.FontSize!.Val!.Value.ShouldBe("32");
        file.MainDocumentPart.FooterParts.Count().ShouldBe(2);
        // Under Chinese, LibreOffice breaks 2026 and 162.69 at line ends.
        file.MainDocumentPart.StyleDefinitionsPart.Styles.DocDefaults!.Descendants<Languages>().Single().Val!.Value.ShouldBe("en-US");
    }

    [Fact]
    public void The_check_code_stands_in_the_head_and_signatures_in_their_lines()
    {
        // A PNG of 400 by 100 points keeps its proportions: 12 mm high, 48 mm wide.
        byte[] picture = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A, 0, 0, 0, 13, .. "IHDR"u8, 0, 0, 1, 0x90, 0, 0, 0, 100, 8, 6, 0, 0, 0];
        var signed = Paper with
        {
            Blocks =
            [
                .. Paper.Blocks,
                new SignedLine("检查人（签名）：秦雪峰 ", picture, " 2026年9月9日"),
                new SignedLine("被检查人（签名）：某 ", [1, 2, 3], " 2026年9月9日"),
            ],
        };
        using var stream = new MemoryStream(
            PaperWriter.Write(signed, PaperLook.Official, DateTimeOffset.UnixEpoch, "https://example.test/public/paper?d=00112233445566778899aabbccddeeff")
        );
        using var file = WordprocessingDocument.Open(stream, false);
        new OpenXmlValidator(DocumentFormat.OpenXml.FileFormatVersions.Office2013)
            .Validate(file)
            .Select(e => $"{e.Path?.XPath} {e.Description}")
            .ShouldBeEmpty();
        file.MainDocumentPart!.HeaderParts.ShouldAllBe(head => head.ImageParts.Count() == 1 && head.Header!.Descendants<Drawing>().Count() == 1);
        var extent = file.MainDocumentPart.Document!.Body!.Descendants<DocumentFormat.OpenXml.Drawing.Wordprocessing.Extent>().ShouldHaveSingleItem();
        (extent.Cx!.Value, extent.Cy!.Value).ShouldBe((48 * 36_000, 12 * 36_000));
    }

    [Theory]
    [InlineData(1000, 100, MagickFormat.Png, 50, 5)]
    [InlineData(100, 400, MagickFormat.Png, 3, 12)]
    [InlineData(300, 300, MagickFormat.Jpeg, 12, 12)]
    public void A_signature_of_any_shape_keeps_it(uint across, uint down, MagickFormat format, long wide, long high)
    {
        using var picture = new MagickImage(MagickColors.White, across, down);
        var signed = Paper with { Blocks = [new SignedLine("被检查人（签名）：", picture.ToByteArray(format), "")] };
        using var file = WordprocessingDocument.Open(new MemoryStream(PaperWriter.Write(signed, PaperLook.Official, DateTimeOffset.UnixEpoch)), false);
        var extent = file.MainDocumentPart!.Document!.Descendants<DocumentFormat.OpenXml.Drawing.Wordprocessing.Extent>().ShouldHaveSingleItem();
        (extent.Cx!.Value, extent.Cy!.Value).ShouldBe((wide * 36_000, high * 36_000));
    }

    [Fact]
    public void Unseen_marks_of_pasted_text_are_set_as_blanks()
    {
        var pasted = Paper with { Title = "笔\u0002录", Blocks = [new Paragraph("6\v9\f𠮷\uD842"), new Form([new([new("案情", "甲\u001F乙")])])] };
        PaperWriter
            .Write(pasted, PaperLook.Official, DateTimeOffset.UnixEpoch)
            .Lines()
            .ShouldBe([Paper.Agency, "笔 录", Paper.Number!, "6 9 𠮷 ", "案情", "甲 乙"]);
    }

    [Fact]
    public void Contact_lines_and_signature_take_the_end_of_the_text_along()
    {
        var letter = Paper with
        {
            Blocks = [Passages.Body("乙"), Passages.Body("丙"), Passages.Ending("联系人\n地址"), new SignOff("某局", new(2026, 10, 23))],
        };
        using var stream = new MemoryStream(PaperWriter.Write(PaperContent.FromJson(letter.ToJson()), PaperLook.Official, DateTimeOffset.UnixEpoch));
        using var file = WordprocessingDocument.Open(stream, false);
        var kept = file.MainDocumentPart!.Document!.Body!.Descendants<KeepNext>()
            .Where(keep => keep.Val is null)
            .Select(keep => keep.Parent!.Parent!.InnerText.Replace("\u2060", ""));
        kept.TakeLast(4).ShouldBe(["丙", "联系人", "地址"]);
    }

    [Fact]
    public void The_frozen_text_reads_back_as_it_was()
    {
        var json = Paper.ToJson();
        PaperContent.FromJson(json).ToJson().ShouldBe(json);
    }

    [Fact]
    public void Amounts_stand_in_figures_and_capitals() => PaperWords.Of(new Money(390000)).ShouldBe("390000元（大写：人民币叁拾玖万元整）");
}
