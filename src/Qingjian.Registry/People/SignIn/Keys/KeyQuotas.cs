using System.Collections.Concurrent;
using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>The quotas of keys. A program reserves calls from the counter in the database in shares, a twentieth of a minute's quota or a hundredth of a day's.
/// All programs together never serve more than the quota, and each may hold back less than one share from the others.</summary>
internal sealed class KeyQuotas
{
    private const int LargestShare = 500;
    private readonly ConcurrentDictionary<string, Allowance> allowances = new();

    /// <param name="Words">Chinese name of the quota that is used up.</param>
    /// <param name="Until">When the quota is reset.</param>
    /// <param name="First">Whether this is the first call that this program found over the quota.</param>
    internal sealed record Spent(string Words, DateTimeOffset Until, bool First);

    /// <summary>Consumes one call. Returns null on success, or the quota that is used up.</summary>
    public async Task<Spent?> ConsumeCall(ApiKey key, Tallies tallies, DateTimeOffset now)
    {
        var allowance = allowances.GetOrAdd(key.Id, _ => new(new(1), new("今天", 100), new("这一分钟", 20)));
        var minuteEnd = now.AddTicks(TimeSpan.TicksPerMinute - now.UtcTicks % TimeSpan.TicksPerMinute);
        await allowance.Turn.WaitAsync();
        try
        {
            var spent = await allowance.Day.Refill(
                new(TallyKind.Drawn, key.Id, "day"),
                key.PerDay,
                BeijingTime.StartOf(BeijingTime.DayOf(now).AddDays(1)),
                tallies
            ) ?? await allowance.Minute.Refill(new(TallyKind.Drawn, key.Id, "minute"), key.PerMinute, minuteEnd, tallies);
            if (spent is null)
                (allowance.Day.Left, allowance.Minute.Left) = (allowance.Day.Left - 1, allowance.Minute.Left - 1);
            return spent;
        }
        finally
        {
            allowance.Turn.Release();
        }
    }

    private sealed record Allowance(SemaphoreSlim Turn, Share Day, Share Minute);

    private sealed class Share(string quotaName, int parts)
    {
        private (int Most, DateTimeOffset Until) reservedFor;
        private bool isExhausted;

        public int Left { get; set; }

        public async Task<Spent?> Refill(TallyKey tallyKey, int max, DateTimeOffset until, Tallies tallies)
        {
            // A call that waited for the lock may still carry the previous minute.
            if (reservedFor.Most != max || reservedFor.Until < until)
                (reservedFor, Left, isExhausted) = ((max, until), 0, false);
            if (Left > 0)
                return null;
            if (isExhausted)
                return new(quotaName, reservedFor.Until, First: false);
            // Each window has its own counter, so programs whose clocks differ slightly do not reset one another's counts.
            var (share, window) = (
                Math.Clamp(max / parts, 1, LargestShare),
                tallyKey with
                {
                    Source = $"{tallyKey.Source} {reservedFor.Until.ToUnixTimeSeconds()}",
                }
            );
            var reservedBefore = await tallies.Add(window, reservedFor.Until + FailedSignIns.Window, share) - share;
            Left = Math.Clamp(max - reservedBefore, 0, share);
            if (Left < share)
                await tallies.Subtract(window, share - Left);
            isExhausted = Left == 0;
            return isExhausted ? new(quotaName, reservedFor.Until, First: true) : null;
        }
    }
}
