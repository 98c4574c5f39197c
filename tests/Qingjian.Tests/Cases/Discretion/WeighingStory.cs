using System.Text.Json.Nodes;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;

namespace Qingjian.Tests.Cases.Discretion;

/// <summary>The steps by which a fine is weighed.</summary>
internal static class WeighingStory
{
    public static async Task<CaseStory> Investigating(HostFixture host)
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        return story;
    }

    public static string Word(this JsonNode? node) => node!.GetValue<string>();

    public static decimal Amount(this JsonNode? node) => node!.GetValue<decimal>();

    public static JsonNode With(this JsonNode? rows, string field, string value) => rows!.AsArray().First(row => row![field].Word() == value)!;

    public static async Task<JsonNode> Get(this HttpClient who, string path) => (await who.GetFromJsonAsync<JsonNode>(path))!;

    public static Task<JsonNode> Ask(this CaseStory story, string part) => story.Officer.Get($"/api/cases/{story.Case}/{part}");

    public static async Task<JsonNode> Assessment(this CaseStory story) => (await story.Read(story.Leader))["case"]!["assessment"]!;

    public static Task<JsonNode> Facts(this CaseStory story, string cause, string from, string to, string facts, string harm = "none") =>
        story.Act(
            story.Officer,
            "facts",
            new
            {
                facts,
                place = "厂区",
                actFrom = from,
                actTo = to,
                causeCode = cause,
                harm,
            }
        );

    public static Task<JsonNode> Basis(this CaseStory story, string key = "V003/code", decimal? counted = null) =>
        story.Act(
            story.Officer,
            "basis",
            new
            {
                key,
                reason = "比较候选依据后选定",
                counted,
            }
        );

    /// <summary>The request to weigh by a table with the grades that the file proposes.</summary>
    public static async Task<object> ByTable(
        this CaseStory story,
        string? table,
        decimal confirmed,
        string adjustment = "none",
        int percent = 0,
        string? deviation = null
    ) =>
        new
        {
            tableId = table,
            choices = (await story.Ask("weighing"))["proposals"]!
                .AsArray()
                .Where(each => each!["tableId"].Word() == table)
                .Select(each => new
                {
                    factorId = each!["factorId"].Word(),
                    optionId = each["optionId"].Word(),
                    evidenceIds = Array.Empty<string>(),
                })
                .ToList(),
            adjustment,
            adjustmentPercent = percent,
            confirmed,
            reason = "依案卷记载的情节",
            deviation,
        };

    public static object ReportOf(bool withFine = true) =>
        new
        {
            course = "现场检查并询问",
            conclusion = "事实清楚",
            warning = false,
            withFine,
            other = Array.Empty<string>(),
            complex = false,
            publicInterest = false,
        };

    /// <summary>The request to rest on an item, with the first piece of evidence for each of these conditions.</summary>
    public static async Task<object> Claim(this CaseStory story, string itemId, string kind, params string[] conditions)
    {
        string[] evidenceIds = [(await story.Read(story.Officer))["evidence"]![0]!["evidence"]!["id"].Word()];
        return new
        {
            itemId,
            kind,
            proofs = conditions.Select(conditionId => new
            {
                conditionId,
                note = "见现场笔录",
                evidenceIds,
            }),
        };
    }

    /// <summary>Expects a refusal that names an article.</summary>
    public static async Task RefusedBy(this CaseStory story, HttpClient who, string act, object body, string code, string article) =>
        $"{(await story.Refused(who, act, body, code))["title"]}".ShouldContain(article);

    public static async Task<string> TextOf(this CaseStory story, string code) =>
        string.Concat((await story.Leader.Get($"/api/papers/{await story.Paper(code)}"))["lines"]!.AsArray().Select(line => line!["text"]?.GetValue<string>()));

    /// <summary>Decides on 2026-10-23, as told unless it is lowered, then serves, publishes, collects and closes.</summary>
    public static async Task DecideAndClose(this CaseStory story, decimal fine, object? lowered = null)
    {
        story.Day(10, 23);
        var decision = await story.Act(story.Leader, "decide", lowered ?? new { });
        await story.Serve(story.Officer, decision["paperId"].Word(), new(2026, 10, 23));
        await story.Host.DeliverEvents();
        var at = $"/api/publications/{(await story.Legal.Get("/api/publications?state=prepared"))["items"].With("caseId", story.Case)["id"].Word()}";
        await MattersScene.Post(story.Legal, $"{at}/publish", new { compared = true, version = (await story.Legal.Get(at))["version"].Amount() });
        await story.Host.DeliverEvents();
        await story.Refresh();
        await story.Act(
            story.Officer,
            "payments",
            new
            {
                on = "2026-10-23",
                principal = fine,
                lateFee = 0,
                receiptNo = story.Case,
                channel = "银行",
            }
        );
        await story.Close("行政处罚决定由当事人履行完毕");
    }

    public static async Task Close(this CaseStory story, string ground)
    {
        var offered = (await story.Read(story.Officer))["closingGrounds"]!.AsArray().Select(Word).ToList();
        offered.ShouldContain(ground);
        offered.Count.ShouldBeLessThan(4);
        await story.Act(story.Officer, "propose-closing", new { ground, result = "已办结" });
        await story.Act(story.Leader, "close", new { });
        (await story.Read(story.Leader))["case"]!["state"].Word().ShouldBe("closed");
    }

    public static async Task<HttpResponseMessage> ImportTable(this HttpClient who, string csv)
    {
        using var form = new MultipartFormDataContent { { new StringContent(csv), "file", "裁量表.csv" } };
        return await who.PostAsJsonAsync("/api/discretion-tables", new { fileId = (await who.PostAsync("/api/files/", form).Done()).Id() });
    }

    /// <summary>An invented table for 未批先建 under a formula, as somebody types it on one sheet.</summary>
    public static string Table(string firstDay = "2026年1月1日", int share = 10) =>
        $"""
            名称,演示省未批先建裁量表
            发布机关,演示省生态环境厅
            文号,演环规〔2026〕1号
            施行日期,{firstDay}
            适用案由,V025
            模型,公式
            公式,LOW＋（HIGH－LOW）×（F1＋F2）÷{share}
            从轻上限（%）,20%

            因素编号,因素,档次,百分值或等级,自动取值,起点
            F1,持续时间,30日以内,1,持续天数,0
            ,,31日以上,3,,31
            F2,主观过错,过失,0,,
            ,,故意,5,,

            法定最低额（元）,法定最高额（元）,各因素的档次,应得罚款（元）
            0,"100,000",F1=1；F2=1,{100_000 / share}
            0,100000,F1=2；F2=2,{800_000 / share}
            """;
}
