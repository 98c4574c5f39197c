using ImageMagick;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Writing;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Papers;

public sealed class ContentDigestTests
{
    [Fact]
    public void Two_files_that_are_written_from_the_same_text_have_the_same_digest() => ComputeDigest().ShouldBe(ComputeDigest());

    [Fact]
    public void Another_text_picture_check_code_or_setup_gives_another_digest() =>
        new[]
        {
            ComputeDigest(),
            ComputeDigest(text: "第2页"),
            ComputeDigest(text: "R0123456789abcdef"),
            ComputeDigest(text: "Rfedcba9876543210"),
            ComputeDigest(colour: "blue"),
            ComputeDigest(checkAddress: "QJ:2"),
            ComputeDigest(setup: "仿宋"),
        }.ShouldBeUnique();

    private static string ComputeDigest(string text = "第1页", string colour = "red", string checkAddress = "QJ:1", string setup = "宋体")
    {
        using var picture = new MagickImage(new MagickColor(colour), 40, 30);
        Block[] blocks = [new Paragraph(text), new Photo(picture.ToByteArray(MagickFormat.Jpeg), ["现场"], FileId: null)];
        var docx = PaperWriter.Write(new("RECORDS", "演示局", "笔录", null, blocks), PaperLook.Official, DateTimeOffset.UnixEpoch, checkAddress);
        return ContentDigest.Compute(docx, setup);
    }
}
