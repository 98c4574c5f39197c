using System.Text;
using Qingjian.Platform.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Edge;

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

    [Fact]
    public async Task A_search_word_that_is_too_long_is_refused_in_words()
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        (await officer.GetAsync($"/api/sources?q={new string('a', 100_000)}").Code()).ShouldBe("address-too-long");
        await officer.Read($"/api/sources?q={new string('a', 100)}");
    }
}
