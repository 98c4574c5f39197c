namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>The policy in force. Every request needs it, so each program caches it for a few seconds; other programs see a change only after that
/// time.</summary>
internal sealed class Policies(SignInDb db, Policies.Cache cache, TimeProvider clock)
{
    private static readonly TimeSpan CacheLifetime = TimeSpan.FromSeconds(5);

    public async Task<SignInPolicy> GetCurrent(CancellationToken ct) =>
        cache.Last is { } last && clock.GetElapsedTime(last.At) < CacheLifetime ? last.Row.Rules : (await Reload(ct)).Rules;

    /// <summary>Reads the stored policy, raised to level 3 once the grace period of an upgraded installation has ended.</summary>
    public async Task<KeptPolicy> Reload(CancellationToken ct)
    {
        var readStart = clock.GetTimestamp();
        var row = await db.Policies.AsNoTracking().SingleOrDefaultAsync(ct) ?? new();
        if (await FindLevelThreeDay(ct) <= db.Today)
            row.Rules = PolicyLines.RaiseToLevelThree(row.Rules);
        cache.Store(new(row, readStart));
        return row;
    }

    /// <summary>The day from which level 3 is enforced on an upgraded installation; null for others.</summary>
    public Task<DateOnly?> FindLevelThreeDay(CancellationToken ct) => db.Grace.Select(grace => grace.LevelThreeOn).SingleOrDefaultAsync(ct);

    /// <summary>Begins the grace if it has not begun. One that began while the clock was ahead is shortened to its proper length.</summary>
    public async Task BeginGrace(CancellationToken ct)
    {
        DateOnly? latest = db.Today.AddDays(PolicyGrace.Days);
        var waiting = db.Grace.Where(grace => grace.LevelThreeOn == null || grace.LevelThreeOn > latest);
        if (await waiting.AnyAsync(ct))
            await waiting.ExecuteUpdateAsync(set => set.SetProperty(grace => grace.LevelThreeOn, latest), ct);
    }

    internal sealed record Snapshot(KeptPolicy Row, long At);

    internal sealed class Cache
    {
        private readonly Lock gate = new();

        public Snapshot? Last { get; private set; }

        // Stores a snapshot unless a newer one is cached, so that a slow read cannot restore an outdated policy.
        public void Store(Snapshot snapshot)
        {
            lock (gate)
                Last = Last?.At > snapshot.At ? Last : snapshot;
        }
    }
}
