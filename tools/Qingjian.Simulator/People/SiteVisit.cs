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
        if (found?.Sampled is { } factors)
            content["samples"] = new[] { await Sample(blank.Text("id"), factors, startedAt + (endedAt - startedAt) / 3, ct) };
        if (party is not null)
            content["partyName"] = party;
        var items = blank.GetProperty("checklist") is { ValueKind: JsonValueKind.Object } list ? list.GetProperty("items").EnumerateArray().ToList() : [];
        content["answers"] = Answers(items, found);
        var question = items.Select(item => item.Text("id")).FirstOrDefault(id => id == DustChecklist.Enclosure && found is not null);
        var written = new
        {
            version = blank.GetProperty("version"),
            startedAt,
            endedAt,
            content,
        };
        await officer.Put(record, written, ct);
        if (found is { AwaitsResults: false })
        {
            var photo = new
            {
                fileId = await officer.Upload(found.Picture, ct),
                subject = "现场",
                proves = found.Facts,
                takenAt = startedAt + (endedAt - startedAt) / 4,
                itemId = question,
            };
            await officer.Post($"{record}/photos", photo, ct);
        }
        foreach (var one in (await officer.Get(task, ct)).GetProperty("crew").EnumerateArray())
            await Sign(record, "officer", one.Text("name"), one.Text("personId"), ct);
        await Sign(record, "party", Contact, null, ct);
        await officer.Take(record, "seal", new { }, ct);
        await officer.Post($"{record}/recordings/notes", new { reason = "执法记录仪的录像保存在支队的采集站，没有上传。" }, ct);
    }

    private static Dictionary<string, object?> Content(JsonElement blank, Offence? found, DateTimeOffset from, DateTimeOffset to)
    {
        var content = blank.GetProperty("content").EnumerateObject().ToDictionary(field => field.Name, object? (field) => field.Value);
        content["partyForm"] = "legalPerson";
        content["siteContact"] = Contact;
        content["siteContactDuty"] = "环保负责人";
        content["certificateShownAt"] = content["rightsReadAt"] = from;
        content["partyConfirmed"] = true;
        content["production"] = "检查时正常生产。";
        content["permits"] = "环评批复和排污许可证齐全。";
        content["treatment"] = found?.Seen ?? "逐一查看了产污工段和治理设施。";
        content["sampling"] = found?.Sampled is null ? "未采样。" : "在废水总排口采样一瓶，当场加封。";
        content["found"] = found is not null;
        content["violation"] = found?.Facts ?? "未发现违法行为";
        content["measures"] = found is null ? "" : "责令改正。";
        if (found is { AwaitsResults: true })
            (content["found"], content["awaitsResults"], content["violation"], content["measures"]) = (null, true, "已采样送检，是否超标待监测结果确定。", "");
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

    private async Task<object> Sample(string recordId, string factors, DateTimeOffset at, CancellationToken ct)
    {
        var source = await officer.Get($"api/sources/{(await officer.Get(task, ct)).Text("enterpriseId")}", ct);
        var code = recordId[^6..].ToUpperInvariant();
        return new
        {
            bottle = $"YS{code}",
            seal = $"FT{code}",
            point = "DW001 废水总排口",
            factors,
            at,
            details = new
            {
                outletId = source.GetProperty("outlets")[0].Text("id"),
                method = "grab",
                methodName = "废水：现场即时采样",
                count = 1,
                container = "玻璃瓶",
                preservative = "加酸，冷藏",
                appearance = "微黄，略浑浊",
                flow = "50 m³/h",
                attendance = "party",
                attended = $"{Contact}（环保负责人）",
            },
        };
    }

    // A "no" to a shipped question asks further ones, so there the finding stands only in the record's own words.
    private static List<object> Answers(List<JsonElement> items, Offence? found) =>
        [
            .. from item in items
            let concerned = found is { AwaitsResults: false }
                && item.GetProperty("violationCodes").EnumerateArray().Any(code => code.GetString() == found.Cause)
            let answer = item.Text("answerType") switch
            {
                "yes_no_na" when concerned && item.Text("id") == DustChecklist.Enclosure => "no",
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
                note = answer switch
                {
                    "no" => found!.Facts,
                    "na" => "见违法情况",
                    _ => "",
                },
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
