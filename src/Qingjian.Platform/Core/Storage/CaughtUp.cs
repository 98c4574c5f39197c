namespace Qingjian.Platform.Core.Storage;

/// <summary>Notes in the store for which build and which law its rows were last brought up to date, so that a start does that work once.</summary>
public sealed class CaughtUp(MainDatabase database, IEnumerable<MigrationSource> modules, TimeProvider clock)
{
    private const string StoredRows = "only";

    /// <summary>Runs the work unless it has already completed for this build and this law.</summary>
    /// <param name="law">Changes whenever the law in force does.</param>
    /// <param name="work">May be interrupted, and may run twice.</param>
    /// <param name="ct">Cancels.</param>
    public Task RunOnce(string law, Func<Task> work, CancellationToken ct) => RunOnce(StoredRows, law, work, ct);

    /// <summary>The same for the data that the demo adds, which a new build may have more of.</summary>
    public Task SeedDemoOnce(Func<Task> work, CancellationToken ct) => RunOnce("demo", law: "", work, ct);

    private async Task RunOnce(string id, string law, Func<Task> work, CancellationToken ct)
    {
        var builds = modules.Select(module => module.Assembly.ManifestModule.ModuleVersionId.ToString());
        var mark = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{string.Join(' ', builds)} {law}")));
        if (await database.Any("SELECT 1 FROM platform_caught_up WHERE id = @p0 AND mark = @p1", ct, id, mark))
            return;
        await database.Execute("DELETE FROM platform_caught_up WHERE id = @p0", ct, id);
        await work();
        await database.Execute(
            "INSERT INTO platform_caught_up (id, mark, ended_at) VALUES (@p0, @p1, @p2) ON CONFLICT (id) DO NOTHING",
            ct,
            id,
            mark,
            clock.GetUtcNow().ToUnixTimeMilliseconds()
        );
    }

    /// <summary>Makes the next start run the work again. Called before migrations and after a restore.</summary>
    public async Task Forget(CancellationToken ct)
    {
        if (await database.HasTable("platform_caught_up", ct))
            await database.Execute("DELETE FROM platform_caught_up", ct);
    }

    /// <summary>When the work last completed; null while it is still to be done.</summary>
    internal async Task<DateTimeOffset?> FindEndTime(CancellationToken ct) =>
        await database.Rows("SELECT ended_at FROM platform_caught_up WHERE id = @p0", row => row.Instant(0), ct, StoredRows) is [var at] ? at : null;
}
