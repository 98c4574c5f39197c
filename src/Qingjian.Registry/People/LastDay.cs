using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.People;

/// <summary>The side effects of entering or correcting a person's last day. The day itself ends the person's posts: see
/// <see cref="SignInDb.PostsHeldOn"/>.</summary>
internal static class LastDay
{
    /// <summary>Describes the effect of the last day to the user who enters it.</summary>
    public static string DescribeEffect(DateOnly day, DateOnly today) =>
        (day < today ? "此人从现在起不能登录" : $"{BeijingTime.InChinese(day)}之后此人不能登录")
        + "，岗位、会话和令牌随之失效，未办结的事项将提醒其负责人。手机中未上传的记录请先上传或导出。如日期有误，改正后岗位即恢复。";

    /// <summary>Deletes the person's sessions and tokens before a past last day is changed: the posts come back, but the sessions and tokens that ended with
    /// them must not.</summary>
    public static async Task ForgetSessions(string personId, SignInDb db, CancellationToken ct)
    {
        if (await RemoveSessions(personId, db, ct) is { } audit)
            await db.Commit(audit, ct);
    }

    /// <summary>Removes the person's sessions without committing. Returns the audit record to commit, or null when there are no sessions.</summary>
    public static async Task<AuditRecord?> RemoveSessions(string personId, SignInDb db, CancellationToken ct)
    {
        var ended = await db.Sessions.Where(session => db.Accounts.Any(a => a.Id == session.AccountId && a.PersonId == personId)).ToListAsync(ct);
        if (ended.Count == 0)
            return null;
        db.Sessions.RemoveRange(ended);
        return new AuditRecord("session.end", "account", ended[0].AccountId, "清除离岗前的会话和令牌");
    }
}
