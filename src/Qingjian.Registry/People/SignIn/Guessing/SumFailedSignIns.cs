using Qingjian.Platform.Core.Audit;

namespace Qingjian.Registry.People.SignIn.Guessing;

/// <summary>Writes audit summaries of the failed sign-ins that got no record of their own, and deletes expired counters.</summary>
[Job("汇总登录失败的次数")]
internal sealed class SumFailedSignIns(SignInDb db, Tallies tallies, AuditTrail audit) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        foreach (var unrecorded in await db.Tallies.AsNoTracking().Where(tally => tally.Kind == TallyKind.Untold && tally.Count > 0).ToListAsync(ct))
        {
            var name = await db.Accounts.Where(account => account.Id == unrecorded.Subject).Select(account => account.UserName).FirstOrDefaultAsync(ct);
            await audit.RecordRefusal(
                new AuditRecord("session.failures", "account", unrecorded.Subject, $"登录失败{unrecorded.Count}次：{name ?? "不存在的账号或已被拒绝的地址"}"),
                "失败次数过多，未逐条记录",
                ct
            );
            await tallies.Subtract(new(TallyKind.Untold, unrecorded.Subject), unrecorded.Count);
        }
        // The number of past locks is kept for a day, so that the next lock is longer.
        var (now, yesterday) = (db.Now, db.Now.AddDays(-1));
        await db
            .Tallies.Where(tally =>
                tally.Until <= (tally.Count > 1 || tally.Locks > 0 ? yesterday : now) || (tally.Kind == TallyKind.Untold && tally.Count == 0)
            )
            .ExecuteDeleteAsync(ct);
    }
}
