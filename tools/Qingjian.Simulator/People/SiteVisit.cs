using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>One visit on the afternoon of its dispatch, from the acceptance of the task to the sealed record.</summary>
internal sealed class SiteVisit(Person officer, string task, TimeProvider clock)
{
    /// <summary>Who speaks for every party.</summary>
    public const string Contact = "吴某";

    // In the order of their drawings.
    private static readonly string[] Signers = [Contact, "秦佳佳", "秦雪峰", "陶雨桐", "钱春", "谢晓明"];

    /// <param name="found">Null where nothing is wrong.</param>
    /// <param name="party">Whose the place turns out to be, where it is no registered source.</param>
    public async IAsyncEnumerable<Pause> Make(Offence? found, [EnumeratorCancellation] CancellationToken ct, string? party = null)
    {
        yield return new(Minutes: 10);
        await officer.Take(task, "accept", new { }, ct);
        yield return new(Minutes: 200);
        var record = $"api/inspections/{(await officer.Take(task, "arrive", new { }, ct)).Text("id")}";
        var blank = await officer.Get(record, ct);
        var startedAt = blank.GetProperty("startedAt").GetDateTimeOffset();
        yield return new(Minutes: 75);
        // A record ends after it began.
        while (clock.GetUtcNow() <= startedAt.AddMilliseconds(50))
            await Task.Delay(TimeSpan.FromMilliseconds(50), clock, ct);
        var endedAt = clock.GetUtcNow();
        var content = Content(blank, found, startedAt, endedAt);
        if (party is not null)
            content["partyName"] = party;
        var items = blank.GetProperty("checklist") is { ValueKind: JsonValueKind.Object } list ? list.GetProperty("items").EnumerateArray().ToList() : [];
        content["answers"] = Answers(items, found);
        var written = new
        {
            version = blank.GetProperty("version"),
            startedAt,
            endedAt,
            content,
        };
        await officer.Put(record, written, ct);
        if (found is not null)
        {
            var photo = new
            {
                fileId = await officer.Upload(found.Picture, ct),
                subject = "现场",
                proves = found.Facts,
                takenAt = startedAt + (endedAt - startedAt) / 4,
            };
            await officer.Post($"{record}/photos", photo, ct);
        }
        foreach (var one in (await officer.Get(task, ct)).GetProperty("crew").EnumerateArray())
            await Sign(record, "officer", one.Text("name"), one.Text("personId"), ct);
        await Sign(record, "party", Contact, null, ct);
        await officer.Take(record, "seal", new { }, ct);
        await officer.Post($"{record}/recordings/notes", new { reason = "执法记录仪的录像保存在支队的采集站，没有上传。" }, ct);
    }

    private static Dictionary<string, object> Content(JsonElement blank, Offence? found, DateTimeOffset from, DateTimeOffset to)
    {
        var content = blank.GetProperty("content").EnumerateObject().ToDictionary(field => field.Name, object (field) => field.Value);
        content["partyForm"] = "legalPerson";
        content["siteContact"] = Contact;
        content["siteContactDuty"] = "环保负责人";
        content["certificateShownAt"] = content["rightsReadAt"] = from;
        content["partyConfirmed"] = true;
        content["production"] = "检查时正常生产。";
        content["permits"] = "环评批复和排污许可证齐全。";
        content["treatment"] = found?.Seen ?? "逐一查看了产污工段和治理设施。";
        content["sampling"] = found is { Sampled: true } ? "在废水总排口采样一瓶，当场加封。" : "未采样。";
        content["found"] = found is not null;
        content["violation"] = found?.Facts ?? "未发现违法行为";
        content["measures"] = found is null ? "" : "责令改正。";
        if (found is { Sampled: true })
        {
            var code = blank.Text("id")[^6..].ToUpperInvariant();
            var sample = new
            {
                bottle = $"YS{code}",
                seal = $"FT{code}",
                point = "废水总排口",
                factors = "化学需氧量、氨氮",
                at = from,
            };
            content["samples"] = new[] { sample };
        }
        if (found?.Excuse is { } excuse)
        {
            var interview = new
            {
                person = Contact,
                identity = "",
                duty = "环保负责人",
                place = "当事人办公室",
                from = from + (to - from) / 2,
                to = to - (to - from) / 8,
                rightsTold = true,
                rows = new[]
                {
                    new { asked = "我们在现场看到的情况已经记入笔录，是否属实？", answered = "属实。" },
                    new { asked = "为什么会这样？", answered = excuse },
                },
            };
            content["interviews"] = new[] { interview };
        }
        return content;
    }

    // What was found stands in the record's own words, so the questions about its cause are not answered with yes.
    private static List<object> Answers(List<JsonElement> items, Offence? found) =>
        [
            .. from item in items
            let concerned = item.GetProperty("violationCodes").EnumerateArray().Any(code => code.GetString() == found?.Cause)
            let answer = item.Text("answerType") switch
            {
                "yes_no_na" => concerned ? "na" : "yes",
                "number" => "1",
                "day" => "2030-12-31",
                "choice" => item.GetProperty("choices")[0].GetString(),
                _ => "本次不涉及",
            }
            where item.GetProperty("key").GetBoolean()
            select new
            {
                itemId = item.Text("id"),
                answer,
                note = answer == "na" ? "见违法情况" : "",
            },
        ];

    private async Task Sign(string record, string role, string name, string? personId, CancellationToken ct)
    {
        var signature = new
        {
            role,
            personId,
            name,
            fileId = await officer.Upload($"signature-{Array.IndexOf(Signers, name)}.png", ct),
            refused = false,
        };
        await officer.Take(record, "signatures", signature, ct);
    }
}
