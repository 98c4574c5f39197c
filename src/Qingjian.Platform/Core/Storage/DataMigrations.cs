using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Runs each <see cref="DataMigration"/> that has not finished, and records those that finish.</summary>
public sealed class DataMigrations(MainDatabase database, IServiceScopeFactory scopes, TimeProvider clock, ILogger<DataMigrations> log)
{
    /// <summary>Runs those that belong to the start, or else those that belong to the job.</summary>
    public async Task RunUnfinished(bool atStart, CancellationToken ct)
    {
        var finished = await database.Rows("SELECT number FROM platform_data_migration", row => (DataMigration)row.GetInt32(0), ct);
        foreach (var migration in Enum.GetValues<DataMigration>().Except(finished).Where(each => RunsAtStart(each) == atStart))
            await Run(migration, ct);
    }

    /// <summary>Runs one migration, also if it has finished before.</summary>
    public async Task Run(DataMigration migration, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        if (!await scope.ServiceProvider.GetRequiredKeyedService<IDataMigration>(migration).Run(ct))
            return;
        await database.Execute(
            "INSERT INTO platform_data_migration (number, finished_at) VALUES (@p0, @p1) ON CONFLICT (number) DO NOTHING",
            ct,
            (int)migration,
            clock.GetUtcNow().ToUnixTimeMilliseconds()
        );
        log.LogInformation("Finished the data migration {Migration}.", migration);
    }

    private static bool RunsAtStart(DataMigration migration) => typeof(DataMigration).GetField($"{migration}")!.IsDefined(typeof(AtStartAttribute), false);
}
