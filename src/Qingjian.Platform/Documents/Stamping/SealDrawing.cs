using ImageMagick;
using ImageMagick.Drawing;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Stamping;

/// <summary>Draws a round seal: the agency's name along the rim from left to right, a star in the middle, and a line such as 行政执法专用章 below it.</summary>
internal sealed class SealDrawing(PaperFaces faces)
{
    private const int MaxNameLength = 30,
        MaxLineLength = 12;

    // Lengths are in millimetres on a seal of the usual width, which is drawn with this many pixels per millimetre.
    private const double PixelsPerMm = 24,
        Radius = SealPicture.UsualWidth / 2.0;

    /// <summary>The picture, in the 宋体 of this machine or else in another of its fonts that has all the characters.</summary>
    public async Task<Outcome<SealPicture>> Draw(string agency, string? lowerLine, int millimetres, CancellationToken ct)
    {
        var (name, line) = (SplitCharacters(agency), SplitCharacters(lowerLine ?? ""));
        if (SealPicture.CheckWidth(millimetres) is { } why)
            return why;
        if (name.Count is < 2 or > MaxNameLength)
            return Refusal.Of("seal-name-length", $"自动绘制的印章，单位名称须为 2 到 {MaxNameLength} 个字。如名称更长，请上传印模。");
        if (line.Count > MaxLineLength)
            return Refusal.OfField("seal-line-length", "lowerLine", $"印章下方的文字最多 {MaxLineLength} 个字。如更长，请上传印模。");
        var songFamily = (await faces.Refresh(ct)).FirstOrDefault(each => each.Face.Name == "宋体")?.By;
        if (await FontFiles.FindCoveringFont(string.Concat(name.Concat(line)), songFamily, ct) is not { } font)
            return Refusal.Of("seal-no-font", "服务器上没有包含这些文字的中文字体，不能自动绘制印章。请上传印模。");
        return Files.Photo.CanDecode("image/png")
            ? Draw(name, line, $"@{font.Path}[{font.Index}]", millimetres)
            : Refusal.Of("picture-no-decoder", "该服务器不能处理图片。请系统管理员重新安装清鉴。");
    }

    private static SealPicture Draw(List<string> name, List<string> line, string font, int millimetres)
    {
        const double centre = Radius * PixelsPerMm;
        using var ink = new MagickImage(MagickColors.Black, (uint)(2 * centre), (uint)(2 * centre));
        var drawing = new Drawables().FillColor(MagickColors.White).Circle(centre, centre, centre, 1);
        drawing.FillColor(MagickColors.Black).Circle(centre, centre, centre, 1.2 * PixelsPerMm);
        drawing.FillColor(MagickColors.White).Polygon(Enumerable.Range(0, 10).Select(StarCorner));
        ink.Settings.Font = font;
        drawing.TextAlignment(TextAlignment.Center);

        var (arc, height) = (line.Count == 0 ? 280.0 : 224.0, name.Count > 16 ? 5.2 : 6.4);
        var (pitch, baseline) = (Math.Min(32, arc / name.Count), Radius - 2.1 - height * 0.86);
        foreach (var (at, character) in name.Index())
            DrawCharacter(
                character,
                (at - (name.Count - 1) / 2.0) * pitch,
                0,
                -baseline,
                Math.Min(height * 0.8, double.DegreesToRadians(pitch) * baseline),
                height
            );
        var step = Math.Min(3.8, 24.0 / Math.Max(1, line.Count));
        foreach (var (at, character) in line.Index())
            DrawCharacter(character, 0, (at - (line.Count - 1) / 2.0) * step, 12.8, step, 4.8);
        drawing.Draw(ink);
        // The thin strokes of 宋体 are thicker on a seal than in print.
        ink.Morphology(
            new MorphologySettings
            {
                Method = MorphologyMethod.Dilate,
                Kernel = Kernel.Square,
                KernelArguments = "1",
            }
        );
        return SealPicture.FromInk(ink, millimetres);

        void DrawCharacter(string character, double degrees, double x, double y, double wide, double high)
        {
            drawing.PushGraphicContext().Translation(centre, centre).Rotation(degrees).Translation(x * PixelsPerMm, y * PixelsPerMm).Scaling(wide / high, 1);
            drawing.FontPointSize(high * PixelsPerMm).Text(0, 0, character).PopGraphicContext();
        }

        // The star is a third as wide as the seal.
        static PointD StarCorner(int at)
        {
            var reach = centre / 3 * (at % 2 == 0 ? 1 : 0.382);
            return new(centre + reach * double.SinPi(at / 5.0), centre - reach * double.CosPi(at / 5.0));
        }
    }

    private static List<string> SplitCharacters(string text) =>
        [.. text.EnumerateRunes().Select(rune => rune.ToString()).Where(each => !string.IsNullOrWhiteSpace(each))];
}
