using System.Net;
using System.Net.Sockets;

namespace Qingjian.Registry.People.SignIn.Guessing;

/// <summary>What is counted.</summary>
internal enum TallyKind
{
    /// <summary>Passwords tried for a name from one source.</summary>
    Pair,

    /// <summary>Passwords tried for a name from all sources.</summary>
    Account,

    /// <summary>Codes tried for a name by somebody who has passed the first step.</summary>
    Code,

    /// <summary>Passwords tried within a session.</summary>
    Again,

    /// <summary>Failed sign-ins from a source.</summary>
    Address,

    /// <summary>A source from which the name has signed in.</summary>
    Known,

    /// <summary>Limits that were reached, shown in the security administrator's inbox.</summary>
    Alarm,

    /// <summary>Refusals that got an audit record of their own.</summary>
    Told,

    /// <summary>Failures whose sum is not yet in the audit log.</summary>
    Untold,

    /// <summary>An answer of the identity service that has already been used to open a session.</summary>
    Spent,

    /// <summary>Calls that programs have reserved from an API key's quota for one minute or day.</summary>
    Drawn,
}

/// <summary>A counter that all processes of the installation share, until it expires.</summary>
internal sealed class SignInTally
{
    public required TallyKind Kind { get; init; }
    public required string Subject { get; init; }
    public required string Source { get; init; }
    public int Count { get; init; }

    /// <summary>How often the counter has reached its limit before.</summary>
    public int Locks { get; init; }
    public DateTimeOffset Until { get; init; }
}

internal readonly record struct TallyKey(TallyKind Kind, string Subject, string Source = "");

/// <summary>Counters in the database, each updated by a single statement, so that concurrent requests in any program never get more attempts than the
/// limit.</summary>
internal sealed class Tallies(SignInDb db)
{
    private const int MaxNameLength = 64;

    /// <summary>Normalises a user name for counting, whether or not an account has it.</summary>
    public static string NormaliseName(string name) =>
        string.Concat(name.Where(sign => !char.IsControl(sign) && !char.IsSurrogate(sign)).Take(MaxNameLength)).ToUpperInvariant();

    /// <summary>Normalises an address for counting. An IPv6 address counts as its /64, because its owner has the whole range.</summary>
    public static string NormaliseAddress(string? address) =>
        !IPAddress.TryParse(address, out var from) ? ""
        : from.IsIPv4MappedToIPv6 ? from.MapToIPv4().ToString()
        : from.AddressFamily == AddressFamily.InterNetworkV6 ? $"{new IPAddress([.. from.GetAddressBytes()[..8], .. new byte[8]])}/64"
        : from.ToString();

    /// <summary>The counters that have not expired.</summary>
    public IQueryable<SignInTally> QueryUnexpired()
    {
        var now = db.Now;
        return db.Tallies.AsNoTracking().Where(tally => tally.Until > now);
    }

    public Task<SignInTally?> Read(TallyKey key) => WhereKey(QueryUnexpired(), key).SingleOrDefaultAsync();

    /// <summary>Reserves an attempt before it is made. The counter expires one pause after its last attempt; the pause doubles each time the limit is reached
    /// again.</summary>
    /// <returns>The number of this attempt; 0 when none is left.</returns>
    public async Task<int> ReserveAttempt(TallyKey key, int max, TimeSpan pause, TimeSpan longest)
    {
        var (now, pauseMs, longestMs) = (db.Now.ToUnixTimeMilliseconds(), (long)pause.TotalMilliseconds, (long)longest.TotalMilliseconds);
        var attempts = await db
            .Database.SqlQuery<int>(
                $"""
                INSERT INTO registry_sign_in_tally AS t (kind, subject, source, count, locks, until)
                VALUES ({key.Kind.ToString()}, {key.Subject}, {key.Source}, 1, 0, {now + pauseMs})
                ON CONFLICT (kind, subject, source) DO UPDATE SET
                  count = CASE WHEN t.until <= {now} THEN 1 ELSE t.count + 1 END,
                  locks = CASE WHEN t.count >= {max} AND t.locks < 10 THEN t.locks + 1 ELSE t.locks END,
                  until = {now} + CASE WHEN t.until <= {now} OR t.count + 1 < {max} THEN {pauseMs}
                                       WHEN ({pauseMs} << t.locks) < {longestMs} THEN ({pauseMs} << t.locks) ELSE {longestMs} END
                WHERE t.until <= {now} OR t.count < {max}
                RETURNING count AS "Value"
                """
            )
            .ToListAsync();
        return attempts.FirstOrDefault();
    }

    /// <summary>Adds to a counter that expires at a fixed instant, which the first addition sets.</summary>
    /// <returns>The count now.</returns>
    public async Task<int> Add(TallyKey key, DateTimeOffset until, int amount = 1)
    {
        var now = db.Now.ToUnixTimeMilliseconds();
        var count = await db
            .Database.SqlQuery<int>(
                $"""
                INSERT INTO registry_sign_in_tally AS t (kind, subject, source, count, locks, until)
                VALUES ({key.Kind.ToString()}, {key.Subject}, {key.Source}, {amount}, 0, {until.ToUnixTimeMilliseconds()})
                ON CONFLICT (kind, subject, source) DO UPDATE SET
                  count = excluded.count + CASE WHEN t.until <= {now} THEN 0 ELSE t.count END,
                  until = CASE WHEN t.until <= {now} THEN excluded.until ELSE t.until END
                RETURNING count AS "Value"
                """
            )
            .ToListAsync();
        return count[0];
    }

    public Task Subtract(TallyKey key, int amount = 1) =>
        WhereKey(db.Tallies, key)
            .Where(tally => tally.Count >= amount)
            .ExecuteUpdateAsync(set => set.SetProperty(tally => tally.Count, tally => tally.Count - amount));

    public Task Clear(TallyKey key) => WhereKey(db.Tallies, key).ExecuteDeleteAsync();

    private static IQueryable<SignInTally> WhereKey(IQueryable<SignInTally> all, TallyKey key)
    {
        var (kind, subject, source) = key;
        return all.Where(tally => tally.Kind == kind && tally.Subject == subject && tally.Source == source);
    }
}
