using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Matters;
using Qingjian.Vocabulary;
using Shouldly;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>The steps that most stories end with, each on the day that the clock of the host shows.</summary>
internal static class StoryEnding
{
    public static DateOnly Today(this CaseStory story) => BeijingTime.DayOf(story.Host.Clock.GetUtcNow());

    /// <summary>Posts an action and expects a refusal with this code that names an article.</summary>
    public static async Task RefusedUnder(this CaseStory story, string article, HttpClient who, string act, object body, string code)
    {
        var refusal = await story.Refused(who, act, body, code);
        var said = refusal.ToJsonString(new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
        said.ShouldContain(article);
    }

    /// <summary>The words of the latest paper of a kind.</summary>
    public static async Task<string> Words(this CaseStory story, string code)
    {
        var paper = await story.Leader.GetFromJsonAsync<JsonNode>($"/api/papers/{await story.Paper(code)}");
        return paper!.ToJsonString(new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
    }

    /// <summary>The page in plain words of the latest paper of a kind.</summary>
    public static async Task<string> Plain(this CaseStory story, string code)
    {
        var page = await story.Leader.GetFromJsonAsync<JsonNode>($"/api/papers/{await story.Paper(code)}/plain");
        return string.Join('\n', page!["sheet"]!["lines"]!.AsArray().Select(line => (string?)line!["text"]));
    }

    /// <summary>The title of the latest paper of a kind.</summary>
    public static async Task<string> Title(this CaseStory story, string code) =>
        (string)(await story.Leader.GetFromJsonAsync<JsonNode>($"/api/papers/{await story.Paper(code)}"))!["title"]!;

    /// <summary>The monitor behind the data passes its review.</summary>
    public static Task ReviewMonitor(this CaseStory story) =>
        story.Act(
            story.Officer,
            "review-monitor",
            new
            {
                document = "验收意见",
                conforms = true,
                published = true,
                faithful = true,
            }
        );

    public static async Task DecideAndServe(this CaseStory story)
    {
        var decision = await story.Act(story.Leader, "decide", new { });
        await story.Serve(story.Officer, decision["paperId"]!.GetValue<string>(), story.Today());
    }

    /// <summary>Publishes the served decision, and waits until the case has handled the event: an event delivered later would change the case during the next
    /// action.</summary>
    public static async Task Publish(this CaseStory story)
    {
        await story.Host.DeliverEvents();
        var waiting = (await story.Legal.GetFromJsonAsync<JsonNode>("/api/publications?size=200"))!["items"]!.AsArray();
        var at = $"/api/publications/{waiting.First(each => each!["caseId"]!.GetValue<string>() == story.Case)!["id"]}";
        await MattersScene.Post(
            story.Legal,
            $"{at}/publish",
            new { compared = true, version = (await story.Legal.GetFromJsonAsync<JsonNode>(at))!["version"]!.GetValue<long>() }
        );
        await story.Host.DeliverEvents();
        await story.Refresh();
    }

    /// <summary>Publishes the served decision, pays the fine and closes the case.</summary>
    public static async Task PublishPayAndClose(this CaseStory story, decimal fine)
    {
        await story.Publish();
        await story.Act(
            story.Officer,
            "payments",
            new
            {
                on = story.Today(),
                principal = fine,
                lateFee = 0,
                receiptNo = NewId.Make()[..10],
                channel = "银行",
            }
        );
        await story.Act(story.Officer, "propose-closing", new { ground = "行政处罚决定由当事人履行完毕", result = "罚款缴清" });
        (await story.Act(story.Leader, "close", new { }))["state"]!.GetValue<string>().ShouldBe("closed");
    }
}
