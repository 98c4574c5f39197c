using System.Text.Json.Nodes;
using Microsoft.Extensions.Options;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Platform.Core.Storage;
using Shouldly;

namespace Qingjian.Tests.Fixtures;

/// <summary>Ticks the items of an approval as its form does, for stories that are about something else.</summary>
internal static class Ticks
{
    /// <summary>The steps of today's law.</summary>
    public static readonly IReadOnlyList<ApprovalStep> Steps = new ApprovalLaw(Options.Create(new StorageOptions())).On(DateOnly.MaxValue);

    /// <summary>Adds a passed tick for every item, unless the body says something of them itself.</summary>
    /// <param name="who">The user who takes the action.</param>
    /// <param name="json">The body.</param>
    /// <param name="thing">Its address.</param>
    /// <param name="act">The action, as named in its route.</param>
    public static async Task Tick(this HttpClient who, JsonObject json, string thing, string act)
    {
        var asked = Steps
            .SelectMany(step => step.Acts)
            .Select(kind => kind.Split('.'))
            .Any(kind => kind[1] == act && thing.Contains($"/{kind[0].TrimEnd('y')}", StringComparison.Ordinal));
        if (!asked || json.ContainsKey("items"))
            return;
        using var sheet = await who.GetAsync($"/api/approvals/{thing.Split('/')[^1]}/{act}");
        ((int)sheet.StatusCode).ShouldBeLessThan(500, $"the items of {act}");
        if (sheet.IsSuccessStatusCode)
            json["items"] = Passed((await sheet.Content.ReadFromJsonAsync<JsonNode>())!);
    }

    /// <summary>Every item of a sheet, passed.</summary>
    public static JsonArray Passed(JsonNode sheet) =>
        [
            .. sheet["items"]!
                .AsArray()
                .Select(item => new JsonObject
                {
                    ["name"] = $"{item!["name"]}",
                    ["passed"] = true,
                    ["note"] = "",
                }),
        ];
}
