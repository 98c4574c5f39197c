namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>The policy in force. Every request asks for it, so a program keeps it for a few seconds: that long the others lag behind a change.</summary>
internal sealed class Policies(SignInDb db, Policies.Memory memory, TimeProvider clock)
{
    private static readonly TimeSpan Fresh = TimeSpan.FromSeconds(5);

    public async Task<SignInPolicy> InForce(CancellationToken ct) =>
        memory.Last is { } last && clock.GetElapsedTime(last.At) < Fresh ? last.Row.Rules : (await Read(ct)).Rules;

    /// <summary>As it is stored now, raised to level 3 once the grace of an upgraded installation has ended.</summary>
    public async Task<KeptPolicy> Read(CancellationToken ct)
    {
        var asked = clock.GetTimestamp();
        var row = await db.Policies.AsNoTracking().SingleOrDefaultAsync(ct) ?? new();
        if (await LevelThreeOn(ct) <= db.Today)
            row.Rules = PolicyLines.AtLevelThree(row.Rules);
        memory.Keep(new(row, asked));
        return row;
    }

    /// <summary>The day from which an upgraded installation is held to level 3; null for others.</summary>
    public Task<DateOnly?> LevelThreeOn(CancellationToken ct) => db.Grace.Select(grace => grace.LevelThreeOn).SingleOrDefaultAsync(ct);

    /// <summary>Begins the grace if it has not begun. One that began while the clock was ahead is shortened to its proper length.</summary>
    public async Task BeginGrace(CancellationToken ct)
    {
        DateOnly? latest = db.Today.AddDays(PolicyGrace.Days);
        var waiting = db.Grace.Where(grace => grace.LevelThreeOn == null || grace.LevelThreeOn > latest);
        if (await waiting.AnyAsync(ct))
            await waiting.ExecuteUpdateAsync(set => set.SetProperty(grace => grace.LevelThreeOn, latest), ct);
    }

    internal sealed record Look(KeptPolicy Row, long At);

    internal sealed class Memory
    {
        private readonly Lock gate = new();

        public Look? Last { get; private set; }

        // A slow read must not bring back what was changed meanwhile.
        public void Keep(Look look)
        {
            lock (gate)
                Last = Last?.At > look.At ? Last : look;
        }
    }
}
