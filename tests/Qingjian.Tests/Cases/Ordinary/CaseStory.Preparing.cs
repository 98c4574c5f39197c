using System.Text.Json;
using System.Text.Json.Nodes;
using Qingjian.Platform.Access;
using Qingjian.Platform.Rules;
using Qingjian.Platform.Storage;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Cases.Ordinary;

// What the page of a case leads its people to before an act, for stories that are about something else. Try sends an act without it.
internal sealed partial class CaseStory
{
    public static readonly object SoundMonitor = new
    {
        document = "验收意见 演环验〔2025〕3号",
        conforms = true,
        published = true,
        faithful = true,
    };

    /// <param name="refusal">The code that the story expects; what would prevent it is left undone.</param>
    private async Task<object> Prepared(HttpClient who, string act, object body, string? refusal)
    {
        if (!who.DefaultRequestHeaders.Contains(Strictness.Header))
            return body;
        if (act == "approve-filing" && refusal != "unit-opinion")
            await Endorsed(JsonSerializer.SerializeToNode(body, HouseJson.Options)!["linked"]?.GetValue<bool>() == true);
        if (act != "submit-report")
            return body;
        var (file, report) = (await Read(Leader), JsonSerializer.SerializeToNode(body, HouseJson.Options)!.AsObject());
        if (refusal != "monitor-unreviewed" && file["goal"]?["lacks"]!.AsArray().Any(lack => $"{lack!["act"]}" == "reviewMonitor") == true)
            await Besides(who, "review-monitor", SoundMonitor);
        if (refusal != "elements-unproven" && !report.ContainsKey("unproven"))
            report["unproven"] = new JsonArray([
                .. from each in file["elements"]!.AsArray()
                where each["evidenceIds"]!.AsArray().Count == 0
                select new JsonObject { ["of"] = $"{each["element"]!["id"]}", ["reason"] = "现场检查时已经核对，当事人没有异议" },
            ]);
        return report;
    }

    /// <summary>From now on its people call as a program of an earlier release does.</summary>
    public CaseStory ByReleasedProgram()
    {
        foreach (var who in new[] { Officer, Second, Leader, Reviewer, Legal })
            who.AsReleasedProgram();
        return this;
    }

    private async Task Endorsed(bool linked)
    {
        using var head =
            $"{(await Read(Leader))["case"]!["filing"]!["unit"]?["standing"]}" == "asked" ? await Host.As(Role.EnforcementLead, name: "大队长") : null;
        if (head is not null)
            await Besides(head, "endorse-filing", new { opinion = "同意承办人意见", linked });
    }

    // Where it is refused, the act that follows is too, and the story reads that refusal.
    private async Task Besides(HttpClient who, string act, object body)
    {
        using var answer = await Try(who, act, body);
        if (answer.IsSuccessStatusCode)
            await Refresh();
    }
}
