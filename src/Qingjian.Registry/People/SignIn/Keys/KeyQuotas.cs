using System.Collections.Concurrent;
using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>The quotas of keys. A program reserves calls from the counter in the database in shares, a twentieth of a minute's quota or a hundredth of a day's.
/// All programs together never serve more than the quota, and each may hold back less than one share from the others.</summary>
internal sealed class KeyQuotas
{
    private const int LargestShare = 500;
    private readonly ConcurrentDictionary<string, Purse> purses = new();

    /// <param name="Words">Chinese name of the quota that is used up.</param>
    /// <param name="Until">When the quota is reset.</param>
    /// <param name="First">Whether this is the first call that this program found over the quota.</param>
    internal sealed record Spent(string Words, DateTimeOffset Until, bool First);

    /// <summary>Consumes one call. Returns null on success, or the quota that is used up.</summary>
    public async Task<Spent?> Take(ApiKey key, Tallies tallies, DateTimeOffset now)
    {
        var purse = purses.GetOrAdd(key.Id, _ => new(new(1), new("今天", 100), new("这一分钟", 20)));
        var minute = now.AddTicks(TimeSpan.TicksPerMinute - now.UtcTicks % TimeSpan.TicksPerMinute);
        await purse.Turn.WaitAsync();
        try
        {
            var spent = await purse.Day.Fill(new(TallyKind.Drawn, key.Id, "day"), key.PerDay, BeijingTime.StartOf(BeijingTime.DayOf(now).AddDays(1)), tallies)
                ?? await purse.Minute.Fill(new(TallyKind.Drawn, key.Id, "minute"), key.PerMinute, minute, tallies);
            if (spent is null)
                (purse.Day.Left, purse.Minute.Left) = (purse.Day.Left - 1, purse.Minute.Left - 1);
            return spent;
        }
        finally
        {
            purse.Turn.Release();
        }
    }

    private sealed record Purse(SemaphoreSlim Turn, Share Day, Share Minute);

    private sealed class Share(string words, int parts)
    {
        private (int Most, DateTimeOffset Until) drawnFor;
        private bool dry;

        public int Left { get; set; }

        public async Task<Spent?> Fill(TallyKey count, int max, DateTimeOffset until, Tallies tallies)
        {
            // A call that waited for the lock may still carry the previous minute.
            if (drawnFor.Most != max || drawnFor.Until < until)
                (drawnFor, Left, dry) = ((max, until), 0, false);
            if (Left > 0)
                return null;
            if (dry)
                return new(words, drawnFor.Until, First: false);
            // Each window has its own counter, so programs whose clocks differ slightly do not reset one another's counts.
            var (share, window) = (Math.Clamp(max / parts, 1, LargestShare), count with { Source = $"{count.Source} {drawnFor.Until.ToUnixTimeSeconds()}" });
            var before = await tallies.Add(window, drawnFor.Until + FailedSignIns.Window, share) - share;
            Left = Math.Clamp(max - before, 0, share);
            if (Left < share)
                await tallies.GiveBack(window, share - Left);
            dry = Left == 0;
            return dry ? new(words, drawnFor.Until, First: true) : null;
        }
    }
}
