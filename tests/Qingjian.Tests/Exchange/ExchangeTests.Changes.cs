using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange;

public abstract partial class ExchangeTests
{
    private protected async Task<JsonNode> Moved(HttpClient who, JsonNode? after = null)
    {
        await Host.Services.GetRequiredService<Sequencer>().CatchUp(default);
        return await Ask(who, $"/api/changes/things?after={after?["cursor"] ?? 0}");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task The_feeds_tell_each_reader_once_what_came_was_revised_and_moved()
    {
        var kiln = await SupervisionScene.Kiln(Host);
        using var firm = await kiln.Enterprise();
        using var officer = await kiln.Officer();
        using var elsewhere = await kiln.Officer("611026");
        Task<JsonNode> Values(JsonNode after, string more = "") => Ask(firm, $"/api/changes/values?after={after["cursor"]}{more}");
        await kiln.Judge();
        var before = await Moved(officer);

        kiln.Dust(7, 12);
        var came = await Ask(firm, "/api/changes/values");
        var change = came["changes"]!.AsArray().ShouldHaveSingleItem()!;
        ($"{change["period"]} {change["time"]}", Each(change["values"], "value")).ShouldBe(("hour 2026-11-18T07:00:00+08:00", "12 20 10"));
        (await Values(came))["changes"]!.AsArray().ShouldBeEmpty();
        kiln.Dust(7, 45);
        var revised = await Values(came);
        revised["changes"]!.AsArray().ShouldHaveSingleItem()!["values"]!
            .AsArray()
            .Where(value => (bool)value!["revised"]!)
            .Select(value => $"{value!["outletId"]} {value["factor"]} {value["value"]}")
            .ShouldBe([$"{kiln.OutletId} a34013 45"]);
        (await Values(came, "&period=day"))["changes"]!.AsArray().ShouldBeEmpty();
        (await Ask(elsewhere, "/api/changes/values"))["changes"]!.AsArray().ShouldBeEmpty();

        await kiln.Judge();
        var order = (await kiln.Order(officer)).GetProperty("id").GetString();
        var issued = await Moved(officer, before);
        (await kiln.Answer(firm)).EnsureSuccessStatusCode();
        var answered = (await Moved(officer, issued))["changes"]!.AsArray();
        Each(issued["changes"], "id").ShouldContain(order!);
        var last = answered.Single(each => $"{each!["act"]}" == "order.answer")!.AsObject();
        ($"{last["id"]} {last["toState"]}", string.Join(' ', last.Select(field => field.Key))).ShouldBe(
            ($"{order} Answered", "kind id act at division fromState toState")
        );
        Each(answered, "act").Split(' ').Intersect(Each(issued["changes"], "act").Split(' ')).ShouldBeEmpty();
        (await Moved(elsewhere))["changes"]!.AsArray().ShouldBeEmpty();
        (await Refusal(firm, "/api/changes/things")).ShouldBe("403 no-duty");
        (await Refusal(officer, "/api/changes/things?after=99999999")).ShouldBe("410 cursor-unknown");

        // Files and sites have feeds of their own.
        await Import(kiln, "2025-03-01 00:00,5");
        var brought = await Ask(firm, "/api/changes/imported-values");
        Told(brought).ShouldBe(["""2025-03-01T00:00:00+08:00 {"a34013":5}"""]);
        await Import(kiln, "2025-03-01 00:00,6");
        Told(await Ask(firm, $"/api/changes/imported-values?after={brought["cursor"]}")).ShouldBe(["""2025-03-01T00:00:00+08:00 {"a34013":6}"""]);
        Told(await Ask(elsewhere, "/api/changes/imported-values")).ShouldBeEmpty();

        var sites = await Ask(officer, "/api/changes/site-values");
        while ((bool)sites["more"]!)
            sites = await Sites(officer, sites);
        var site = await Site("611002", "变更站", 109.9, "a34004", (At(1), 9));
        var measured = await Sites(officer, sites);
        (Each(measured["changes"], "siteId"), Told(measured).Single()).ShouldBe((site, """2026-11-17T01:00:00+08:00 {"a34004":9}"""));
        Told(await Sites(elsewhere, sites)).ShouldBeEmpty();
        using var engineer = await Host.As(Role.MonitoringEngineer, "611000");
        var review = new
        {
            period = "hour",
            from = At(1),
            to = At(1),
            valid = false,
            reason = "采样管脱落",
        };
        await Read(await engineer.PostAsJsonAsync($"/api/sites/{site}/values/review", review));
        Told(await Sites(officer, measured)).ShouldBe(["2026-11-17T01:00:00+08:00 {}"]);
        (await Refusal(firm, "/api/changes/site-values")).ShouldBe("403 no-duty");

        // What was kept long enough is let go: who had read it all goes on, who had not is told.
        var now = Host.Clock.GetUtcNow();
        Host.Services.GetRequiredService<IReadingStore>().Drop(PeriodKind.Realtime, Beijing.LocalSeconds(now), now.AddYears(1).ToUnixTimeMilliseconds());
        kiln.Dust(8, 10);
        (await Values(revised))["changes"]!.AsArray().Count.ShouldBe(1);
        (await Refusal(firm, $"/api/changes/values?after={came["cursor"]}")).ShouldBe("410 cursor-expired");
        (await Refusal(firm, "/api/changes/values?after=99999999")).ShouldBe("410 cursor-unknown");

        static Task<JsonNode> Sites(HttpClient who, JsonNode after) => Ask(who, $"/api/changes/site-values?after={after["cursor"]}");

        static List<string> Told(JsonNode page) => [.. page["changes"]!.AsArray().Select(each => $"{each!["time"]} {each["values"]!.ToJsonString()}")];
    }
}
