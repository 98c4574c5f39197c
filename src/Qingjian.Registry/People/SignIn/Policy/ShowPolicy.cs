namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>The policy, checked against level 3 together with the installation's other settings that concern signing in.</summary>
internal static class ShowPolicy
{
    private const int MinRounds = 210_000;

    /// <param name="LevelThree">The same policy with each setting raised that falls short.</param>
    /// <param name="Address">The caller's address, as the server sees it.</param>
    /// <param name="LevelThreeOn">The coming day on which the policy is raised by itself; null when there is none.</param>
    internal sealed record View(
        SignInPolicy Policy,
        long Version,
        SignInPolicy LevelThree,
        IReadOnlyList<Check> Checks,
        string? Address,
        DateOnly? LevelThreeOn
    );

    /// <param name="Field">The setting of the policy; null for a point that has to be fixed elsewhere.</param>
    internal sealed record Check(string? Field, string Word, string Now, string Wanted, bool Met);

    public static async Task<Ok<View>> Handle(SignInDb db, Policies policies, IOptions<AccessOptions> options, HttpContext http, CancellationToken ct)
    {
        var (row, today) = (await policies.Reload(ct), db.Today);
        var (policy, raised) = (row.Rules, PolicyLines.RaiseToLevelThree(row.Rules));
        var (enabledAccounts, heldPosts) = (AccountEndpoints.QueryManageable(db).Where(a => !a.Disabled), db.PostsHeldOn(today));
        var roles = raised.FactorRoles.ToList();
        var withoutFactorCount = await enabledAccounts.CountAsync(
            a => !a.TwoFactorEnabled && heldPosts.Any(p => p.PersonId == a.PersonId && roles.Contains(p.Role)),
            ct
        );
        var securityAdminCount = await enabledAccounts.CountAsync(
            a => heldPosts.Any(p => p.PersonId == a.PersonId && p.Role == Role.SecurityAdministrator),
            ct
        );
        var (rounds, demo, tls) = (options.Value.PasswordRounds, options.Value.Demo, http.Request.IsHttps);
        var small = await db.IsSmallOffice(ct);
        List<Check> checks =
        [
            .. from line in PolicyLines.All
            where line.Raise is not null
            select new Check(line.Field, line.Word, line.Says(policy), line.Says(raised), line.MeetsLevelThree(policy)),
            new(Field: null, "应设而未设动态码的账号", $"{withoutFactorCount}个", "0个；本人下次登录时设置", withoutFactorCount == 0),
            new(Field: null, "安全管理员", $"{securityAdminCount}人", "至少2人，手机丢失时可以互相重置", securityAdminCount >= 2),
            new(Field: null, "三员分立", small ? "允许管理员兼任" : "不兼任", "不兼任；由局领导在“管理员兼任”中决定", !small),
            new(Field: null, "加密传输", tls ? "已加密" : "未加密", "已加密；由系统管理员配置证书", tls),
            new(Field: null, "密码散列", $"{rounds}轮", $"至少{MinRounds}轮；由系统管理员配置", rounds >= MinRounds),
            new(Field: null, "演示账号", demo ? "有，密码是公开的" : "无", "无；正式使用请另建数据目录", !demo),
        ];
        var levelThreeDay = await policies.FindLevelThreeDay(ct);
        return TypedResults.Ok(new View(policy, row.Version, raised, checks, db.Caller.Address, levelThreeDay > today ? levelThreeDay : null));
    }
}
