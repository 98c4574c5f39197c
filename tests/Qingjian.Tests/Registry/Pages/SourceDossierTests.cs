using System.Text.Json;
using DocumentFormat.OpenXml.Packaging;
using Qingjian.Registry.Pages;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Pages;

[Drives(typeof(SourceDossier))]
public abstract class SourceDossierTests(HostFixture host)
{
    [Fact]
    public async Task The_whole_file_is_one_paper_that_masks_what_the_page_masks()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var plant = await engineer.NewEnterprise("档案导出厂");
        await Enter(
            engineer,
            plant,
            "contact",
            new()
            {
                ["name"] = "郑值班",
                ["role"] = "值班",
                ["phone"] = "13912345678",
            }
        );
        await Enter(engineer, plant, "product", new() { ["name"] = "熟料水泥" });
        var text = await Read(engineer, plant);
        foreach (var part in new[] { "档案导出厂", "企业事业单位", "郑值班", "139****5678", "熟料水泥", "经过" })
            text.ShouldContain(part);
        text.ShouldNotContain("13912345678");
        (await engineer.GetAsync("/api/sources/none/dossier")).StatusCode.ShouldBe(System.Net.HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_plot_shows_in_the_list_what_it_is_and_its_paper_has_no_codes()
    {
        using var engineer = await host.Engineer();
        var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise("东关旧厂地块"))!.AsObject();
        (form["kind"], form["creditCode"], form["permitNo"], form["industry"]) = ("plot", null, null, "");
        var plot = (await engineer.PostAsJsonAsync("/api/sources", form).Done()).Id();
        var row = (await engineer.GetAsync("/api/sources?kind=plot").Done()).GetProperty("items").EnumerateArray().Single(each => each.Id() == plot);
        row.Text("kindName").ShouldBe("建设用地地块");
        (await Read(engineer, plot)).ShouldNotContain("统一社会信用代码");
    }

    private static async Task Enter(HttpClient engineer, string source, string kind, Dictionary<string, string> answers) =>
        await engineer
            .PostAsJsonAsync(
                $"/api/sources/{source}/entries",
                new
                {
                    kind,
                    answers,
                    origin = "bureau",
                }
            )
            .Done();

    private static async Task<string> Read(HttpClient engineer, string source)
    {
        using var docx = await engineer.GetAsync($"/api/sources/{source}/dossier");
        docx.EnsureSuccessStatusCode();
        using var paper = WordprocessingDocument.Open(await docx.Content.ReadAsStreamAsync(), false);
        return paper.MainDocumentPart!.Document!.Body!.InnerText;
    }
}

[Trait("run", "full")]
public sealed class SourceDossierOnSqlite(SqliteHost host) : SourceDossierTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SourceDossierOnPostgres(PostgresHost host) : SourceDossierTests(host), IClassFixture<PostgresHost>;
