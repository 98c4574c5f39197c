using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Clocks;

/// <summary>The one row of <c>platform_clock</c>, which all programs of an installation share.</summary>
/// <param name="At">The latest time that a program trusted. Only a confirmation moves it back.</param>
/// <param name="Confirmations">How often a person has confirmed the date.</param>
/// <param name="HeldBy">Name of a program whose clock is held.</param>
/// <param name="Notice">What that program says about its clock, in Chinese.</param>
internal sealed record StoredTime(DateTimeOffset At, long Confirmations, string? HeldBy, string? Notice)
{
    /// <summary>Null until a program has stored a time.</summary>
    public static async Task<StoredTime?> Read(MainDatabase database, CancellationToken ct) =>
        (
            await database.Rows(
                "SELECT at, confirmations, held_by, notice FROM platform_clock",
                row => new StoredTime(row.Instant(0), row.GetInt64(1), row.TextOrNull(2), row.TextOrNull(3)),
                ct
            )
        ).SingleOrDefault();

    /// <summary>Stores a later time, unless somebody has confirmed the date since the caller read <paramref name="confirmations"/>.</summary>
    public static Task Advance(MainDatabase database, DateTimeOffset time, long confirmations, CancellationToken ct) =>
        database.Execute(
            """
            INSERT INTO platform_clock (id, at, confirmations) VALUES ('only', @p0, @p1) ON CONFLICT (id) DO UPDATE SET at = excluded.at
            WHERE platform_clock.at < excluded.at AND platform_clock.confirmations = excluded.confirmations
            """,
            ct,
            time.ToUnixTimeMilliseconds(),
            confirmations
        );

    /// <summary>Lets the pages of all programs show that the clock of one is held.</summary>
    public static Task Announce(MainDatabase database, string program, string notice, CancellationToken ct) =>
        database.Execute("UPDATE platform_clock SET held_by = @p0, notice = @p1", ct, program, notice);

    public static Task Withdraw(MainDatabase database, string program, CancellationToken ct) =>
        database.Execute("UPDATE platform_clock SET held_by = NULL, notice = NULL WHERE held_by = @p0", ct, program);

    /// <summary>A person confirms which day it is. If the clock shows that day, its time becomes the stored time; otherwise a refusal is returned.</summary>
    /// <param name="auditSuffix">Added to the audit record, e.g. （命令行）.</param>
    public static async Task<Refusal?> Confirm(PlatformDb db, DateOnly today, string auditSuffix, CancellationToken ct)
    {
        var now = db.Now;
        if (BeijingTime.DayOf(now) is var clockDay && clockDay != today)
            return Refusal.OfField(
                "clock-differs",
                "today",
                $"所填日期与服务器的日期（{BeijingTime.InChinese(clockDay)}）不一致。如所填无误，请校正服务器的时钟。"
            );
        await db.BeginTransaction(ct);
        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO platform_clock (id, at, confirmations) VALUES ('only', {now.ToUnixTimeMilliseconds()}, 1)
            ON CONFLICT (id) DO UPDATE SET at = excluded.at, confirmations = platform_clock.confirmations + 1, held_by = NULL, notice = NULL
            """,
            ct
        );
        await db.Commit(new AuditRecord("clock.confirm", ClockJumps.Subject, ClockJumps.Subject, $"确认今天是{BeijingTime.InChinese(today)}{auditSuffix}"), ct);
        return null;
    }
}
