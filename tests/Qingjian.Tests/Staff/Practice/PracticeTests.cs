using System.Text.Json;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Staff.Practice.Bases;
using Qingjian.Staff.Practice.Runs;
using Qingjian.Staff.Practice.Scenes;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Staff.Equipment;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Staff.Training.TrainingSteps;

namespace Qingjian.Tests.Staff.Practice;

/// <summary>Each story plays in a city of its own.</summary>
[Drives(
    typeof(OpenBase),
    typeof(AmendBase),
    typeof(CloseBase),
    typeof(BookBase),
    typeof(CancelBooking),
    typeof(BeginScene),
    typeof(AmendScene),
    typeof(PlaceSpots),
    typeof(BeginRun),
    typeof(PointAtFault),
    typeof(AnswerSpot),
    typeof(FinishRun)
)]
public abstract class PracticeTests(HostFixture host)
{
    private const string Bookings = "/api/base-bookings",
        Runs = "/api/scene-runs";
    private static readonly object Why = new { reason = "改期" };

    [Fact]
    public async Task Units_that_book_at_once_get_no_more_seats_than_there_are()
    {
        host.Clock.SetBeijing(2026, 11, 18, 13);
        using var centre = await host.As(Role.EnforcementLead, "610100");
        var site = await Base(centre);
        var units = await Task.WhenAll(new[] { "610102", "610103", "610104", "610111" }.Select(county => host.As(Role.EnforcementLead, county)));
        var answers = await Task.WhenAll(units.Concat(units).Select(unit => Book(unit, site, "2026-11-19", "morning", 4)));
        answers.Select(answer => (int)answer.StatusCode).Order().ShouldBe([200, 200, 422, 422, 422, 422, 422, 422]);
        (await centre.Look(Bookings)).Each("items", "division").ShouldBeUnique();

        (await Book(centre, site, "2026-11-18", "morning", 1).Code()).ShouldBe("booking-past");
        (await Book(centre, site, "2026-11-19", "wholeDay", 3).Code()).ShouldBe("booking-full");
        await Book(centre, site, "2026-11-19", "wholeDay", 2).Done();
        (await Book(centre, site, "2026-11-19", "afternoon", 1).Code()).ShouldBe("booking-twice");
        var days = (await units[0].Look("/api/training-bases"))[0].GetProperty("days").EnumerateArray().Take(2);
        days.Select(day => $"{day.GetProperty("morning")}/{day.GetProperty("afternoon")}").ShouldBe(["/10", "0/8"]);

        var smaller = new { address = "新址", seats = 9 };
        (await centre.Take(site, "amend", smaller).Code()).ShouldBe("base-overbooked");
        (await centre.Take(site, "close", Why).Code()).ShouldBe("base-booked");
        foreach (var id in (await centre.Look(Bookings)).Each("items", "id"))
            await centre.Take($"{Bookings}/{id}", "cancel", Why).Done();
        await centre.Take(site, "amend", smaller).Done();
        await centre.Take(site, "close", Why).Done();
        (await Book(centre, site, "2026-11-19", "morning", 1).Code()).ShouldBe("booking-base");
        await centre.Take(site, "reopen").Done();
    }

    [Fact]
    public async Task A_scene_from_photos_is_played_at_a_base_and_tells_nothing_before_the_end()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var centre = await host.As(Role.EnforcementLead);
        using var county = await host.As(Role.EnforcementLead, "611002");
        using var officer = await host.As(Role.EnforcementOfficer, "611002", name: "甲");
        using var other = await host.As(Role.EnforcementOfficer, "611002", name: "乙");
        var form = new
        {
            title = "砖厂",
            brief = "夜间有人举报",
            minutes = 10,
            fileIds = new[] { await centre.Stored("说明.pdf", [.. "%PDF-1.4"u8]) },
        };
        (await centre.PostAsJsonAsync("/api/scenes", form).Code()).ShouldBe("scene-photo");
        form = form with { fileIds = [await MattersScene.Upload(centre, "全景.png", 1)] };
        var scene = await centre.Begin("/api/scenes", form);
        await centre.Take(scene, "amend", form).Done();
        var picture = (await centre.Look($"{scene}/spots")).GetProperty("pictures")[1].GetString()!;
        var pictures = new[] { picture };
        var marked = new HotSpot(new(picture, 0.2, 0.2), 0.1, 0.1, HotSpotKind.Outfall, "烟囱", "看什么？", ["错", "对"], 1, "秘密解析");
        HotSpot[] spots = [marked with { At = new(picture, 0.75, 0.75), Kind = HotSpotKind.Fault, Name = "秘密旁路" }, marked];
        (await centre.Take(scene, "publish").Code()).ShouldBe("scene-empty");
        (await centre.Take(scene, "place-spots", new { pictures, spots = Sent(marked with { Solution = 2 }) }).Code()).ShouldBe("scene-spot");
        await centre.Take(scene, "place-spots", new { pictures, spots = Sent(spots) }).Done();
        var begin = new { sceneId = IdIn(scene), bookingId = (await Book(county, await Base(centre), "2026-11-18", "morning", 2).Done()).Id() };
        (await officer.PostAsJsonAsync(Runs, begin).Code()).ShouldBe("not-found");
        await centre.Take(scene, "publish").Done();
        (await county.GetAsync($"{scene}/spots").Code()).ShouldBe("not-found");
        (await centre.PostAsJsonAsync(Runs, begin).Code()).ShouldBe("run-booking");

        var run = (await Task.WhenAll(officer.Begin(Runs, begin), officer.Begin(Runs, begin))).Distinct().Single();
        var idle = await other.Begin(Runs, begin);
        await centre.Take(scene, "withdraw").Done();
        (await officer.GetAsync($"{run}/pictures/{picture}")).Content.Headers.ContentType!.MediaType.ShouldBe("image/jpeg");
        (await other.GetAsync($"{run}/play").Code()).ShouldBe("not-found");
        (await other.PostAsJsonAsync($"{run}/finish", new { version = 1 }).Code()).ShouldBe("run-player");
        var shown = await officer.Look($"{run}/play");
        shown.Each("spots", "name").ShouldBe(["烟囱"]);
        (await Do(officer, run, "answer", new { place = 1, option = 0 }).Code()).ShouldBe("run-answer");
        (await Point(officer, run, 0.81).Done()).Figure("missesLeft").ShouldBe(4);
        shown = await Point(officer, run, 0.79).Done();
        shown.Each("spots", "name").ShouldBe(["烟囱", "秘密旁路"]);
        foreach (var (spot, word) in shown.GetProperty("spots").EnumerateArray().Zip(["对", "错"]))
        {
            var option = spot.GetProperty("options").EnumerateArray().Select(each => each.GetString()).ToList().IndexOf(word);
            shown = await Do(officer, run, "answer", new { place = spot.Figure("place"), option }).Done();
        }
        shown.GetProperty("spots").EnumerateArray().ShouldAllBe(spot => spot.GetProperty("key").ValueKind == JsonValueKind.Null);
        shown.GetProperty("run").Figure("score").ShouldBeNull();
        host.Clock.Advance(TimeSpan.FromSeconds(90));
        shown = await Do(officer, run, "finish", new { }).Done();
        (shown.GetProperty("run").Figure("score"), shown.GetProperty("run").Figure("seconds")).ShouldBe((67, 90));
        shown.GetProperty("spots")[0].GetProperty("key").Text("explanation").ShouldBe("秘密解析");

        // The other sweeps the picture and walks away.
        for (var miss = 0; miss < SceneRun.MaxMisses; miss++)
            await Point(other, idle, 0.1 * miss).Done();
        (await Point(other, idle, 0.75).Code()).ShouldBe("run-misses");
        host.Clock.Advance(TimeSpan.FromMinutes(9));
        (await Do(other, idle, "answer", new { place = 0, option = 0 }).Code()).ShouldBe("run-over");
        await host.InScope(async services =>
        {
            await services.GetRequiredService<WatchRuns>().Run(default);
            return true;
        });

        // Whoever has seen the solutions only practises.
        await centre.Take(scene, "publish").Done();
        await Do(officer, await officer.Begin(Runs, begin), "finish", new { }).Done();
        await Do(centre, await centre.Begin(Runs, new { begin.sceneId }), "finish", new { }).Done();
        var scores = await centre.Look($"{Runs}/scores");
        scores.GetProperty("people").EnumerateArray().Select(mean => $"{mean.Text("name")} {mean.GetProperty("score")}").ShouldBe(["甲 67", "乙 0"]);
        var atBase = scores.GetProperty("bases").EnumerateArray().Single();
        atBase.GetProperty("score").GetDouble().ShouldBe(33.5);
        (await centre.Look($"/api{atBase.GetProperty("runs").Text("path")}")).Figure("total").ShouldBe(2);
        (await other.Look(Runs)).Each("items", "name").ShouldBe(["乙"]);
        (await officer.Look("/api/scenes")).GetProperty("cards")[0].Figure("bestScore").ShouldBe(67);

        Task<HttpResponseMessage> Point(HttpClient who, string at, double x) =>
            Do(
                who,
                at,
                "point",
                new
                {
                    picture,
                    x,
                    y = 0.75,
                }
            );
    }

    [Fact]
    public async Task The_six_shipped_scenes_can_be_played_and_no_mark_lies_on_a_fault()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "610300");
        ShippedScenes.All.Count.ShouldBe(6);
        foreach (var scene in ShippedScenes.All)
        {
            XDocument.Parse(await officer.GetStringAsync($"/api/scenes/{scene.Id}/pictures/{scene.Pictures[0]}")).Root!.Name.LocalName.ShouldBe("svg");
            (await officer.GetAsync($"/api/scenes/{scene.Id}/pictures/{scene.Id}.json").Code()).ShouldBe("not-found");
            scene.Spots.Select(spot => spot.CheckPlayable(scene.Pictures)).ShouldAllBe(lack => lack == null, scene.Id);
            scene.Spots.Select(spot => spot.Kind).Distinct().Count().ShouldBe(4, scene.Id);
            foreach (var fault in scene.Spots.Where(spot => spot.Kind == HotSpotKind.Fault))
                scene.Spots.Where(spot => fault.Covers(spot.At)).ShouldBe([fault], scene.Id);
        }
    }

    private static JsonElement Sent(params HotSpot[] spots) => JsonSerializer.SerializeToElement(spots, Qingjian.Platform.Core.Storage.StoredJson.Options);

    private static async Task<HttpResponseMessage> Do(HttpClient who, string run, string act, object body)
    {
        var json = JsonSerializer.SerializeToNode(body)!.AsObject();
        json["version"] = (await who.Look($"{run}/play")).Figure("version");
        return await who.PostAsJsonAsync($"{run}/{act}", json);
    }

    private static Task<string> Base(HttpClient centre) =>
        centre.Begin(
            "/api/training-bases",
            new
            {
                kind = "plant",
                name = "污水厂基地",
                address = "东郊",
                seats = 10,
            }
        );

    private static Task<HttpResponseMessage> Book(HttpClient who, string site, string day, string part, int people) =>
        who.PostAsJsonAsync(
            Bookings,
            new
            {
                baseId = IdIn(site),
                day,
                part,
                people,
                purpose = "采样",
            }
        );
}

[Trait("run", "quick")]
public sealed class PracticeOnSqlite(SqliteHost host) : PracticeTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class PracticeOnPostgres(PostgresHost host) : PracticeTests(host), IClassFixture<PostgresHost>;
