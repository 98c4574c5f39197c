using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Registry.People.SignIn.Guessing;

/// <summary>Shows the security administrator the accounts and addresses that reached a limit within the last day.</summary>
internal sealed class GuessingInbox(SignInDb db, Tallies tallies) : IInboxSource
{
    private const string Kind = "账号";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.ManagePeople))
            return InboxSlice.Empty;
        var alarms = tallies.QueryUnexpired().Where(tally => tally.Kind == TallyKind.Alarm);
        var accounts = await alarms
            .Join(
                AccountEndpoints.QueryManageable(db),
                tally => tally.Subject,
                account => account.NormalizedUserName,
                (tally, account) => new { tally, account }
            )
            .OrderBy(each => each.tally.Until)
            .ToListAsync(ct);
        var lines = accounts.ConvertAll(each =>
            ToInboxItem(
                each.account.Id,
                $"有人反复猜测{each.account.DisplayName}（{each.account.UserName}）的密码或动态码，已锁定{each.tally.Count}次",
                "向本人核实",
                each.tally,
                $"/accounts?q={Uri.EscapeDataString(each.account.UserName!)}"
            )
        );
        var addresses = alarms.Where(tally => tally.Subject == "");
        if (await addresses.OrderByDescending(tally => tally.Until).FirstOrDefaultAsync(ct) is { } latestAlarm)
            lines.Add(
                ToInboxItem(
                    "addresses",
                    $"{await addresses.CountAsync(ct)}个地址因登录失败太多被暂时拒绝，最近的是{latestAlarm.Source}",
                    "核对登录策略",
                    latestAlarm,
                    "/sign-in-policy"
                )
            );
        return new([.. lines.Take(max)], lines.Count);
    }

    private static InboxItem ToInboxItem(string id, string title, string step, SignInTally alarm, string path) =>
        new(Kind, id, title, step, "登录防护", alarm.Until - FailedSignIns.AlarmLifetime, DueAt: null, "需留意", path);
}
