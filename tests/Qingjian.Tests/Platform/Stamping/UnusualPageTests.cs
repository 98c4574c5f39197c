using PdfSharp.Drawing;
using Qingjian.Platform.Documents.Ofd;
using Qingjian.Platform.Documents.Stamping;
using Shouldly;
using UglyToad.PdfPig.Core;
using Xunit;
using static Qingjian.Tests.Platform.Stamping.PapersToSeal;

namespace Qingjian.Tests.Platform.Stamping;

/// <summary>Pages that only a bureau's own template can bring about.</summary>
public sealed class UnusualPageTests
{
    private static readonly XRect Area = new(50, 50, 500, 300);

    [Fact]
    public void What_the_OFD_would_lack_is_refused_with_its_page()
    {
        var oval = new XGraphicsPath();
        oval.AddEllipse(Area);
        var gradient = new XLinearGradientBrush(Area, XColors.Red, XColors.Blue, XLinearGradientMode.Vertical);

        Why(PdfPages.Read(OnSecondPage(page => page.DrawRectangle(gradient, Area)))).Message.ShouldStartWith("文书第 2 页有渐变");
        Why(PdfPages.Read(OnSecondPage(page => page.IntersectClip(oval)))).Message.ShouldStartWith("文书第 2 页有裁成特殊形状");
        Why(PdfPages.Read(OnSecondPage(_ => { })[..200])).Code.ShouldBe("seal-pdf-unreadable");
    }

    [Fact]
    public async Task Without_the_name_of_the_agency_the_seal_stands_below_the_content_of_the_last_page()
    {
        var place = Made(PaperSealer.Check(OnSecondPage(page => page.DrawRectangle(XBrushes.Gray, Area)), Made(await Seal), Agency));

        (place.Page, place.OverSignOff).ShouldBe((2, false));
        (place.Top - XUnit.FromPoint(Area.Bottom).Millimeter).ShouldBeInRange(0, 5);
    }

    [Theory]
    [InlineData(0, 0, 5, 5)]
    [InlineData(190, 287, 163, 250)]
    public async Task A_sign_off_in_a_corner_does_not_take_the_seal_off_the_page(double x, double y, double left, double top)
    {
        var place = Made(SealPlacement.Find([new(210, 297, [Line(Agency, y), Line("2026年10月9日", y + 5)])], Made(await Seal), Agency));

        place.ShouldBe(new(1, left, top, 42, 42, OverSignOff: true));

        PageLetter Line(string text, double at) =>
            new(new(x, at, x + 20, at + 4), default, text, new("", [], 1), TransformationMatrix.FromValues(4, 0, 0, -4, x, at + 4), default);
    }

    private static byte[] OnSecondPage(Action<XGraphics> draw)
    {
        using var document = new PdfSharp.Pdf.PdfDocument();
        document.AddPage();
        using (var page = XGraphics.FromPdfPage(document.AddPage()))
            draw(page);
        using var file = new MemoryStream();
        document.Save(file, closeStream: false);
        return file.ToArray();
    }
}
