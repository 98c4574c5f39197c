using System.Diagnostics;
using System.IO.Compression;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Templates;
using Qingjian.Platform.Documents.Papers.Writing;
using Shouldly;
using Xunit;
using static Qingjian.Platform.Documents.Papers.Passages;
using static Qingjian.Tests.Platform.Papers.EditedTemplate;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Qingjian.Tests.Platform.Papers;

/// <summary>Templates as people edit them, and papers set into them.</summary>
public class TemplateTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch;
    private static readonly PaperHead Top = new(new("", "演示局", "局", "611000", "演环", "环城路1号", "0914-1"), "演环罚〔2026〕1号", new(2026, 10, 23));
    private static readonly TemplateKind Kind = new("DOC25", "行政处罚决定书", Top, new("DOC25", ["一、事实", "二、救济"], ["案由"]));
    private static readonly byte[] BuiltIn = Kind.BuildDefaultTemplate(Now);
    private static readonly PaperContent Paper = new(
        "DOC25",
        "演示局",
        "行政处罚决定书",
        Top.Number,
        [
            Flush("甲公司："),
            BuildHeading("一、事实"),
            Body("写着{{文号}}<w:p>的事实"),
            new Form([new([new("事由", "超标")])]),
            BuildHeading("二、救济"),
            Body("可以复议"),
            Top.Sign,
        ]
    );

    private static readonly Dictionary<string, Action<W.Body, MainDocumentPart>> Faulty = new()
    {
        ["没有占位符{{罚金}}"] = (body, _) => body.PrependChild(Line("{{罚金}}")),
        ["花括号不成对"] = (body, _) => body.PrependChild(Line("{{案由}")),
        ["修订"] = (body, _) => body.PrependChild(new W.Paragraph(new W.InsertedRun(new W.Run(new W.Text("新"))) { Id = "1", Author = "罗" })),
        ["隐藏文字"] = (body, _) => body.With("{{救济}}").GetFirstChild<W.Run>()!.RunProperties = new(new W.Vanish()),
        ["白色"] = (body, _) => body.With("{{救济}}").GetFirstChild<W.Run>()!.RunProperties = new(new W.Color { Val = "FFFFFF" }),
        ["页码以外的域（DATE"] = (body, _) => body.PrependChild(new W.Paragraph(new W.SimpleField { Instruction = " DATE " })),
        ["外部链接（https://example.test"] = (_, main) => main.AddHyperlinkRelationship(new("https://example.test/"), isExternal: true),
        ["附加了另一个 Word 模板"] = (_, main) =>
            main.DocumentSettingsPart!.AddExternalRelationship(
                "http://schemas.openxmlformats.org/officeDocument/2006/relationships/attachedTemplate",
                new("file:///C:/公文.dotx")
            ),
        ["取消“隐藏”"] = (body, main) =>
        {
            main.StyleDefinitionsPart!.Styles!.Append(Hiding(), new W.Style(new W.BasedOn { Val = "web" }) { StyleId = "heir" });
            body.With("{{救济}}").GetFirstChild<W.Run>()!.RunProperties = new(new W.RunStyle { Val = "heir" });
        },
        ["宏"] = (_, main) => main.AddNewPart<VbaProjectPart>().FeedData(new MemoryStream([1])),
    };

    public static TheoryData<string> Faults => [.. Faulty.Keys];

    [Theory]
    [MemberData(nameof(Faults))]
    public void Each_fault_is_named(string fault) => Kind.FindFaults(BuiltIn.Edit(Faulty[fault]), Now).ShouldContain(said => said.Contains(fault));

    [Fact]
    public void What_a_template_lacks_or_adds_to_the_law_keeps_it_from_being_put_in_force()
    {
        var kind = Kind with { Served = true };
        var template = BuiltIn.Edit((body, _) => body.With("{{落款}}").InsertAfterSelf(Line("请在3日内缴纳")).PreviousSibling()!.Remove());
        kind.Review(BuiltIn, kind.ProposeSetup(BuiltIn)).Faults.ShouldBeEmpty();
        string.Concat(kind.Review(template, kind.ProposeSetup(template)).Faults.Select(fault => fault.Text)).ShouldMatch("还没有印出落款.*期限“3日内”");
    }

    [Fact]
    public void What_is_no_docx_or_unpacks_too_large_is_told_how_to_save_it()
    {
        Kind.FindFaults([0xD0, 0xCF, 0x11, 0xE0, 0xA1], Now).ShouldHaveSingleItem().ShouldContain(".doc 或 .wps");
        foreach (var file in new byte[][] { [], "{\\rtf1}"u8.ToArray(), BuiltIn[..900], Zip("a.txt", 1) })
            Kind.FindFaults(file, Now).ShouldHaveSingleItem().ShouldContain("另存为");
        Kind.FindFaults(Zip("word/media/a.bmp", 9 << 20), Now).ShouldHaveSingleItem().ShouldContain("8 MB");

        static byte[] Zip(string name, int size)
        {
            using var stream = new MemoryStream();
            using (var zip = new ZipArchive(stream, ZipArchiveMode.Create))
            using (var entry = zip.CreateEntry(name).Open())
                entry.Write(new byte[size]);
            return stream.ToArray();
        }
    }

    [Fact]
    public void A_hiding_style_that_nothing_uses_is_no_fault() =>
        Kind.FindFaults(BuiltIn.Edit((_, main) => main.StyleDefinitionsPart!.Styles!.Append(Hiding())), Now).ShouldBeEmpty();

    [Theory]
    [InlineData("1587.4015748")]
    [InlineData("2.8cm")]
    [InlineData("28mm")]
    public void A_margin_may_be_a_fraction_or_have_a_unit(string left)
    {
        var template = BuiltIn.Edit(
            (body, _) =>
            {
                body.Descendants<W.PageMargin>().Single().Left = new() { InnerText = left };
                FormPages.TextWidth((W.SectionProperties)body.LastChild!).ShouldBe(8844);
            }
        );
        Kind.FindFaults(template, Now).ShouldBeEmpty();
    }

    [Fact]
    public void A_word_with_an_unseen_mark_is_filled_in_with_a_blank() =>
        (Kind with { Head = Top with { Number = "罚\v1号" } }).BuildSample(BuiltIn, null, Now, null).Docx.Lines().ShouldContain("罚 1号");

    [Fact]
    public void The_built_in_template_gives_the_text_of_the_built_in_layout()
    {
        Kind.FindFaults(BuiltIn, Now).ShouldBeEmpty();
        var (content, docx, _) = Fill(BuiltIn, Paper);
        docx.Lines().ShouldBe(PaperWriter.Write(Paper, PaperLook.Official, Now).Lines());
        content.Margins.ShouldBe(["演环罚〔2026〕1号　第 × 页，共 × 页", "— × —"]);
    }

    [Fact]
    public void The_frozen_text_is_what_the_docx_says_and_what_users_wrote_stays_text()
    {
        var template = BuiltIn
            .WithLetterhead()
            .Edit(
                (body, main) =>
                {
                    body.With("一、").InsertAfterSelf(Line("关于{{案由}}："));
                    body.With("{{事实}}").GetFirstChild<W.Run>()!.RunProperties = new(new W.RunFonts { EastAsia = "楷体" });
                    body.Descendants<W.PageMargin>().Single().Left = 2587;
                    body.Descendants<W.HeaderReference>().ToList().ForEach(head => head.Remove());
                    main.DeleteParts(main.HeaderParts);
                }
            );
        Kind.FindFaults(template, Now).ShouldBeEmpty();
        var (content, docx, _) = Fill(template, Paper);

        docx.Lines().ShouldBe(Frozen(content));
        content.Head![0].ShouldBe("演示局文件（2026年10月23日）");
        Frozen(content).ShouldContain("关于{{机关名称}}案：");
        using var file = WordprocessingDocument.Open(new MemoryStream(docx), isEditable: false);
        new OpenXmlValidator(FileFormatVersions.Office2013).Validate(file).Select(fault => fault.Description).ShouldBeEmpty();
        var main = file.MainDocumentPart!;
        main.Document!.Body!.With("写着{{文号}}<w:p>的事实").Descendants<W.RunFonts>().Single().EastAsia!.Value.ShouldBe("楷体");
        main.Document.Descendants<W.TableWidth>().Single().Width!.Value.ShouldBe("7845");
        main.HeaderParts.Select(head => head.ImageParts.Count()).ShouldBe([1, 1]);
    }

    [Fact]
    public void A_paper_with_other_headings_than_its_template_loses_no_word()
    {
        var other = Paper with { Blocks = [Flush("甲公司："), BuildHeading("一、计罚日数"), Body("十七日"), Top.Sign] };
        var (content, docx, _) = Fill(BuiltIn.WithLetterhead(), other);
        docx.Lines().ShouldBe(Frozen(content));
        docx.Lines()[4..].ShouldBe(["甲公司：", "一、计罚日数", "十七日", "监督电话：0914-1", "演示局", "2026年10月23日"]);
    }

    [Fact]
    public void The_template_of_a_kind_begins_with_the_letterhead_of_the_general_one()
    {
        var own = Kind.ExpandGeneral((Kind with { Outline = null }).BuildDefaultTemplate(Now).WithLetterhead(), setup: null, Now);
        Kind.FindFaults(own, Now).ShouldBeEmpty();
        Fill(own, Paper).Docx.Lines().ShouldBe(Fill(BuiltIn.WithLetterhead(), Paper).Docx.Lines());
    }

    [Fact]
    public async Task A_template_that_LibreOffice_saved_again_gives_the_same_words_in_the_same_styles()
    {
        var folder = Directory.CreateTempSubdirectory("qj-template-").FullName;
        try
        {
            await File.WriteAllBytesAsync(Path.Combine(folder, "a.docx"), BuiltIn.WithLetterhead());
            string[] arguments =
            [
                $"-env:UserInstallation=file://{folder}/profile",
                "--headless",
                "--convert-to",
                "docx:MS Word 2007 XML",
                "--outdir",
                "saved",
                "a.docx",
            ];
            using var office = Process.Start(
                new ProcessStartInfo(LibreOffice.Find()!.Program, arguments) { WorkingDirectory = folder, RedirectStandardOutput = true }
            )!;
            await office.WaitForExitAsync();
            var saved = await File.ReadAllBytesAsync(Path.Combine(folder, "saved", "a.docx"));

            Kind.FindFaults(saved, Now).ShouldBeEmpty();
            var (again, first) = (Fill(saved, Paper), Fill(BuiltIn.WithLetterhead(), Paper));
            again.Content.ToJson().ShouldBe(first.Content.ToJson());
            again.Docx.Lines().ShouldBe(first.Docx.Lines());
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    // Without a setup, as the templates of earlier releases are stored.
    private static FilledPaper Fill(byte[] template, PaperContent paper)
    {
        var words = new Dictionary<string, string>(Placeholders.BuildCommonWords(Top, Kind.Name)) { ["案由"] = "{{机关名称}}案" };
        return TemplateFill.Fill(template, setup: null, new(paper, words, Kind.Outline), Now, _ => "https://example.test/p");
    }

    private static List<string> Frozen(PaperContent content) =>
        [
            .. content.Head!,
            .. ReadPaper.PaperSheet.Of(content).Lines.SelectMany(line => line.Fields?.SelectMany(field => new[] { field.Label, field.Value }) ?? [line.Text!]),
        ];

    private static W.Style Hiding() => new(new W.StyleRunProperties(new W.Vanish())) { StyleId = "web" };
}
