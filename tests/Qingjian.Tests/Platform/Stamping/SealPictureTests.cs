using ImageMagick;
using ImageMagick.Drawing;
using Qingjian.Platform.Documents.Stamping;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Platform.Stamping.PapersToSeal;

namespace Qingjian.Tests.Platform.Stamping;

public sealed class SealPictureTests
{
    [Fact]
    public async Task A_drawn_seal_has_a_rim_the_name_a_star_and_the_lower_line_if_one_is_given()
    {
        var (with, without) = (Made(await Seal), Made(await Drawing.Draw(Agency, null, 42, default)));

        Inked(with, "20x20+0+0").ShouldBe(0);
        Inked(with, "20x6+238+4").ShouldBe(1);
        Inked(with, "200x70+148+36").ShouldBeInRange(0.1, 0.5);
        Inked(with, "20x20+238+238").ShouldBe(1);
        Inked(with, "200x50+148+352").ShouldBeInRange(0.1, 0.6);
        Inked(without, "200x50+148+352").ShouldBe(0);

        static double Inked(SealPicture seal, string area) =>
            new MagickImage(seal.Png).GetPixels().ToByteArray(new MagickGeometry(area), "A")!.Average(alpha => alpha > 100 ? 1 : 0);
    }

    [Theory]
    [InlineData(LongAgency, null, 42, "seal-name-length")]
    [InlineData(Agency, LongAgency, 42, "seal-line-length")]
    [InlineData(Agency, null, 4, "seal-size")]
    [InlineData("演示\U0010FF00局", null, 42, "seal-no-font")]
    public async Task What_cannot_be_drawn_is_refused(string agency, string? line, int millimetres, string code) =>
        Why(await Drawing.Draw(agency, line, millimetres, default)).Code.ShouldBe(code);

    [Theory]
    [InlineData("transparent PNG")]
    [InlineData("pale scan")]
    [InlineData("CMYK")]
    [InlineData("phone")]
    public async Task The_imprint_is_taken_out_of_the_picture_upright_and_alone(string kind)
    {
        var seal = Made(await Seal);
        using var sheet = Sheet(seal);
        if (kind == "pale scan")
            sheet.Colorize(MagickColors.White, new Percentage(55));
        if (kind == "CMYK")
            sheet.ColorSpace = ColorSpace.CMYK;
        if (kind == "phone")
        {
            // Lamplight with a shadow, a wooden table, and the phone held sideways.
            using var light = new MagickImage("gradient:#f5e6c3-#787064", sheet.Width, sheet.Height);
            sheet.Composite(light, CompositeOperator.Multiply);
            sheet.BorderColor = new MagickColor("#8b5a2b");
            sheet.Border(60);
            sheet.Rotate(-90);
            var exif = new ExifProfile();
            exif.SetValue(ExifTag.Orientation, (ushort)6);
            sheet.SetProfile(exif);
            sheet.Orientation = Orientation.RightTop;
        }
        sheet.Quality = 75;

        var read = Made(SealScan.Read(kind == "transparent PNG" ? seal.Png : sheet.ToByteArray(kind == "pale scan" ? MagickFormat.Tiff : MagickFormat.Jpeg)));

        Coarse(read).Zip(Coarse(seal), (a, b) => Math.Abs(a - b)).Average().ShouldBeLessThan(10);
        read.Png.Length.ShouldBeLessThan(100_000);

        static byte[] Coarse(SealPicture picture)
        {
            using var small = new MagickImage(picture.Png);
            small.Scale(new MagickGeometry("40x40!"));
            return small.GetPixels().ToByteArray("A")!;
        }
    }

    [Fact]
    public async Task A_picture_without_a_usable_imprint_is_refused_with_the_reason()
    {
        var seal = Made(await Seal);

        Code(sheet => sheet.Grayscale()).ShouldBe("seal-picture-no-red");
        Code(sheet => sheet.Scale(150, 0)).ShouldBe("seal-picture-small");
        Code(sheet => sheet.Colorize(MagickColors.Red, new Percentage(100))).ShouldBe("seal-picture-shape");
        Code(OnRedMat).ShouldBe("seal-picture-shape");
        Why(SealScan.Read("%PDF-1.7"u8.ToArray())).Code.ShouldBe("seal-picture-kind");
        Why(SealScan.Read([])).Code.ShouldBe("seal-picture-kind");
        Why(SealScan.Read(seal.Png[..2000])).Code.ShouldBe("file-damaged");

        string Code(Action<MagickImage> change)
        {
            using var sheet = Sheet(seal);
            change(sheet);
            return Why(SealScan.Read(sheet.ToByteArray(MagickFormat.Jpeg))).Code;
        }

        static void OnRedMat(MagickImage sheet)
        {
            sheet.BorderColor = MagickColors.DarkRed;
            sheet.Border(60);
        }
    }

    // The imprint on letter paper, with a red rule, black print and a red blot.
    private static MagickImage Sheet(SealPicture seal)
    {
        var sheet = new MagickImage(MagickColors.White, 800, 1000);
        new Drawables()
            .FillColor(MagickColors.Red)
            .Rectangle(50, 80, 750, 86)
            .Circle(60, 950, 60, 956)
            .FillColor(MagickColors.Black)
            .Rectangle(50, 200, 700, 230)
            .Draw(sheet);
        using var imprint = new MagickImage(seal.Png);
        sheet.Composite(imprint, 200, 350, CompositeOperator.Over);
        return sheet;
    }
}
