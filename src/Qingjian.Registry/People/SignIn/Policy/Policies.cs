namespace Qingjian.Registry.People.SignIn;

/// <summary>The policy in force. Every request asks for it, so a program keeps it for a few seconds: that long the others lag behind a change.</summary>
internal sealed class Policies(SignInDb db, Policies.Memory memory, TimeProvider clock)
{
    private static readonly TimeSpan Fresh = TimeSpan.FromSeconds(5);

    public async Task<SignInPolicy> InForce(CancellationToken stop) =>
        memory.Last is { } last && clock.GetElapsedTime(last.At) < Fresh ? last.Row.Rules : (await Read(stop)).Rules;

    /// <summary>As it is stored now.</summary>
    public async Task<KeptPolicy> Read(CancellationToken stop)
    {
        var asked = clock.GetTimestamp();
        var row = await db.Policies.AsNoTracking().SingleOrDefaultAsync(stop) ?? new();
        memory.Keep(new(row, asked));
        return row;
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
