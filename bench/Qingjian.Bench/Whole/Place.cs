using System.Diagnostics;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Simulator.Plants;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Whole;

/// <summary>Where the full-size installation is stored.</summary>
/// <param name="Folder">Its data folder.</param>
/// <param name="Postgres">Connection to its database; null for SQLite.</param>
internal sealed record Place(string Folder, string? Postgres)
{
    /// <summary>How many times the installation contains the loggers of the demo city.</summary>
    public const int Cities = 8;

    /// <summary>The matters were handled by so many people, <c>person0</c> and on.</summary>
    public const int People = 300;

    /// <summary>Every installation is seeded on the morning of this working day, so that runs are comparable and the pages about this year have much to
    /// read.</summary>
    public static DateOnly Today => new(2026, 12, 22);

    public static List<Plant> DemoPlants => CityPlants.Read(Path.Combine(AppContext.BaseDirectory, "demo", "city.json"));

    /// <summary>The loggers of outlets in all cities, each with its place in the demo's script.</summary>
    public static IEnumerable<(Plant Plant, int Place)> Plants =>
        from each in DemoPlants.Select((plant, place) => (plant, place))
        where each.plant.Habit is null
        from city in Enumerable.Range(0, Cities)
        select (city == 0 ? each.plant : each.plant with { Mn = $"A{city}{each.plant.Mn[2..]}" }, each.place);

    /// <summary>Resident memory of this process, which holds both the program and the benchmark driver, and how much of it is live objects.</summary>
    public static string Memory
    {
        get
        {
            using var process = Process.GetCurrentProcess();
            return $"{process.WorkingSet64 >> 20} MB resident, at most {process.PeakWorkingSet64 >> 20}, {GC.GetTotalMemory(true) >> 20} MB of objects";
        }
    }

    /// <summary>The installation's time, which continues from one stage to the next.</summary>
    public ShiftedClock Clock()
    {
        var kept = Path.Combine(Directory.CreateDirectory(Folder).FullName, "clock.json");
        if (!File.Exists(kept))
            File.WriteAllText(kept, JsonSerializer.Serialize(DateTimeOffset.UtcNow - BeijingTime.StartOf(Today).AddHours(9)));
        return new(JsonSerializer.Deserialize<TimeSpan>(File.ReadAllText(kept)));
    }

    /// <param name="scheduled">Whether recurring work runs by itself.</param>
    public async Task<CrowdInstallation> Open(bool scheduled)
    {
        var watch = Stopwatch.StartNew();
        var installation = await CrowdInstallation.Open(
            0,
            new Dictionary<string, string?>
            {
                ["Storage:Folder"] = Folder,
                ["Storage:Kind"] = Postgres is null ? "Embedded" : "Postgres",
                ["Storage:ConnectionString"] = Postgres,
                ["Demo:Enabled"] = "true",
                ["Schedule:Enabled"] = $"{scheduled}",
            },
            Clock()
        );
        Console.WriteLine($"started in {watch.Elapsed.TotalSeconds:0.0} s: {Memory}");
        if (Seed.IsIn(this))
            await DropWaitingEvents(installation);
        return installation;
    }

    // The jobs find ten years of copies at once. What they announce about them would be delivered during the next stage.
    private static async Task DropWaitingEvents(CrowdInstallation installation)
    {
        await using var db = await installation.Services.GetRequiredService<MainDatabase>().Open(default);
        if (await new Copies(db).Run("UPDATE platform_outbox SET told_at = at WHERE told_at IS NULL") is > 0 and var dropped)
            Console.WriteLine($"{dropped} waiting events dropped");
    }
}
