using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Operations.Metrics;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn.Guessing;

/// <summary>Records every failed sign-in in the audit log without letting strangers fill the disk: the first hundred in ten minutes one by one, the rest as
/// sums by account (<see cref="SumFailedSignIns"/>).</summary>
internal sealed class FailedSignIns(SignInDb db, Policies policies, Tallies tallies, AuditTrail audit, LiveSignals live)
{
    public const int MaxSingleRecords = 100;
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(10),
        AlarmLifetime = TimeSpan.FromHours(24);

    /// <param name="account">Null when no account has the name.</param>
    /// <param name="name">The name in the audit log where there is no account.</param>
    /// <param name="why">For the audit log only.</param>
    public async Task Note(Account? account, string name, string why)
    {
        var (policy, source) = (await policies.GetCurrent(CancellationToken.None), Tallies.NormaliseAddress(db.Caller.Address));
        if (await tallies.Add(new(TallyKind.Address, "", source), db.Now + Window) == policy.TriesOfAddress)
        {
            await tallies.Add(new(TallyKind.Alarm, "", source), db.Now + AlarmLifetime);
            live.Raise("inbox");
        }
        await Record(account, name, why);
    }

    /// <summary>Records a failure without counting it against the address, for failures in which no secret was tried.</summary>
    public async Task Record(Account? account, string name, string why)
    {
        ErrorCounters.SignInFailed();
        if (await tallies.Add(new(TallyKind.Told, ""), db.Now + Window) > MaxSingleRecords)
            await AddUnrecorded(account);
        else
            await audit.RecordRefusal(
                new AuditRecord("session.open", "account", account?.Id ?? name, $"登录失败：{account?.UserName ?? name}"),
                why,
                CancellationToken.None
            );
    }

    /// <summary>Counts a failure for the next sum.</summary>
    public Task CountForSummary(Account? account)
    {
        ErrorCounters.SignInFailed();
        return AddUnrecorded(account);
    }

    private Task<int> AddUnrecorded(Account? account) => tallies.Add(new(TallyKind.Untold, account?.Id ?? ""), DateTimeOffset.MaxValue);

    /// <summary>Reports that an account has reached a limit: always writes an audit record, and adds an item to the security administrator's inbox.</summary>
    public async Task RaiseAlarm(Account account, string why)
    {
        await audit.RecordRefusal(new AuditRecord("account.lock", "account", account.Id, $"锁定账号 {account.UserName}"), why, CancellationToken.None);
        await tallies.Add(new(TallyKind.Alarm, Tallies.NormaliseName(account.UserName!)), db.Now + AlarmLifetime);
        live.Raise("inbox");
    }
}
