using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Insight.Announcements;
using Qingjian.Insight.Disclosure;
using Qingjian.Matters;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Insight.Publicity;

/// <summary>What happens to a case in public, as the pages do it.</summary>
internal static class PublicityStory
{
    /// <summary>Takes an action on the entity at a path in its present version, and delivers the events to every handler.</summary>
    public static async Task Take(this CaseStory story, HttpClient who, string thing, string act, object? body = null)
    {
        await story.Send(who, thing, act, body).Done();
        await story.Heard();
    }

    /// <returns>The sentence of the refusal, whose code is as given.</returns>
    public static async Task<string> Refusal(this Task<HttpResponseMessage> call, string code)
    {
        var (status, problem) = await call.Refused();
        (status, problem.Text("code")).ShouldBe((422, code), problem.ToString());
        return string.Join(' ', problem.EnumerateObject().Where(part => part.Value.ValueKind == JsonValueKind.String).Select(part => part.Value.GetString()));
    }

    public static async Task<HttpResponseMessage> Send(this CaseStory story, HttpClient who, string thing, string act, object? body = null)
    {
        var json = JsonSerializer.SerializeToNode(body ?? new { })!.AsObject();
        json["version"] = (await story.Legal.Read(thing)).GetProperty("version").GetInt64();
        return await who.PostAsJsonAsync($"{thing}/{act}", json);
    }

    public static List<JsonElement> Rows(this JsonElement answer, string field = "items") => [.. answer.GetProperty(field).EnumerateArray()];

    public static string Last(this string path) => path[(path.LastIndexOf('/') + 1)..];

    public static async Task<JsonElement> Thing(this CaseStory story, string path) => (await story.Legal.Read(path)).GetProperty("thing");

    public static async Task<string> State(this CaseStory story, string publication) => (await story.Legal.Read(publication)).GetProperty("head").Text("state");

    public static async Task<JsonElement> Public(this CaseStory story, string path)
    {
        using var anybody = story.Host.Anonymous();
        return await anybody.Read($"/api/public/{path}");
    }

    /// <summary>When the entity at a path is due in somebody's inbox; fails where it is not in that inbox.</summary>
    public static async Task<string> DueFor(this string thing, HttpClient who, string kind) =>
        (await who.Read($"/api/inbox?size=200&kind={kind}"))
            .Rows()
            .Single(row => row.Id() == thing.Last())
            .GetProperty("dueAt")
            .GetDateTimeOffset()
            .ToOffset(TimeSpan.FromHours(8))
            .ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>Addresses of the entities of one kind that the page of the case names, oldest first.</summary>
    public static async Task<List<string>> Things(this CaseStory story, string kind) =>
        [
            .. (await story.Legal.Read($"/api/case-publicity/{story.Case}"))
                .Rows("lines")
                .Where(line => line.Text("kind") == kind)
                .Select(line => "/api" + line.Text("path").Replace("/publication/", "/publications/", StringComparison.Ordinal)),
        ];

    public static async Task Heard(this CaseStory story)
    {
        await story.Host.DeliverEvents();
        var fault = await story.Host.InScope(all =>
            all.GetRequiredService<PlatformDb>().Outbox.Where(row => row.Fault != null).Select(row => row.Fault).FirstOrDefaultAsync()
        );
        fault.ShouldBeNull();
        await story.Refresh();
    }

    /// <summary>Decided on 2026-10-23 and served.</summary>
    /// <returns>Address of its publication.</returns>
    public static async Task<string> ToPrepared(this CaseStory story)
    {
        await story.ToServed();
        await story.Heard();
        return (await story.Things("决定公开")).Single();
    }

    /// <summary>Published on 2026-10-26.</summary>
    public static async Task<string> ToPublished(this CaseStory story)
    {
        var publication = await story.ToPrepared();
        story.Day(10, 26);
        await story.Take(story.Legal, publication, "publish", new { compared = true });
        return publication;
    }

    public static async Task Pay(this CaseStory story)
    {
        story.Day(11, 5);
        await story.Act(
            story.Officer,
            "payments",
            new
            {
                on = "2026-11-05",
                principal = 390000,
                lateFee = 0,
                receiptNo = NewId.Make(),
                channel = "银行",
            }
        );
    }

    public static async Task Close(this CaseStory story)
    {
        await story.Act(story.Officer, "propose-closing", new { ground = "行政处罚决定由当事人履行完毕", result = "罚款缴清" });
        await story.Act(story.Leader, "close", new { });
        (await story.Read(story.Leader))["case"]!["state"]!.GetValue<string>().ShouldBe("closed");
    }

    /// <summary>The event by which the Cases module publishes that a decision no longer stands, on a day of 2026.</summary>
    public static async Task Falls(this CaseStory story, int month, int day, string how)
    {
        story.Day(month, day);
        await story.Change(
            (caseFile, audit) =>
                audit.Publish(
                    new CaseDecisionUndone(
                        caseFile.Id,
                        caseFile.Decision!.PaperId,
                        caseFile.Decision.Number,
                        caseFile.Division,
                        new(2026, month, day),
                        how,
                        "演示市人民政府",
                        "违反法定程序"
                    )
                )
        );
    }

    public static async Task Change(this CaseStory story, Action<Case, AuditRecord> change)
    {
        await story.Host.InScope(async all =>
        {
            var (db, audit) = (all.GetRequiredService<MattersDb>(), new AuditRecord("test.seed", "test", story.Case, "测试数据"));
            change(await db.Set<Case>().SingleAsync(caseFile => caseFile.Id == story.Case), audit);
            await db.Commit(audit, default);
            return 0;
        });
        await story.Heard();
    }

    /// <summary>The program checks its publications and notices, as it does every ten minutes.</summary>
    public static async Task Sweep(this CaseStory story, int year, int month, int day, int hour = 10)
    {
        story.Host.Clock.SetBeijing(year, month, day, hour);
        await story.Host.InScope(async all =>
        {
            await all.GetRequiredService<TakeDownInTime>().Run(default);
            await all.GetRequiredService<WatchAnnouncements>().Run(default);
            return 0;
        });
        await story.Heard();
    }

    /// <summary>Seals and sends every batch of the case that waits.</summary>
    public static async Task Report(this CaseStory story, string day)
    {
        foreach (var batch in await story.Things("信用报送"))
        {
            if ((await story.Thing(batch)).Text("state") == "collecting")
                await story.Take(story.Legal, batch, "seal");
            if ((await story.Thing(batch)).Text("state") == "sealed")
                await story.Take(story.Legal, batch, "send", new { sentOn = day, receipt = "入库成功" });
        }
    }

    /// <summary>A letter of joint punishment that a head has signed.</summary>
    public static async Task<string> Letter(this CaseStory story, string publication, bool signed = true)
    {
        var body = new
        {
            recipient = "演示市财政局",
            measures = "限制申请财政性资金项目",
            basis = "本市失信惩戒措施清单第3项",
            replyBy = "2026-11-30",
        };
        var letter = $"/api/joint-letters/{(await story.Legal.PostAsJsonAsync($"{publication}/letters", body).Done()).Id()}";
        if (signed)
            await story.Take(story.Leader, letter, "sign");
        return letter;
    }

    /// <summary>A typical case that is on the public site.</summary>
    public static async Task<string> Typical(this CaseStory story, string publication)
    {
        var typical = $"/api/typical-cases/{(await story.Legal.PostAsJsonAsync($"{publication}/typical", new { reason = "以自动监测数据定案" }).Done()).Id()}";
        await story.Take(
            story.Legal,
            typical,
            "edit",
            new
            {
                title = "某污水厂超标排放案",
                facts = "日均值超标。",
                handling = "罚款39万元。",
                lesson = "进水异常应当立即报告。",
            }
        );
        await story.Take(story.Legal, typical, "submit", new { compared = true });
        await story.Take(story.Leader, typical, "approve");
        return typical;
    }

    public static async Task<string> Words(this CaseStory story, JsonElement paper) =>
        string.Join(
            '\n',
            (await story.Legal.GetFromJsonAsync<JsonNode>($"/api/papers/{paper.Id()}"))!["lines"]!.AsArray().Select(line => (string?)line!["text"])
        );
}
