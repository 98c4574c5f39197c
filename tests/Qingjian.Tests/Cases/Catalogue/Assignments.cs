using System.Text.Json.Nodes;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Cases.Catalogue;

internal static class Assignments
{
    /// <summary>The legal desk records that an area has given a cause to the bureau, and a head confirms it.</summary>
    public static async Task Assign(this CaseStory story, string code, string document = "《职责分工》（演政发〔2020〕1号）", string area = "611000")
    {
        await story.Legal.PostAsJsonAsync("/api/cause-drafts", new { code }).Done();
        var page = await Page();
        var draft = $"/api/cause-drafts/{page["versions"]!.AsArray()[^1]!["id"]}";
        page["entry"]!["assignments"]!
            .AsArray()
            .Add(
                new JsonObject
                {
                    ["document"] = document,
                    ["area"] = area,
                    ["from"] = "2020-01-01",
                }
            );
        await story.Legal.PutAsJsonAsync(draft, new { version = await Version(), entry = page["entry"] }).Done();
        await story.Legal.PostAsJsonAsync($"{draft}/submit", new { version = await Version(), reason = "登记分工" }).Done();
        await story
            .Leader.PostAsJsonAsync(
                $"{draft}/confirm",
                new
                {
                    version = await Version(),
                    reason = "已核对",
                    despiteText = true,
                }
            )
            .Done();
        await story.Host.DeliverEvents();

        async Task<JsonNode> Page() => (await story.Legal.GetFromJsonAsync<JsonNode>($"/api/causes/{code}"))!;
        async Task<long> Version() => (long)(await Page())["versions"]!.AsArray()[^1]!["version"]!;
    }
}
