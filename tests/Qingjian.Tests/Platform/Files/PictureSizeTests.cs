using ImageMagick;
using Qingjian.Platform.Files;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Files;

public sealed class PictureSizeTests
{
    [Theory]
    [InlineData(MagickFormat.Png)]
    [InlineData(MagickFormat.Jpeg)]
    [InlineData(MagickFormat.Pjpeg)]
    public void A_picture_has_its_size_and_a_damaged_one_never_throws(MagickFormat format)
    {
        using var image = new MagickImage(MagickColors.Red, 30, 20);
        var bytes = image.ToByteArray(format);
        PictureSize.Of(bytes).ShouldBe(new PictureSize(30, 20));
        PictureSize.Of(bytes[..20]).ShouldBeNull();
        for (var at = 0; at < bytes.Length; at++)
        {
            PictureSize.Of(bytes[..at]).ShouldBeOneOf(null, new PictureSize(30, 20));
            foreach (var wrong in (byte[])[0, 1, 0xFF])
                Should.NotThrow(() => PictureSize.Of([.. bytes[..at], wrong, .. bytes[(at + 1)..]]));
        }
    }
}
