using ImageMagick;
using ImageMagick.Drawing;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;

namespace Qingjian.Tests.Platform.OfficialSeals;

internal static class HandwritingSteps
{
    /// <summary>Keeps a stroke of some length as his signature, and gives it as it is stored.</summary>
    public static async Task<string> KeepSignature(this HttpClient who, int length)
    {
        (await who.PutAsJsonAsync("/api/my/signature", new { fileId = await MattersScene.Upload(who, "白纸.png", 1) }).Code()).ShouldBe("signature-blank");
        using var pad = new MagickImage(MagickColors.Transparent, 200, 80);
        new Drawables().StrokeColor(MagickColors.Black).StrokeWidth(3).Line(20, 20, length, 60).Draw(pad);
        using var form = new MultipartFormDataContent { { new ByteArrayContent(pad.ToByteArray(MagickFormat.Png)), "file", "签名.png" } };
        await who.PutAsJsonAsync("/api/my/signature", new { fileId = (await who.PostAsync("/api/files/", form).Done()).Id() }).Done();
        return (await who.Read("/api/my/signature")).Text("picture");
    }

    public static async Task<IEnumerable<string>> Handwritings(this CaseStory story, string path) =>
        (await story.Legal.GetStringAsync(path)).Split("\"handwriting\":\"").Skip(1).Select(rest => rest.Split('"')[0]);
}
