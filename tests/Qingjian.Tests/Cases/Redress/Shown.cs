using System.Text.Json.Nodes;
using Qingjian.Tests.Cases.Ordinary;

namespace Qingjian.Tests.Cases.Redress;

/// <summary>What the pages show of the decisions of a case.</summary>
/// <param name="Bar">The stages from the first decision on, each with what became of it or, unless it is done, its standing.</param>
/// <param name="Publicity">The last ground of 执法公示, after its standing.</param>
/// <param name="Party">What the party is told of decisions that fell.</param>
/// <param name="Marks">The marks on the party's papers.</param>
/// <param name="Outcome">Its line in the party's list.</param>
/// <param name="Told">The party still sees a penalty as proposed.</param>
/// <param name="Fine">The amount in the list of cases.</param>
internal sealed record Shown(string Bar, string Publicity, string Party, string Marks, string Outcome, bool Told, decimal? Fine)
{
    public static async Task<Shown> Of(CaseStory story)
    {
        var (file, mine) = (await story.Read(story.Leader), await story.Read(story.Party));
        var stages = file["procedure"]!["stages"]!.AsArray().Select(each => $"{each!["name"]}{each["undone"] ?? each["standing"]}".Replace("done", ""));
        var ground = (await story.Leader.GetFromJsonAsync<JsonNode>($"/api/cases/{story.Case}/quality"))!["systems"]![0]!["grounds"]!.AsArray()[^1]!;
        return new(
            string.Join(' ', stages.SkipWhile(stage => !stage.Contains("决定", StringComparison.Ordinal))),
            $"{ground["standing"]} {ground["sentence"]}",
            string.Join('；', mine["undone"]!.AsArray()),
            string.Concat(mine["papers"]!.AsArray().Select(paper => $"{paper!["undone"]}")),
            $"{(await Row(story.Party, "/api/my/cases"))["outcome"]}",
            mine["notice"] is not null,
            (await Row(story.Leader, "/api/cases"))["fine"]?.GetValue<decimal>()
        );

        async Task<JsonNode> Row(HttpClient who, string list) =>
            (await who.GetFromJsonAsync<JsonNode>($"{list}?size=200"))!["items"]!.AsArray().Single(row => $"{row!["id"]}" == story.Case)!;
    }
}
