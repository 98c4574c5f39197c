using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;

namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>Counts the calls of keys in this program, and adds them to the daily totals in the database every ten seconds and at shutdown.</summary>
internal sealed class KeyUse(IServiceScopeFactory scopes, TimeProvider clock, ILogger<KeyUse> log) : BackgroundService
{
    private readonly ConcurrentDictionary<(string Key, DateOnly Day), Calls> unwritten = new();

    private sealed record Calls(int Served, int Refused, DateTimeOffset LastAt);

    public void Count(ApiKey key, DateTimeOffset at, bool served) => Add((key.Id, BeijingTime.DayOf(at)), new(served ? 1 : 0, served ? 0 : 1, at));

    /// <summary>Writes what was counted; what cannot be written waits for the next time.</summary>
    public async Task Flush()
    {
        foreach (var (key, day) in unwritten.Keys)
        {
            if (!unwritten.TryRemove((key, day), out var calls))
                continue;
            try
            {
                await using var scope = scopes.AsSystem();
                await scope
                    .ServiceProvider.GetRequiredService<SignInDb>()
                    .Database.ExecuteSqlAsync(
                        $"""
                        INSERT INTO registry_api_key_day AS d (key_id, day, served, refused, last_at)
                        VALUES ({key}, {day.ToString(
                            "O",
                            CultureInfo.InvariantCulture
                        )}, {calls.Served}, {calls.Refused}, {calls.LastAt.ToUnixTimeMilliseconds()})
                        ON CONFLICT (key_id, day) DO UPDATE SET served = d.served + excluded.served, refused = d.refused + excluded.refused,
                          last_at = CASE WHEN d.last_at > excluded.last_at THEN d.last_at ELSE excluded.last_at END
                        """
                    );
            }
            catch (Exception fault)
            {
                log.LogWarning(fault, "The use of keys could not be written; it is tried again.");
                Add((key, day), calls);
                return;
            }
        }
    }

    public override async Task StopAsync(CancellationToken ct)
    {
        await base.StopAsync(ct);
        await Flush();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(10), clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
            await Flush();
    }

    private void Add((string Key, DateOnly Day) keyAndDay, Calls more) =>
        unwritten.AddOrUpdate(keyAndDay, more, (_, calls) =>
            new(calls.Served + more.Served, calls.Refused + more.Refused, calls.LastAt > more.LastAt ? calls.LastAt : more.LastAt)
        );
}
