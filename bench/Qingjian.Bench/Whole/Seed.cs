using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;
using Qingjian.Registry;
using Qingjian.Simulator.Loggers;
using Qingjian.Simulator.People;
using Qingjian.Vocabulary;
using static Qingjian.Bench.Asking;

namespace Qingjian.Bench.Whole;

/// <summary>What the product made by itself and the rest is copied from: a week of the demo city, and one matter of each kind.</summary>
/// <param name="Today">The Beijing day on which it was played.</param>
/// <param name="ClosedCase">Id of a case that is paid, published and closed.</param>
/// <param name="OpenCase">Id of a case whose decision is served.</param>
/// <param name="Visit">Id of a task whose officers have arrived.</param>
internal sealed record Seed(DateOnly Today, string ClosedCase, string OpenCase, string Visit)
{
    public static Seed Of(Place place) => JsonSerializer.Deserialize<Seed>(File.ReadAllText(PathIn(place)))!;

    public static bool IsIn(Place place) => File.Exists(PathIn(place));

    public static async Task Sow(Place place)
    {
        await using var installation = await place.Open(scheduled: true);
        await City(installation);
        await using var scope = installation.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        var registry = scope.ServiceProvider.GetRequiredService<RegistryDb>();
        var closed = await PlayedCase.ToServed(installation, registry);
        await closed.Close(installation);
        var open = await PlayedCase.ToServed(installation, registry);
        var seed = new Seed(BeijingTime.DayOf(registry.Now), closed.Id, open.Id, await Arrive(installation, registry));
        await Read(
            await open.Officer.PostAsJsonAsync(
                "/api/public/complaints",
                new
                {
                    kind = "smell",
                    division = "611002",
                    place = "河滨路",
                    text = "夜里有刺鼻的气味，持续到天亮。",
                }
            )
        );
        await Day.RunJobs(installation, []);
        await File.WriteAllTextAsync(PathIn(place), JsonSerializer.Serialize(seed));
    }

    /// <summary>Plays two more cases in the grown installation, to time what changes data. The first compiles the code.</summary>
    public static async Task Act(Place place)
    {
        await using var installation = await place.Open(scheduled: false);
        using var queries = new Queries(place);
        await using var scope = installation.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        // All copies have the day of the act on which their case was played, and a new case on that day would be compared with each of them.
        PlayedCase.SkipDays(40);
        for (var round = 0; round < 2; round++)
            await (await PlayedCase.ToServed(installation, scope.ServiceProvider.GetRequiredService<RegistryDb>())).Close(installation);
    }

    private static string PathIn(Place place) => Path.Combine(place.Folder, "seed.json");

    private static async Task City(CrowdInstallation installation)
    {
        using var cancellation = new CancellationTokenSource();
        var tally = new Tally();
        var loggers = Place
            .DemoPlants.Where(plant => plant.Habit is null)
            .Select((plant, place) => new Logger(plant, place, "127.0.0.1", installation.Gateway.Port, installation.Clock, tally))
            .ToList();
        var running = loggers.ConvertAll(logger => logger.Run(8, cancellation.Token));
        await Task.WhenAll(loggers.Select(logger => logger.History));
        await Day.Judged(installation);
        await Day.RunJobs(installation, []);
        var phones = new Phones(installation.Gateway.Port + 1, tally);
        running.Add(phones.Run(cancellation.Token));
        var people = new Townspeople(installation.Pages, "Qingjian-Demo-2026", phones, new("127.0.0.1", installation.Gateway.Port), installation.Clock);
        running.Add(people.Run(Task.CompletedTask, cancellation.Token));
        await Task.WhenAny(people.FirstRound, running[^1]);
        await cancellation.CancelAsync();
        await Task.WhenAll(running);
    }

    private static async Task<string> Arrive(CrowdInstallation installation, RegistryDb registry)
    {
        var pair = await PlayedCase.Officers(registry);
        using HttpClient lead = await installation.As(Role.EnforcementLead),
            officer = await installation.As(Role.EnforcementOfficer, pair[0]);
        var enterpriseId = await registry.Enterprises.Select(each => each.Id).FirstAsync();
        var id = $"{(await Read(await lead.PostAsJsonAsync("/api/tasks", new { enterpriseId, element = "air", matter = "日常检查" })))["id"]}";
        await Take(lead, $"/api/tasks/{id}", "dispatch", new { lead = pair[0], second = pair[1] });
        // The head is asked for his signature in the background.
        string? asked;
        while ((asked = await registry.Set<Countersignature>().Where(each => each.OwnerId == id).Select(each => each.Id).FirstOrDefaultAsync()) is null)
            await Task.Delay(200);
        await Take(lead, $"/api/countersignatures/{asked}", "take-back", new { reason = "已在纸上签批" });
        await Take(officer, $"/api/tasks/{id}", "accept", new { });
        await Take(
            officer,
            $"/api/tasks/{id}",
            "arrive",
            new
            {
                longitude = 109.94,
                latitude = 33.87,
                accuracy = 12,
            }
        );
        return id;
    }
}
