using System.Text;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Http;

[Trait("run", "full")]
public sealed class InputLimitsOnSqlite(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Theory]
    [InlineData("../../文记.csv", "文记.csv")]
    [InlineData(@"C:\台账\文记.csv", "文记.csv")]
    public async Task An_uploaded_file_keeps_only_the_last_part_of_its_name(string sent, string kept)
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        var part = new ByteArrayContent("a,b"u8.ToArray());
        part.Headers.TryAddWithoutValidation("Content-Disposition", $"form-data; name=file; filename*=utf-8''{Uri.EscapeDataString(sent)}");
        var file = await officer.PostAsync("/api/files", new MultipartFormDataContent { part }).Done();
        file.Text("name").ShouldBe(kept);
        (await officer.GetAsync($"/api/files/{file.Id()}")).Content.Headers.ContentDisposition!.FileNameStar.ShouldBe(kept);
    }

    [Theory]
    [InlineData("""{"type":"FeatureCollection","features":[]}""")]
    [InlineData("<kml></kml>")]
    public async Task A_map_file_of_more_than_30_MB_is_refused(string text)
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        var form = Lists.Form(Encoding.UTF8.GetBytes(text.PadRight(31 << 20)), "网格");
        (await engineer.PostAsync("/api/grids/borders/read", form).Code()).ShouldBe("border-too-large");
    }

    [Theory]
    [InlineData("/api/files", 102 << 20, "（100 MB）")]
    [InlineData("/api/imports/enterprises", 33 << 20, "（32 MB）")]
    [InlineData("/api/session", 17 << 10, "（16 KB）")]
    public async Task A_refusal_for_size_names_the_limit(string path, int bytes, string limit)
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        using HttpContent body = path == "/api/session" ? JsonContent.Create(new { name = new string('a', bytes) }) : Lists.Form(new byte[bytes], "表.csv");
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = body, Headers = { ExpectContinue = true } };
        var (status, problem) = await engineer.SendAsync(request).Refused();
        status.ShouldBe(413);
        problem.Text("title").ShouldContain(limit);
    }

    [Theory]
    [InlineData("企业名称,地址\n甲厂,", "", "第2行")]
    [InlineData("企业名称,地址\n甲厂,\"", "\"", "第2行")]
    [InlineData("<html><table><tr><td>地址</td></tr><tr><td>", "</td></tr></table></html>", "文件中")]
    public void A_cell_of_more_than_a_million_characters_is_refused(string before, string after, string where)
    {
        Read(1_000_000).Try(out _, out _).ShouldBeTrue();
        Read(1_000_001).Try(out _, out var why).ShouldBeFalse();
        why!.Message.ShouldStartWith($"{where}有单元格超过100万个字符");

        Outcome<IReadOnlyList<SheetRow>> Read(int length) =>
            SheetReader.Read(new MemoryStream(Encoding.UTF8.GetBytes(before + new string('a', length) + after)));
    }

    [Fact]
    public async Task A_search_word_that_is_too_long_is_refused_in_words()
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        (await officer.GetAsync($"/api/sources?q={new string('a', 100_000)}").Code()).ShouldBe("address-too-long");
        await officer.Read($"/api/sources?q={new string('a', 100)}");
    }
}
