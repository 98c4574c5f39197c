using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using Qingjian.Platform.Files;
using QRCoder;
using A = DocumentFormat.OpenXml.Drawing;
using Charts = DocumentFormat.OpenXml.Drawing.Charts;
using Pic = DocumentFormat.OpenXml.Drawing.Pictures;
using Wp = DocumentFormat.OpenXml.Drawing.Wordprocessing;

namespace Qingjian.Platform.Documents.Papers.Writing;

/// <summary>Pictures in a paper: the check code in the margin, signatures and charts in the line. Lengths in EMU, 36,000 to the millimetre.</summary>
internal static class Pictures
{
    private const long Millimetre = 36_000;

    /// <summary>A QR code (level M) of an address as PNG.</summary>
    public static byte[] Code(string address)
    {
        using var data = QRCodeGenerator.GenerateQrCode(address, QRCodeGenerator.ECCLevel.M);
        using var png = new PngByteQRCode(data);
        return png.GetGraphic(6);
    }

    /// <summary>The check code, 18 mm square, in the page header. It floats over the margin and moves no text.</summary>
    public static Run CheckCode(HeaderPart part, byte[] png)
    {
        var graphic = CreateGraphic(part.AddImagePart(ImagePartType.Png), png, part, 18 * Millimetre, 18 * Millimetre, 1, "核验码");
        var anchor = new Wp.Anchor(
            new Wp.SimplePosition { X = 0, Y = 0 },
            new Wp.HorizontalPosition(new Wp.PositionOffset($"{26 * Millimetre}")) { RelativeFrom = Wp.HorizontalRelativePositionValues.Page },
            new Wp.VerticalPosition(new Wp.PositionOffset($"{10 * Millimetre}")) { RelativeFrom = Wp.VerticalRelativePositionValues.Page },
            new Wp.Extent { Cx = 18 * Millimetre, Cy = 18 * Millimetre },
            new Wp.EffectExtent
            {
                LeftEdge = 0,
                TopEdge = 0,
                RightEdge = 0,
                BottomEdge = 0,
            },
            new Wp.WrapNone(),
            new Wp.DocProperties
            {
                Id = 1,
                Name = "核验码",
                Description = "扫码核验本文书是否在存证日志中",
            },
            new Wp.NonVisualGraphicFrameDrawingProperties(),
            graphic
        )
        {
            DistanceFromTop = 0,
            DistanceFromBottom = 0,
            DistanceFromLeft = 0,
            DistanceFromRight = 0,
            SimplePos = false,
            RelativeHeight = 1,
            BehindDoc = false,
            Locked = true,
            LayoutInCell = true,
            AllowOverlap = true,
        };
        return new Run(new Drawing(anchor));
    }

    /// <summary>A signature in its line and in its own proportions, at most 50 mm wide and 12 mm high. Nothing for bytes that are no PNG or JPEG.</summary>
    /// <param name="main">The document.</param>
    /// <param name="picture">The bytes as signed.</param>
    public static Run? Signature(MainDocumentPart main, byte[] picture)
    {
        var jpeg = picture.AsSpan().StartsWith((ReadOnlySpan<byte>)[0xFF, 0xD8, 0xFF]);
        if (!jpeg && !picture.AsSpan().StartsWith((ReadOnlySpan<byte>)[0x89, 0x50, 0x4E, 0x47]))
            return null;
        var (width, height) = ScaleToFit(PictureSize.Of(picture) ?? new(5, 2), 50, 12);
        var id = NextPictureId(main);
        var part = main.AddImagePart(jpeg ? ImagePartType.Jpeg : ImagePartType.Png);
        var graphic = CreateGraphic(part, picture, main, width, height, id, "签名");
        return CreateInlineRun(graphic, width, height, new Wp.DocProperties { Id = id, Name = $"签名{id - 1}" });
    }

    /// <summary>A photo in its own proportions, at most 150 mm wide and 82 mm high, a large one 115. Nothing for bytes that are no PNG or JPEG.</summary>
    public static Run? Photo(MainDocumentPart main, byte[] picture, bool large = false)
    {
        if (PictureSize.Of(picture) is not { } size)
            return null;
        var (width, height) = ScaleToFit(size, 150, large ? 115 : 82);
        var id = NextPictureId(main);
        var part = main.AddImagePart(picture[0] == 0xFF ? ImagePartType.Jpeg : ImagePartType.Png);
        return CreateInlineRun(
            CreateGraphic(part, picture, main, width, height, id, "照片"),
            width,
            height,
            new Wp.DocProperties { Id = id, Name = $"照片{id - 1}" }
        );
    }

    /// <summary>A chart over the whole width of the text.</summary>
    public static Run Chart(MainDocumentPart main, Diagram diagram)
    {
        var id = NextPictureId(main);
        var part = main.AddNewPart<ChartPart>();
        using (var xml = new MemoryStream(diagram.Chart.ToXml()))
            part.FeedData(xml);
        var graphic = new A.Graphic(
            new A.GraphicData(new Charts.ChartReference { Id = main.GetIdOfPart(part) }) { Uri = "http://schemas.openxmlformats.org/drawingml/2006/chart" }
        );
        return CreateInlineRun(
            graphic,
            PaperLook.TextWidth * 635L,
            diagram.Height * Millimetre,
            new Wp.DocProperties
            {
                Id = id,
                Name = $"图{id - 1}",
                Description = diagram.Chart.Title,
            }
        );
    }

    private static (long Width, long Height) ScaleToFit(PictureSize size, double maxWidth, double maxHeight)
    {
        var scale = Math.Min(maxWidth * Millimetre / size.Width, maxHeight * Millimetre / size.Height);
        return ((long)(size.Width * scale), (long)(size.Height * scale));
    }

    // The check code is number 1.
    private static uint NextPictureId(MainDocumentPart main) => (uint)(main.ImageParts.Count() + main.ChartParts.Count()) + 2;

    private static Run CreateInlineRun(A.Graphic graphic, long width, long height, Wp.DocProperties name) =>
        new(
            new Drawing(
                new Wp.Inline(
                    new Wp.Extent { Cx = width, Cy = height },
                    new Wp.EffectExtent
                    {
                        LeftEdge = 0,
                        TopEdge = 0,
                        RightEdge = 0,
                        BottomEdge = 0,
                    },
                    name,
                    new Wp.NonVisualGraphicFrameDrawingProperties(),
                    graphic
                )
                {
                    DistanceFromTop = 0,
                    DistanceFromBottom = 0,
                    DistanceFromLeft = 0,
                    DistanceFromRight = 0,
                }
            )
        );

    private static A.Graphic CreateGraphic(ImagePart part, byte[] bytes, OpenXmlPart owner, long width, long height, uint id, string name)
    {
        using (var content = new MemoryStream(bytes))
            part.FeedData(content);
        return new A.Graphic(
            new A.GraphicData(
                new Pic.Picture(
                    new Pic.NonVisualPictureProperties(
                        new Pic.NonVisualDrawingProperties { Id = id, Name = name },
                        new Pic.NonVisualPictureDrawingProperties()
                    ),
                    new Pic.BlipFill(new A.Blip { Embed = owner.GetIdOfPart(part) }, new A.Stretch(new A.FillRectangle())),
                    new Pic.ShapeProperties(
                        new A.Transform2D(new A.Offset { X = 0, Y = 0 }, new A.Extents { Cx = width, Cy = height }),
                        new A.PresetGeometry(new A.AdjustValueList()) { Preset = A.ShapeTypeValues.Rectangle }
                    )
                )
            )
            {
                Uri = "http://schemas.openxmlformats.org/drawingml/2006/picture",
            }
        );
    }
}
