using System.Diagnostics;
using System.Text;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Operations.SettingsPage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Settings;

[Trait("run", "full")]
[Drives(typeof(FontSettings))]
public sealed class FontSettingTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Body = "仿宋_GB2312";

    [Fact]
    public async Task An_uploaded_font_is_printed_until_it_is_removed()
    {
        using var admin = await host.As(Role.SystemAdministrator);
        var font = await FontThatIsNotInstalled();
        (await Upload(admin, "PK\u0003\u0004字体"u8.ToArray()).Code()).ShouldBe("font-kind");
        (await Upload(admin, font[..200]).Code()).ShouldBe("font-kind");
        await Upload(admin, font).Done();
        (await Upload(admin, font).Code()).ShouldBe("font-twice");

        var file = (await admin.Read("/api/settings/fonts")).GetProperty("files").EnumerateArray().ShouldHaveSingleItem();
        (await admin.Set("fonts", new { faces = new Dictionary<string, string> { [Body] = "没有的字体" } }).Code()).ShouldBe("font-unknown");
        var faces = new Dictionary<string, string> { [Body] = file.Text("family") };
        await admin.Set("fonts", new { faces }).Done();
        (await Sample(admin)).ShouldContain("+TestSansCJK");

        await admin.Set("fonts", new { faces, remove = (string[])[file.Id()] }).Done();
        (await admin.Read("/api/settings/fonts")).Each("faces", "printed").ShouldNotContain(file.Text("family"));
        (await Sample(admin)).ShouldNotContain("TestSansCJK");
    }

    private static async Task<string> Sample(HttpClient admin) => Encoding.Latin1.GetString(await admin.GetByteArrayAsync("/api/settings/fonts/sample"));

    private static async Task<HttpResponseMessage> Upload(HttpClient admin, byte[] font)
    {
        using var form = new MultipartFormDataContent { { new ByteArrayContent(font), "file", "字体.ttc" } };
        return await admin.PostAsync("/api/settings/fonts/files", form);
    }

    // The machine's Noto Sans CJK, which the tests of papers need too, under another name.
    private static async Task<byte[]> FontThatIsNotInstalled()
    {
        var match = await Process.RunAndCaptureTextAsync("fc-match", ["--format=%{file}", "Noto Sans CJK SC"]);
        var font = await File.ReadAllBytesAsync(match.StandardOutput);
        foreach (var encoding in (Encoding[])[Encoding.ASCII, Encoding.BigEndianUnicode])
        foreach (var old in ((string[])["Noto Sans", "NotoSans"]).Select(encoding.GetBytes))
            for (int at = 0, next; (next = font.AsSpan(at).IndexOf(old)) >= 0; at += next + old.Length)
                encoding.GetBytes("Test").CopyTo(font, at + next);
        return font;
    }
}
