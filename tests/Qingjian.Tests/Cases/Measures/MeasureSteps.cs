using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Measures;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Vocabulary;
using Shouldly;

namespace Qingjian.Tests.Cases.Measures;

/// <summary>A sub-procedure of a story, and the calls that its page makes.</summary>
internal sealed record Track(CaseStory Story, string Kind, string Id)
{
    public async Task<JsonNode> Read() => (await Story.Leader.GetFromJsonAsync<JsonNode>($"/api/{Kind}/{Id}"))!["thing"]!;

    public async Task<string?> Says(string field) => (await Read())[field]?.ToString();

    public async Task<JsonNode> Clock(string key) => (await Clocks(key)).Last()!;

    public async Task<IEnumerable<JsonNode?>> Clocks(string key) => (await Parts())["clocks"]!.AsArray().Where(clock => clock.Text("key") == key);

    public async Task Act(HttpClient who, string act, object body)
    {
        var answer = await Try(who, act, body);
        answer.IsSuccessStatusCode.ShouldBeTrue($"{act}: {await answer.Content.ReadAsStringAsync()}");
    }

    public async Task Refused(HttpClient who, string act, object body, string code, string article) => await (await Try(who, act, body)).Names(code, article);

    /// <summary>Serves every paper of the track that waits for it, today.</summary>
    public async Task Serve()
    {
        await Story.Refresh();
        foreach (var paper in (await Parts())["papers"]!.AsArray().Where(one => one.Text("forParty") == "true" && one.Text("served") == "false"))
            await Story.Serve(Story.Officer, paper.Text("id"), Story.Today());
    }

    private async Task<JsonNode> Parts() => (await Story.Leader.GetFromJsonAsync<JsonNode>($"/api/cases/{Story.Case}/tracks/{Id}"))!;

    private async Task<HttpResponseMessage> Try(HttpClient who, string act, object body)
    {
        var json = JsonSerializer.SerializeToNode(body, StoredJson.Options)!.AsObject();
        json["version"] = (await Read())["version"]!.GetValue<long>();
        await who.Tick(json, $"/api/{Kind}/{Id}", act);
        return await who.PostAsJsonAsync($"/api/{(who == Story.Party ? "my/" : "")}{Kind}/{Id}/{act}", json);
    }
}

/// <summary>Steps of a case that the stories of measures share.</summary>
internal static class MeasureSteps
{
    public static string Text(this JsonNode? node, string field) => node![field]!.ToString();

    public static DateOnly Today(this CaseStory story) => BeijingTime.DayOf(story.Host.Clock.GetUtcNow());

    /// <summary>The same fields with some changed.</summary>
    public static JsonObject With(this object body, object changes)
    {
        var json = JsonSerializer.SerializeToNode(body, StoredJson.Options)!.AsObject();
        foreach (var (name, value) in JsonSerializer.SerializeToNode(changes, StoredJson.Options)!.AsObject())
            json[name] = value?.DeepClone();
        return json;
    }

    /// <summary>A refusal with this code, which names this article.</summary>
    public static async Task Names(this HttpResponseMessage answer, string code, string article)
    {
        var text = await answer.Content.ReadAsStringAsync();
        ((int)answer.StatusCode).ShouldBe(422, text);
        var problem = JsonNode.Parse(text)!;
        problem.Text("code").ShouldBe(code, text);
        string.Concat(problem.AsObject().Select(field => field.Value is JsonValue said ? said.ToString() : "")).ShouldContain(article);
    }

    public static async Task Refused(this CaseStory story, HttpClient who, string act, object body, string code, string article) =>
        await (await story.Try(who, act, body)).Names(code, article);

    public static async Task<CaseStory> Investigating(HostFixture host)
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        return story;
    }

    /// <summary>The legal desk confirms, once for the host, that the order on limiting production still holds.</summary>
    public static async Task ConfirmCurbRules(this CaseStory story)
    {
        var digest = Judgement.Law.Book.Rules.Single(rule => rule.Path == "measures/2026-08-15.json").Digest;
        if (!await story.Host.InScope(services => services.GetRequiredService<IRuleConfirmations>().IsConfirmed(digest, default)))
            await story.Legal.PostAsJsonAsync($"/api/rules/{digest}/confirm", new { source = "生态环境部网站", note = "仍然有效" }).Done();
    }

    /// <summary>Takes an action that begins a sub-procedure.</summary>
    public static async Task<Track> Begins(this CaseStory story, HttpClient who, string act, object body, string kind)
    {
        await story.Refresh();
        await story.Act(who, act, body);
        return new(story, kind, (await story.Read(story.Leader))["tracks"]!.AsArray()[^1].Text("id"));
    }

    public static object[] Things(string name = "潜水泵", string? sort = "设备") =>
        [
            new
            {
                name,
                quantity = "2台",
                model = "WQ25",
                place = "调节池旁",
                sort,
            },
        ];

    public static object Proposal(string kind = "sealing", string groundId = "evidence", string name = "潜水泵") =>
        new
        {
            kind,
            groundId,
            reason = "以潜水泵和软管绕过处理设施排水",
            things = Things(name),
            related = true,
            notSeizedElsewhere = true,
        };

    public static object Sealed(this CaseStory story) =>
        new
        {
            at = story.Host.Clock.GetUtcNow(),
            until = story.Host.Clock.GetUtcNow(),
            seals = new List<string> { "封0001" },
            presence = "signed",
            attendee = "吕桐",
            attendeeRelation = "环保专员",
            bothOfficers = true,
            rightsTold = true,
            noStatement = true,
            haltsDischarge = true,
        };

    /// <summary>Proposed, approved, carried out and served today.</summary>
    public static async Task<Track> Seized(this CaseStory story, string kind = "sealing")
    {
        var seizure = await story.Begins(story.Officer, "propose-seizure", Proposal(kind), "seizures");
        await seizure.Act(story.Leader, "approve", new { reason = "情况属实" });
        await seizure.Act(story.Officer, "seize", story.Sealed());
        await seizure.Serve();
        return seizure;
    }

    /// <summary>The request that tells the party a period of testing, with the laboratory's commission.</summary>
    public static async Task<object> Tested(this CaseStory story, string from, string to) =>
        new
        {
            subject = "危险特性鉴别",
            body = "省监测站",
            from,
            to,
            fileIds = new[] { await MattersScene.Upload(story.Officer, "委托书.png", 7) },
        };

    public static object ToPreserve(string name = "运行台账", string? sort = null) =>
        new
        {
            reason = "台账可能被销毁",
            things = Things(name, sort),
            onlyEvidence = true,
        };

    public static async Task<Track> Preserving(this CaseStory story, string name = "运行台账") =>
        await story.Begins(story.Officer, "propose-preservation", ToPreserve(name), "preservations");

    public static object Kept(this CaseStory story) =>
        new
        {
            at = story.Host.Clock.GetUtcNow(),
            presence = "signed",
            attendee = "吕桐",
            attendeeRelation = "环保专员",
            bothOfficers = true,
        };

    /// <summary>An order to rectify, made and served today.</summary>
    public static async Task Order(this CaseStory story)
    {
        var order = await story.Act(story.Officer, "order-rectification", new { content = "立即停止超标排放", due = story.Today() });
        await story.Serve(story.Officer, order.Text("paperId"), story.Today());
    }

    public static Task<JsonNode> Reinspect(this CaseStory story, string finding) =>
        story.Act(
            story.Officer,
            "reinspection",
            new
            {
                on = story.Today(),
                finding,
                note = "暗查时对总排口采样",
            }
        );

    public static object Reported(params string[] other) =>
        new
        {
            course = "现场检查并询问",
            conclusion = "事实清楚",
            warning = false,
            withFine = true,
            other,
            complex = false,
            publicInterest = false,
        };

    /// <summary>From the investigation to a fine of 100,000 yuan, with further kinds, served on 2026-10-23.</summary>
    public static async Task Fined(this CaseStory story, params string[] other)
    {
        await story.Assessed(other);
        await story.ReviewAndNotify();
        await story.Decided(discussed: other.Length > 0);
    }

    public static async Task Assessed(this CaseStory story, params string[] other)
    {
        await story.Refresh();
        await story.AssessAndReport(100000);
        if (other.Length == 0)
            return;
        await story.Act(story.Reviewer, "review/return", new { reason = "请考虑限产停产" });
        await story.Act(story.Officer, "submit-report", Reported(other));
    }

    public static async Task Decided(this CaseStory story, bool discussed)
    {
        if (discussed)
            await story.Discuss();
        story.Day(10, 23);
        await story.Serve(story.Officer, (await story.Act(story.Leader, "decide", new { })).Text("paperId"), story.Today());
    }

    /// <summary>Pays what is owed and publishes the decision.</summary>
    public static async Task Settle(this CaseStory story)
    {
        await story.Refresh();
        var debt = (await story.Read(story.Leader))["debt"]!;
        var (principal, lateFee) = (debt["principal"]!.GetValue<decimal>(), debt["lateFee"]!.GetValue<decimal>());
        await story.Act(
            story.Officer,
            "payments",
            new
            {
                on = story.Today(),
                principal,
                lateFee,
                receiptNo = $"NO.{story.Case}",
                channel = "银行",
            }
        );
        await story.Host.DeliverEvents();
        var waiting = (await story.Legal.GetFromJsonAsync<JsonNode>("/api/publications?state=prepared&size=200"))!["items"]!.AsArray();
        var path = $"/api/publications/{waiting.Single(one => one.Text("caseId") == story.Case).Text("id")}";
        var version = (await story.Legal.GetFromJsonAsync<JsonNode>(path))!["version"]!.GetValue<long>();
        await MattersScene.Post(story.Legal, $"{path}/publish", new { compared = true, version });
        await story.Host.DeliverEvents();
        await story.Refresh();
    }

    public static readonly object Complex = new { complexity = "wideInquiry", reason = "尚需查明排放去向" };
    public static readonly object Uncorrected = new { need = "uncorrected", reason = "情况属实" };

    public static readonly object Performed = new { ground = "行政处罚决定由当事人履行完毕", result = "已履行" };

    public static async Task Close(this CaseStory story, string? ground = null)
    {
        await story.Refresh();
        await story.Act(story.Officer, "propose-closing", ground is null ? Performed : new { ground, result = ground });
        (await story.Act(story.Leader, "close", new { })).Text("state").ShouldBe("closed");
    }

    public static Task<int> Watch(this CaseStory story) =>
        story.Host.InScope(async services =>
        {
            await services.GetRequiredService<WatchMeasures>().Run(default);
            return 0;
        });

    /// <summary>What the last paper of this code says, tables included.</summary>
    public static async Task<string> Words(this CaseStory story, string code) =>
        Regex.Unescape(await story.Leader.GetStringAsync($"/api/papers/{await story.Paper(code)}"));

    /// <summary>The last day that the officer's inbox gives for serving the papers of a measure; null if it gives none.</summary>
    public static async Task<string?> LastDayToServe(this CaseStory story, Track measure)
    {
        var due = (await story.Officer.ListInboxSteps()).Single(one => one.Id() == measure.Id && one.Text("step") == "送达文书").GetProperty("dueAt");
        return due.GetString() is null ? null : $"{BeijingTime.DayOf(due.GetDateTimeOffset().AddSeconds(-1)):yyyy-MM-dd}";
    }

    /// <summary>The step for which an entity is in somebody's inbox; null when it is not there.</summary>
    public static async Task<string?> Step(this HttpClient who, string box, string id) =>
        (await who.ListInboxSteps(box)).Where(one => one.Id() == id).Select(one => one.Text("step")).FirstOrDefault();

    /// <summary>Holds each figure against the list that it opens.</summary>
    /// <returns>The sums by title.</returns>
    public static async Task<Dictionary<string, int>> Counted(this HttpClient who, string query)
    {
        var table = (await who.GetFromJsonAsync<JsonNode>($"/api/measures/statistics?{query}"))!;
        var lines = table["months"]!.AsArray().Concat(table["areas"]!.AsArray()).SelectMany(line => line!["figures"]!.AsArray());
        foreach (var figure in table["sum"]!.AsArray().Concat(lines.Where(figure => figure.Text("value") != "0")))
            (await who.GetFromJsonAsync<JsonNode>($"/api{figure.Text("path")}")).Text("total").ShouldBe(figure.Text("value"), figure.Text("path"));
        return table["sum"]!.AsArray().ToDictionary(figure => figure.Text("title"), figure => figure!["value"]!.GetValue<int>());
    }
}
