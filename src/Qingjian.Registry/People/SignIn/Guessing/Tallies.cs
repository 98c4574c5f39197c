using System.Net;
using System.Net.Sockets;

namespace Qingjian.Registry.People.SignIn.Guessing;

/// <summary>What is counted.</summary>
internal enum TallyKind
{
    /// <summary>Passwords tried for a name from one source.</summary>
    Pair,

    /// <summary>The same from all sources.</summary>
    Account,

    /// <summary>Codes tried for a name by somebody who got that far.</summary>
    Code,

    /// <summary>Passwords tried within a session.</summary>
    Again,

    /// <summary>Failed sign-ins from a source.</summary>
    Address,

    /// <summary>A source from which the name has signed in.</summary>
    Known,

    /// <summary>Limits that were reached, as they lie before the security administrator.</summary>
    Alarm,

    /// <summary>Refusals that got a record of their own.</summary>
    Told,

    /// <summary>Failures that wait for their sum in the trail.</summary>
    Untold,

    /// <summary>An answer of the identity service that has opened its session.</summary>
    Spent,

    /// <summary>Calls of a key that programs have drawn for one minute or day.</summary>
    Drawn,
}

/// <summary>A count that all programs of the house share, until it lapses.</summary>
internal sealed class SignInTally
{
    public required TallyKind Kind { get; init; }
    public required string Subject { get; init; }
    public required string Source { get; init; }
    public int Count { get; init; }

    /// <summary>How often it was full before.</summary>
    public int Locks { get; init; }
    public DateTimeOffset Until { get; init; }
}

internal readonly record struct TallyKey(TallyKind Kind, string Subject, string Source = "");

/// <summary>Counts in the database, each by one statement: of many who ask at once, in whatever program, only so many get a try.</summary>
internal sealed class Tallies(SignInDb db)
{
    private const int LongestName = 64;

    /// <summary>A name as it is counted, whether an account bears it or not.</summary>
    public static string SubjectOf(string name) =>
        string.Concat(name.Where(sign => !char.IsControl(sign) && !char.IsSurrogate(sign)).Take(LongestName)).ToUpperInvariant();

    /// <summary>An address as it is counted: whoever has one of IPv6 has its whole /64.</summary>
    public static string SourceOf(string? address) =>
        !IPAddress.TryParse(address, out var from) ? ""
        : from.IsIPv4MappedToIPv6 ? from.MapToIPv4().ToString()
        : from.AddressFamily == AddressFamily.InterNetworkV6 ? $"{new IPAddress([.. from.GetAddressBytes()[..8], .. new byte[8]])}/64"
        : from.ToString();

    /// <summary>Those that have not lapsed.</summary>
    public IQueryable<SignInTally> Standing()
    {
        var now = db.Now;
        return db.Tallies.AsNoTracking().Where(tally => tally.Until > now);
    }

    public Task<SignInTally?> Read(TallyKey key) => Of(Standing(), key).SingleOrDefaultAsync();

    /// <summary>Takes a try before it is made. The count lapses a pause after its last try; each time that it is full again the pause doubles.</summary>
    /// <returns>Which try it is; 0 when none is left.</returns>
    public async Task<int> Try(TallyKey key, int max, TimeSpan pause, TimeSpan longest)
    {
        var (now, min, limit) = (db.Now.ToUnixTimeMilliseconds(), (long)pause.TotalMilliseconds, (long)longest.TotalMilliseconds);
        var taken = await db
            .Database.SqlQuery<int>(
                $"""
                INSERT INTO registry_sign_in_tally AS t (kind, subject, source, count, locks, until)
                VALUES ({key.Kind.ToString()}, {key.Subject}, {key.Source}, 1, 0, {now + min})
                ON CONFLICT (kind, subject, source) DO UPDATE SET
                  count = CASE WHEN t.until <= {now} THEN 1 ELSE t.count + 1 END,
                  locks = CASE WHEN t.count >= {max} AND t.locks < 10 THEN t.locks + 1 ELSE t.locks END,
                  until = {now} + CASE WHEN t.until <= {now} OR t.count + 1 < {max} THEN {min}
                                       WHEN ({min} << t.locks) < {limit} THEN ({min} << t.locks) ELSE {limit} END
                WHERE t.until <= {now} OR t.count < {max}
                RETURNING count AS "Value"
                """
            )
            .ToListAsync();
        return taken.FirstOrDefault();
    }

    /// <summary>Adds to a count that lapses at a fixed instant, which the first addition sets.</summary>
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

    public Task GiveBack(TallyKey key, int amount = 1) =>
        Of(db.Tallies, key)
            .Where(tally => tally.Count >= amount)
            .ExecuteUpdateAsync(set => set.SetProperty(tally => tally.Count, tally => tally.Count - amount));

    public Task Clear(TallyKey key) => Of(db.Tallies, key).ExecuteDeleteAsync();

    private static IQueryable<SignInTally> Of(IQueryable<SignInTally> all, TallyKey key)
    {
        var (kind, subject, source) = key;
        return all.Where(tally => tally.Kind == kind && tally.Subject == subject && tally.Source == source);
    }
}
