using System.Diagnostics;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Xml.Linq;
using ImageMagick;
using ImageMagick.Drawing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Documents.Ofd;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Documents.Stamping;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Signing;
using Qingjian.Tests.Platform.Stamping;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Platform.Stamping.PapersToSeal;

namespace Qingjian.Tests.Platform.Papers;

// What LibreOffice printed, sealed as PDF and OFD.
public sealed partial class PrintedFacesTests
{
    private static readonly XNamespace Ofd = "http://www.ofdspec.org/2016";
    private static readonly Dictionary<string, byte[]> ToSeal = All();
    private static readonly ISigningKey PdfKey = SigningScene.Key(KeyAlgorithm.Rsa);

    [FactWithPrograms("verapdf")]
    [Trait("run", "long")]
    public async Task VeraPdf_accepts_the_sealed_papers_as_PDF_A()
    {
        using var scene = new SigningScene();
        string[] papers = ["decision", "template", "long name", "form", "record"];
        foreach (var paper in papers)
            scene.Put($"{paper}.pdf", (await Sealed(paper)).Pdf);

        var report = await scene.Run("verapdf", "--flavour 2b --format text --verbose .");

        report.Split('\n').Count(line => line.StartsWith("PASS ", StringComparison.Ordinal)).ShouldBe(papers.Length, report);
    }

    [Theory]
    [InlineData("decision", 2, "2026年10月9日")]
    [InlineData("template", 1, "2026年10月9日")]
    [InlineData("long name", 1, "2026年10月9日")]
    [InlineData("form", 1, PapersToSeal.Agency)]
    public async Task Both_files_are_signed_and_the_seal_covers_the_date_or_else_the_letterhead(string paper, int page, string covered)
    {
        var (pdf, ofd, place) = await Sealed(paper);

        SignedFile.Check(pdf).Verdict.ShouldBe(SignatureVerdict.Whole);
        SignedFile.Check(ofd).Verdict.ShouldBe(SignatureVerdict.Whole);
        Encoding.Latin1.GetString(pdf).ShouldContain("<pdfaid:part>2</pdfaid:part>");
        XElement.Load(new MemoryStream(Parts(ofd)["OFD.xml"])).Attribute("DocType")!.Value.ShouldBe("OFD-A");
        (place.Page, place.OverSignOff).ShouldBe((page, paper != "form"));
        // The lower half of the seal and a little to each side, at ten pixels to the millimetre.
        var area = $"-f {page} -l {page} -r 254 -x {place.Left * 10 - 100:0} -y {place.Top * 10 + 210:0} -W 620 -H 210";
        Unspaced(await Poppler("pdftotext", paper, area, "-")).ShouldEndWith(covered);
    }

    [Theory]
    [InlineData("decision")]
    [InlineData("template")]
    [InlineData("form")]
    public async Task The_OFD_has_on_each_page_the_text_that_another_program_reads_in_the_PDF(string paper)
    {
        var pages = Pages(Parts((await Sealed(paper)).Ofd));
        var texts = pages.ConvertAll(page => Unspaced(string.Concat(page.Descendants(Ofd + "TextCode").Select(code => code.Value))));

        texts.ShouldBe((await Poppler("pdftotext", paper, "-raw", "-")).Split('\f')[..^1].Select(text => Unspaced(text).Replace("\u2060", "")));
        texts[0].ShouldContain(Unspaced(Finding));
    }

    [Fact]
    public async Task Drawn_with_its_embedded_fonts_alone_the_text_of_the_OFD_covers_that_of_the_PDF()
    {
        const double scale = 5;
        var (parts, stem) = (Parts((await Sealed("long name")).Ofd), Path.Combine(host.Folder, "drawn"));
        await Poppler("pdftoppm", "long name", "-r 127 -png -singlefile", stem);
        foreach (var font in XElement.Load(new MemoryStream(parts["Doc_0/PublicRes.xml"])).Descendants(Ofd + "Font"))
            await File.WriteAllBytesAsync($"{stem}{font.Attribute("ID")!.Value}.ttf", parts[$"Doc_0/Res/{Path.GetFileName(font.Value)}"]);
        using var printed = new MagickImage($"{stem}.png");
        using var drawn = new MagickImage(MagickColors.White, printed.Width, printed.Height);
        var drawing = new Drawables();
        foreach (var text in Pages(parts)[0].Descendants(Ofd + "TextObject"))
        {
            var (code, box) = (text.Element(Ofd + "TextCode")!, Numbers(text, "Boundary"));
            var matrix = text.Attribute("CTM") is null ? [1, 0, 0, 1, 0, 0] : Numbers(text, "CTM");
            var (x, y) = (box[0] + matrix[4] + Numbers(code, "X")[0], box[1] + matrix[5] + Numbers(code, "Y")[0]);
            drawing.Font($"{stem}{text.Attribute("Font")!.Value}.ttf").FontPointSize(Numbers(text, "Size")[0] * scale);
            foreach (var (character, step) in code.Value.EnumerateRunes().Zip(Numbers(code, "DeltaX").Prepend(0)))
                drawing.Text((x += step * matrix[0]) * scale, y * scale, character.ToString());
        }
        drawing.Draw(drawn);

        Uncovered(drawn, printed).ShouldBeLessThan(0.005);
        Uncovered(printed, drawn).ShouldBeLessThan(0.03, "only the ligatures and the rare character are shapes");

        // The share of the ink below the check code that has no ink of the other picture next to it.
        static double Uncovered(MagickImage one, MagickImage other)
        {
            var (ours, theirs, across) = (one.GetPixels().ToByteArray("R")!, other.GetPixels().ToByteArray("R")!, (int)one.Width);
            var ink = Enumerable.Range(0, ours.Length).Skip(150 * across).Where(at => ours[at] < 100);
            return ink.Average(at => Enumerable.Range(0, 9).Any(near => theirs[at + (near / 3 - 1) * across + near % 3 - 1] < 220) ? 0 : 1);
        }
    }

    [Fact]
    public async Task Photos_stay_as_they_are_and_handwriting_keeps_its_transparent_ground()
    {
        var parts = Parts((await Sealed("record")).Ofd);

        var boxes = Pages(parts)[0].Descendants(Ofd + "ImageObject").Select(picture => Numbers(picture, "Boundary"));
        boxes.Select(box => $"{box[2]:0}x{box[3]:0}").ShouldBe(["18x18", "109x82", "30x12", "30x12"]);
        (await Printed("record")).AsSpan().IndexOf(parts.Values.Single(part => PdfPictures.IsJpeg(part))).ShouldBePositive();
        var opacity = parts.Values.Where(part => part is [0x89, ..]).Select(png => new MagickImage(png).GetPixels().ToByteArray("A")!.Average(a => a));
        opacity.Count(mean => mean is > 5 and < 40).ShouldBe(2);
    }

    [Fact]
    public async Task A_template_keeps_its_narrow_red_letterhead_its_rule_and_glyphs_that_are_put_together_from_parts()
    {
        var page = Pages(Parts((await Sealed("template")).Ofd))[0];

        var red = page.Descendants().Where(colour => colour.Attribute("Value")?.Value == "255 0 0").ToLookup(each => each.Parent!.Name.LocalName);
        var head = red["TextObject"].ShouldHaveSingleItem().Parent!;
        head.Value.ShouldBe($"{PapersToSeal.Agency}文件");
        Numbers(head, "CTM")[0].ShouldBe(0.66, 0.02);
        red["PathObject"].ShouldNotBeEmpty();
        // DejaVu Sans makes ţ of a t and a cedilla that is moved to the left.
        var letter = Made(PdfPages.Read(await Printed("template")))[0].Items.OfType<PageLetter>().Single(each => each.Text == "ţ");
        letter.Glyph.Box.Right.ShouldBe(letter.Glyph.Advance, 0.01);
    }

    [Fact]
    public async Task A_character_that_no_font_has_is_named_and_not_sealed_as_an_empty_box() =>
        Why(PaperSealer.Check(await Printed("no glyph"), Made(await Seal), PapersToSeal.Agency))
            .Message.ShouldContain("第 1 页有服务器的字体无法显示的字“\U0010FF00”");

    private async Task<byte[]> Printed(string paper) =>
        Made(await host.Services.GetRequiredService<PdfConverter>().Convert([.. ToSeal.Values], default))[ToSeal.Keys.ToList().IndexOf(paper)];

    private async Task<SealedPages> Sealed(string paper)
    {
        var use = new SealUse(paper == "long name" ? LongAgency : PapersToSeal.Agency, "1", "公章", paper, host.Clock.GetUtcNow());
        return Made(await PaperSealer.Seal(await Printed(paper), Made(await Seal), PdfKey, SigningScene.Key(KeyAlgorithm.Sm2), use, default));
    }

    private async Task<string> Poppler(string program, string paper, string options, string output)
    {
        var pdf = Path.Combine(host.Folder, "to-seal.pdf");
        await File.WriteAllBytesAsync(pdf, await Printed(paper));
        return (await Process.RunAndCaptureTextAsync(program, [.. options.Split(' '), pdf, output])).StandardOutput;
    }

    private static Dictionary<string, byte[]> Parts(byte[] ofd)
    {
        using var zip = new ZipArchive(new MemoryStream(ofd));
        return zip.Entries.ToDictionary(entry => entry.FullName, entry => new BinaryReader(entry.Open()).ReadBytes((int)entry.Length));
    }

    private static List<XElement> Pages(Dictionary<string, byte[]> parts) =>
        [.. parts.Where(part => part.Key.Contains("/Pages/")).Select(part => XElement.Load(new MemoryStream(part.Value)))];

    private static double[] Numbers(XElement element, string name) =>
        Array.ConvertAll(element.Attribute(name)?.Value.Split(' ') ?? [], number => double.Parse(number, CultureInfo.InvariantCulture));

    private static string Unspaced(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));
}
