using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Matters.Corrections;

/// <summary>A small team, and two enterprises of which one is chosen by mistake.</summary>
internal sealed record SlipScene(MattersScene Scene, HttpClient Lead, HttpClient Leader, HttpClient Wang, string Right) : IDisposable
{
    public string Wrong => Scene.EnterpriseId;

    public static async Task<SlipScene> Set(HostFixture host, string rightIndustry = "1432")
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var (scene, right) = (await MattersScene.Set(host), NewId.Make());
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<RegistryDb>();
            db.Add(
                new Enterprise
                {
                    Id = right,
                    Name = $"长宏{right[..6]}食品加工厂",
                    Division = "611002",
                    Industry = rightIndustry,
                    Address = "商州区河滨路6号",
                    CreatedAt = db.Now,
                }
            );
            await db.Commit(new AuditRecord("test.scene", "scene", right, "布置场景"), default);
            return true;
        });
        return new(scene, await scene.Lead(), await host.As(Role.BureauLeader, name: "局长"), await scene.Officer(scene.Wang, "王执法"), right);
    }

    public Task<HttpResponseMessage> Order(string number, string text = "食品厂污水有臭味") =>
        Lead.PostAsJsonAsync(
            "/api/complaints",
            new
            {
                channel = "cityLine",
                kind = "smell",
                division = "611002",
                place = "河滨路",
                text,
                outerNumber = number,
                name = "张三丰",
                phone = "13900001234",
            }
        );

    /// <summary>An order that was accepted against the wrong enterprise: its id and that of its clue.</summary>
    public async Task<(string Complaint, string Clue)> Accepted(string number)
    {
        var id = (await Order(number).Done()).Id();
        await Lead.Take($"/api/complaints/{id}", "accept", new { matter = "污水有臭味", enterpriseId = Wrong }).Done();
        return (id, (await Thing($"/api/complaints/{id}")).Text("clueId"));
    }

    public async Task<JsonElement> Thing(string path) => (await Lead.Read(path)).GetProperty("thing");

    public async Task Approve(JsonElement asked) => await Leader.Take($"/api/corrections/{asked.Id()}", "approve").Done();

    /// <summary>The minutes pass in which a dispatcher corrects his own task alone.</summary>
    public void Later() => Scene.Host.Clock.Advance(TimeSpan.FromMinutes(16));

    public void Dispose()
    {
        Lead.Dispose();
        Leader.Dispose();
        Wang.Dispose();
    }
}

/// <summary>The calls of a correction, on the version that is there now.</summary>
internal static class CorrectionCalls
{
    public static Task<HttpResponseMessage> Correct(this HttpClient who, string id, params (string Key, string Value)[] values) =>
        who.Send("", id, "correct", values);

    public static Task<HttpResponseMessage> Preview(this HttpClient who, string id, params (string Key, string Value)[] values) =>
        who.Send("/preview", id, values.Length == 0 ? "withdraw" : "correct", values);

    public static Task<HttpResponseMessage> Withdraw(this HttpClient who, string id) => who.Send("", id, "withdraw", []);

    /// <summary>The key of the first field whose label holds both.</summary>
    public static async Task<string> FieldKey(this HttpClient who, string id, string of, string label) =>
        (await who.Read($"/api/corrections/of/{id}?fields=true"))
            .GetProperty("thing")
            .GetProperty("fields")
            .EnumerateArray()
            .First(field => field.Text("label").Contains(of, StringComparison.Ordinal) && field.Text("label").Contains(label, StringComparison.Ordinal))
            .Text("key");

    /// <summary>Previews the correction of that field, asks for it and has it approved. It answers the preview.</summary>
    public static async Task<JsonElement> CorrectApproved(this HttpClient who, HttpClient approver, string id, string of, string label, string value)
    {
        var key = await who.FieldKey(id, of, label);
        var preview = await who.Preview(id, (key, value)).Done();
        await approver.Take($"/api/corrections/{(await who.Correct(id, (key, value)).Done()).Id()}", "approve").Done();
        return preview;
    }

    private static async Task<HttpResponseMessage> Send(this HttpClient who, string path, string id, string purpose, (string Key, string Value)[] values)
    {
        var thing = (await who.Read($"/api/corrections/of/{id}?fields=true")).GetProperty("thing");
        return await who.PostAsJsonAsync(
            $"/api/corrections{path}",
            new
            {
                objectId = id,
                version = thing.ValueKind == JsonValueKind.Null ? 0 : thing.GetProperty("version").GetInt64(),
                purpose,
                values = values.Select(each => new { key = each.Key, value = each.Value }),
                cause = "typo",
                reason = "登记时弄错了",
            }
        );
    }
}
