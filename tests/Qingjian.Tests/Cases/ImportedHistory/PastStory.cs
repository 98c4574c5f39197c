using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Tests.Cases.Discretion;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;

namespace Qingjian.Tests.Cases.ImportedHistory;

/// <summary>A bureau on 2026-11-18, with a source and two officers whose names no other story on the host has.</summary>
/// <param name="Tag">Stands in all its names and numbers.</param>
internal sealed record PastStory(CaseStory Case, HttpClient Lead, string Tag)
{
    private static int stories;

    public string Firm => $"演示{Tag}化工有限公司";
    public string Officers => $"秦{Tag}、顾{Tag}";

    public static async Task<PastStory> Begin(HostFixture host)
    {
        var story = await CaseStory.Begin(host);
        story.Day(11, 18);
        var tag = $"{(char)('丁' + Interlocked.Increment(ref stories))}";
        var past = new PastStory(story, await host.As(Role.EnforcementLead, "611000", name: "支队长"), tag);
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            (await db.Enterprises.SingleAsync(each => each.Id == story.EnterpriseId)).Name = past.Firm;
            (await db.People.SingleAsync(each => each.Id == story.OfficerId)).Name = $"秦{tag}";
            (await db.People.SingleAsync(each => each.Id == story.SecondId)).Name = $"顾{tag}";
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return 0;
        });
        return past;
    }

    public Task<JsonElement> Check(string kind, string table) => Lists.AsPage(Lead, kind, table, changes: true);

    /// <summary>Takes in a table without faults, and gives the address of its batch.</summary>
    public async Task<string> Import(string kind, string table)
    {
        var batch = await Check(kind, table);
        Lists.Faults(batch).ShouldBeEmpty();
        (await Lead.TakeIn(batch)).GetProperty("bad").GetInt32().ShouldBe(0);
        return $"/api/imports/batches/{batch.Id()}";
    }

    public async Task<JsonArray> Rows(string? words = null) => (await Lead.Get($"/api/past?size=200&q={words ?? Firm}"))["items"]!.AsArray();

    /// <summary>Imports one open case with these further cells, and turns the story to it.</summary>
    public async Task OpenCase(string headings, string cells)
    {
        await Import(
            "open-cases",
            $"""
            立案文号,当事人,承办人,案由,违法事实,案件来源,发现日期,立案日期,{headings}
            演{Tag}环立[2026]31号,{Firm},{Officers},V003,总排口化学需氧量超标0.5倍,日常检查,2026-09-08,2026-09-16,{cells}
            """
        );
        await Case.TurnTo((await Rows()).Single()!["id"].Word());
        await EveryPartOpens(Case.Case);
    }

    public async Task EveryPartOpens(string id)
    {
        foreach (var part in new[] { "", "/choices", "/quality", "/weighing", "/like", "/dossier" })
            (await Lead.GetAsync($"/api/cases/{id}{part}")).IsSuccessStatusCode.ShouldBeTrue(part);
        await Lead.Read($"/api/case-publicity/{id}");
    }

    public async Task<HttpResponseMessage> Correct(string id, string title, string text)
    {
        var row = await Lead.Get($"/api/past/{id}");
        var cells = row["cells"]!.AsArray().ToDictionary(cell => cell!["title"].Word(), cell => cell!["text"].Word());
        cells[title] = text;
        return await Lead.PostAsJsonAsync(
            $"/api/past/{id}/correct",
            new
            {
                version = row["version"]!.GetValue<long>(),
                cells,
                reason = "录错了",
            }
        );
    }

    public async Task<decimal?> Counted(string dataset, string measure, string from = "2020-01-01") =>
        (await Lead.Get($"/api/datasets/{dataset}/table?measures={measure}&from={from}&to=2026-12-31"))["total"]![0]!["value"]?.Amount();
}
