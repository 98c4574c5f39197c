using System.Text;
using ImageMagick;
using PdfSharp.Pdf;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Writing;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Papers;

/// <summary>Scans and photos of others as pages of a bound file.</summary>
public class BoundPageTests
{
    [Theory]
    [InlineData("/MediaBox[0 0 595 842]", "1 0 0 1 539 812")]
    [InlineData("/MediaBox[0 0 595 842]/Rotate 90", "0 1 -1 0 30 786")]
    [InlineData("/MediaBox[0 0 595 842]/Rotate 180", "-1 0 0 -1 56 30")]
    [InlineData("/MediaBox[0 0 595 842]/Rotate -90", "0 -1 1 0 565 56")]
    [InlineData("/MediaBox[0 0 595 842]/CropBox[20 20 500 800]", "1 0 0 1 444 770")]
    [InlineData("/MediaBox[0 0 595 842]/CropBox[0 0 700 950]", "1 0 0 1 539 812")]
    [InlineData("/MediaBox[0 842 595 0]", "1 0 0 1 539 812")]
    [InlineData("/MediaBox[0 0 2380 3368]", "4 0 0 4 2156 3248")]
    public void The_number_stands_at_the_upper_right_of_what_is_shown_and_as_large_as_on_A4(string boxes, string place)
    {
        using var bound = new PdfDocument();
        var page = bound.AddPage(BoundFile.Open(Scan(boxes))!.Pages[0]);
        PageNumbers.Stamp(bound, 0);
        Encoding.ASCII.GetString(page.Contents.Elements.GetDictionary(page.Contents.Elements.Count - 1)!.Stream.Value).ShouldContain($"0 Tr {place} Tm (001)");
    }

    [Fact]
    public void A_pdf_that_opens_but_whose_page_cannot_be_taken_over_stays_outside() =>
        BoundFile.Open(Scan("/MediaBox[0 0 595 842]/Annots[7 0 R]")).ShouldBeNull();

    [Fact]
    public void A_photo_in_wider_colours_keeps_its_look()
    {
        using var photo = new MagickImage(new MagickColor(200, 80, 40), 64, 64);
        photo.SetProfile(ColorProfiles.SRGB);
        photo.TransformColorSpace(ColorProfiles.AdobeRGB1998);
        var pdf = PicturePage.ToPdf(new MemoryStream(photo.ToByteArray(MagickFormat.Jpeg)), "image/jpeg")!;
        using var shown = new MagickImage(pdf[pdf.AsSpan().IndexOf((ReadOnlySpan<byte>)[0xFF, 0xD8, 0xFF])..]);
        using var pixels = shown.GetPixels();
        ((int)pixels.GetPixel(32, 32).ToColor()!.R).ShouldBeInRange(196, 204);
    }

    // One empty page with these entries.
    private static byte[] Scan(string entries)
    {
        string[] objects = ["/Type/Catalog/Pages 2 0 R", "/Type/Pages/Kids[3 0 R]/Count 1", $"/Type/Page/Parent 2 0 R{entries}"];
        var (text, table) = ("%PDF-1.4\n", "xref\n0 4\n0000000000 65535 f \n");
        foreach (var (at, each) in objects.Index())
            (text, table) = ($"{text}{at + 1} 0 obj\n<<{each}>>\nendobj\n", $"{table}{text.Length:0000000000} 00000 n \n");
        return Encoding.ASCII.GetBytes($"{text}{table}trailer\n<</Size 4/Root 1 0 R>>\nstartxref\n{text.Length}\n%%EOF\n");
    }
}
