using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>An integrity check of the whole installation that somebody requested.</summary>
internal sealed class HouseCheck
{
    public required string Id { get; init; }
    public DateTimeOffset AskedAt { get; init; }
    public required string AskedBy { get; init; }

    /// <summary>Null while it waits or runs.</summary>
    public DateTimeOffset? EndedAt { get; set; }
    public IntegrityReport? Result { get; set; }

    /// <summary>Orders by the sequence of the audit records, so that a check dated ahead by a wrong clock does not hide a later result.</summary>
    public static IQueryable<HouseCheck> NewestFirst(PlatformDb db) =>
        db.Set<HouseCheck>().AsNoTracking().OrderByDescending(check => db.Audit.Where(row => row.ObjectId == check.Id).Min(row => (long?)row.Position) ?? 0);
}

/// <summary>全面核验. Its faults name objects of every area, so only the audit administrator may use it.</summary>
internal static class RequestIntegrityCheck
{
    /// <param name="Check">Null when none was ever asked for.</param>
    internal sealed record Newest(Asked? Check)
    {
        public static Newest Of(HouseCheck? check) =>
            new(check is null ? null : new Asked(check.Id, check.AskedAt, check.AskedBy, check.EndedAt, check.Result));
    }

    internal sealed record Asked(string Id, DateTimeOffset AskedAt, string AskedBy, DateTimeOffset? EndedAt, IntegrityReport? Result);

    public static void Map(RouteGroupBuilder evidence)
    {
        evidence.MapGet("/check", Read).Requires(Permission.ReadAudit).WithSummary("最近一次存证自检的结果");
        evidence.MapPost("/check", RequestCheck).Requires(Permission.ReadAudit).WithSummary("发起存证自检");
    }

    private static async Task<Ok<Newest>> Read(PlatformDb db, CancellationToken ct) =>
        TypedResults.Ok(Newest.Of(await HouseCheck.NewestFirst(db).FirstOrDefaultAsync(ct)));

    private static async Task<Outcome<Newest>> RequestCheck(PlatformDb db, CancellationToken ct)
    {
        if (await db.Set<HouseCheck>().AnyAsync(check => check.EndedAt == null, ct))
            return Refusal.Of("check-running", "全面核验正在进行，请等待其结束。");
        var asked = new HouseCheck
        {
            Id = NewId.Make(),
            AskedAt = db.Now,
            AskedBy = db.Caller.Name,
        };
        db.Add(asked);
        await db.Commit(new AuditRecord("evidence.check", "log", asked.Id, "发起全面核验"), ct);
        return Newest.Of(asked);
    }
}

/// <summary>Runs the requested checks. They may take hours, and a check that a restart interrupted begins again.</summary>
[Job("执行存证全面核验")]
internal sealed class RunHouseChecks(PlatformDb db, CheckIntegrity installation, LocalEvidenceLog log, LiveSignals live) : IRecurringJob
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    public async Task Run(CancellationToken ct)
    {
        // Of several programs, the one that holds the log checks it.
        if (log.State == LogState.Waiting || await db.Set<HouseCheck>().Where(check => check.EndedAt == null).ToListAsync(ct) is not [var first, ..] asked)
            return;
        var report = await installation.Run(ct);
        foreach (var check in asked)
            (check.Result, check.EndedAt) = (report, db.Now);
        var outcome =
            report.FaultCount == 0
                ? (report.Acknowledged.Count == 0 ? "全部相符" : "除已确认的损坏外相符")
                : FormattableString.Invariant($"发现 {report.FaultCount} 处不符");
        await db.Commit(new AuditRecord("evidence.checked", "log", first.Id, $"全面核验结束：{outcome}"), ct);
        live.Raise("evidence");
    }
}
