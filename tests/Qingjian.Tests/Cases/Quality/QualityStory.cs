using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Quality.Checks;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Matters;
using Qingjian.Vocabulary;
using Shouldly;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Cases.Quality;

/// <summary>The steps that take a case to where it is scored.</summary>
internal static class QualityStory
{
    public static async Task<JsonNode> Json(this HttpClient who, string path) => (await who.GetFromJsonAsync<JsonNode>(path))!;

    public static string Text(this JsonNode? node, string field) => node![field]!.GetValue<string>();

    public static Task<JsonNode> Quality(this CaseStory story) => story.Reviewer.Json($"/api/cases/{story.Case}/quality");

    /// <summary>Changes stored rows as the system user, for what happened outside the story.</summary>
    public static Task Meanwhile<TDb>(this CaseStory story, Func<TDb, Task> change)
        where TDb : ModuleDb =>
        story.Host.InScope(async all =>
        {
            var db = all.GetRequiredService<TDb>();
            await change(db);
            await db.Commit(new AuditRecord("test.seed", "test", story.Clue, "测试数据"), default);
            return 0;
        });

    public static Task<WholeFile> Whole(this CaseStory story) =>
        story.Host.InScope(async all => (await all.GetRequiredService<FileReader>().Read(story.Case, default))!);

    /// <summary>The record of the visit as careful officers leave it: certificates shown, the manager asked, signed by all.</summary>
    public static Task SignRecord(this CaseStory story) =>
        story.Meanwhile<MattersDb>(async db =>
        {
            var record = await db.Inspections.SingleAsync(each => each.ClueId == story.Clue);
            var talk = new Interview("贾明亮", "", "厂长", "厂区", record.StartedAt, record.EndedAt, true, [new("当天是否生产？", "正常生产。")]);
            record.Content = record.Content with { CertificateShownAt = record.StartedAt, Interviews = [talk] };
            record.Signatures =
            [
                .. record.Crew.Select(member => new Signature(
                    SignatureRole.Officer,
                    member.PersonId,
                    member.Name,
                    "f",
                    false,
                    null,
                    null,
                    record.StartedAt,
                    ""
                )),
                new(SignatureRole.Party, null, "贾明亮", "f", false, null, null, record.StartedAt, ""),
            ];
        });

    public static async Task AddLicence(this CaseStory story) =>
        await story.Act(
            story.Officer,
            "evidence",
            new
            {
                kind = "documentary",
                name = "营业执照复印件",
                fileId = await MattersScene.Upload(story.Officer, "执照.png", 7),
                takenOn = "2026-09-09",
                provider = "吕桐",
                proves = "当事人的主体资格",
                monitoringReport = false,
                resultToldOn = (string?)null,
                point = "party",
            }
        );

    /// <summary>Gives every element but some the first piece of evidence that can prove it.</summary>
    public static async Task Link(this CaseStory story, params string[] but)
    {
        var links =
            from proof in (await story.Read(story.Officer))["elements"]!.AsArray()
            where !but.Contains(proof["element"].Text("id"))
            from evidenceId in proof["fitting"]!.AsArray().Take(1)
            select new { elementId = proof["element"].Text("id"), evidenceId = $"{evidenceId}" };
        await story.Act(story.Officer, "link-evidence", new { links = links.ToList() });
    }

    /// <summary>From the investigation to a fine of 390,000 yuan, decided and served on a day of October.</summary>
    public static async Task Decide(this CaseStory story, int day = 23, decimal? suggested = null)
    {
        await story.AssessAndReport();
        if (suggested is not null)
        {
            await story.Meanwhile<MattersDb>(async db =>
            {
                var caseFile = await db.Set<Case>().SingleAsync(each => each.Id == story.Case);
                caseFile.Assessment = caseFile.Assessment! with { TableId = "of-the-province", Suggested = Money.Of(suggested) };
            });
            await story.Refresh();
        }
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, day);
        await story.Serve(story.Officer, (await story.Act(story.Leader, "decide", new { })).Text("paperId"), new(2026, 10, day));
        await story.Host.DeliverEvents();
    }

    /// <summary>Published, paid and closed on a day of November.</summary>
    public static async Task Close(this CaseStory story, int day)
    {
        story.Day(11, day);
        await story.PublishPayAndClose(390000);
        await story.Host.DeliverEvents();
    }

    public static object Round(int closedOn, int valueOn, int perCounty = 5) =>
        new
        {
            kind = "penalty",
            closedFrom = $"2026-11-{closedOn:00}",
            closedTo = $"2026-11-{closedOn:00}",
            perCounty,
            valueName = "第2026130期双色球开奖号码",
            valueOn = $"2026-11-{valueOn:00}",
        };

    /// <summary>A round over the cases closed on a day of November, sealed on the 10th and drawn on the 12th.</summary>
    /// <returns>Addresses of the round and of the review of this case.</returns>
    public static async Task<(string Round, string Review)> Draw(this CaseStory story, int closedOn)
    {
        story.Day(11, 10);
        var id = (await (await story.Legal.PostAsJsonAsync("/api/review-rounds", Round(closedOn, 12))).Content.ReadFromJsonAsync<JsonNode>()).Text("id");
        var round = $"/api/review-rounds/{id}";
        (await story.Legal.Try(round, "draw", new { value = "04 11 17" })).ShouldBe("round-value-unknown");
        story.Day(11, 12);
        (await story.Legal.Try(round, "draw", new { value = "04　11 17" })).ShouldBeNull();
        var drawn = (await story.Legal.Json($"/api/file-reviews?round={id}"))["items"]!.AsArray().Single(each => each.Text("caseId") == story.Case);
        return (round, $"/api/file-reviews/{drawn.Text("id")}");
    }

    /// <summary>Takes an action on an entity at its present version.</summary>
    /// <returns>Code of the refusal; null when it was done.</returns>
    public static async Task<string?> Try(this HttpClient who, string thing, string act, object body)
    {
        var json = JsonSerializer.SerializeToNode(body, StoredJson.Options)!.AsObject();
        json["version"] = (await who.Json(thing))["version"]!.GetValue<long>();
        using var answer = await who.PostAsJsonAsync($"{thing}/{act}", json);
        return answer.IsSuccessStatusCode ? null : (await answer.Content.ReadFromJsonAsync<JsonNode>()).Text("code");
    }
}
