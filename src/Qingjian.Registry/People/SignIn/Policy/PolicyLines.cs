namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>Each setting of the policy: its label, its bounds, and what level 3 requires of it.</summary>
internal static class PolicyLines
{
    /// <param name="Field">The name of the setting in the request.</param>
    /// <param name="Says">Formats the setting's value as text.</param>
    /// <param name="Raise">Raises the setting to level 3; a stricter value is left alone.</param>
    internal sealed record Line(string Field, string Word, Func<SignInPolicy, string> Says, Func<SignInPolicy, SignInPolicy>? Raise)
    {
        public Func<SignInPolicy, Refusal?>? Fault { get; init; }

        /// <summary>Whether the setting, once it meets level 3, can no longer be lowered below it.</summary>
        public bool IsKept { get; init; }

        public bool MeetsLevelThree(SignInPolicy policy) => Says(policy) == Says(Raise?.Invoke(policy) ?? policy);
    }

    private static readonly (Role Role, string Word)[] FactorRequiredRoles =
    [
        (Role.BureauLeader, "局领导"),
        (Role.SystemAdministrator, "系统管理员"),
        (Role.SecurityAdministrator, "安全管理员"),
        (Role.AuditAdministrator, "审计管理员"),
    ];

    public static IReadOnlyList<Line> All { get; } =
    [
        new("profile", "密码规则", p => p.Profile.InChinese(), p => p with { Profile = PasswordProfile.Djcp3 }),
        NumberLine("leastLength", "密码最短", "个字符", 10, 64, p => p.LeastLength, raise: null),
        NumberLine("leastLengthOfAdministrators", "管理员密码最短", "个字符", 12, 64, p => p.LeastLengthOfAdministrators, raise: null),
        NumberLine("passwordDays", "密码使用期", "天", 0, 730, p => p.PasswordDays, p => p with { PasswordDays = Cap(p.PasswordDays, 90) }),
        NumberLine("remembered", "不能重用的旧密码", "个", 0, 12, p => p.Remembered, p => p with { Remembered = Math.Max(p.Remembered, 5) }),
        new("refusesWeak", "拒绝弱密码", p => FormatOnOff(p.RefusesWeak), p => p with { RefusesWeak = true }) { IsKept = true },
        new(
            "factorRoles",
            "须用动态码的角色",
            p => DescribeRoles(p.FactorRoles),
            p => p with { FactorRoles = [.. p.FactorRoles.Union(FactorRequiredRoles.Select(g => g.Role)).Order()] }
        )
        {
            IsKept = true,
        },
        new("factorOutside", "办公网以外须用动态码", p => FormatOnOff(p.FactorOutside), p => p with { FactorOutside = true }) { IsKept = true },
        new("officeNetworks", "办公网", p => p.OfficeNetworks.Length > 0 ? p.OfficeNetworks : "所有内网地址", Raise: null),
        new("codeHash", "动态码算法", p => p.CodeHash.InChinese(), Raise: null),
        new("asksAgain", "授权前再次验证身份", p => FormatOnOff(p.AsksAgain), p => p with { AsksAgain = true }),
        NumberLine("idleMinutes", "无操作退出", "分钟", 5, 720, p => p.IdleMinutes, p => p with { IdleMinutes = Cap(p.IdleMinutes, 30) }),
        NumberLine(
            "idleMinutesOfAdministrators",
            "管理员无操作退出",
            "分钟",
            5,
            720,
            p => p.IdleMinutesOfAdministrators,
            p => p with { IdleMinutesOfAdministrators = Cap(p.IdleMinutesOfAdministrators, 15) }
        ),
        NumberLine("sessionHours", "一次登录最长", "小时", 1, 72, p => p.SessionHours, p => p with { SessionHours = Cap(p.SessionHours, 12) }),
        NumberLine("mostSessions", "同时登录最多", "处", 1, 20, p => p.MostSessions, p => p with { MostSessions = Cap(p.MostSessions, 3) }),
        NumberLine("tries", "同一地址连续输错", "次", 3, 20, p => p.Tries, p => p with { Tries = Cap(p.Tries, 5) }),
        NumberLine("triesOfAccount", "一个账号累计输错", "次", 10, 200, p => p.TriesOfAccount, p => p with { TriesOfAccount = Cap(p.TriesOfAccount, 20) }),
        NumberLine("triesOfAddress", "一个地址十分钟内失败", "次", 10, 1000, p => p.TriesOfAddress, p => p with { TriesOfAddress = Cap(p.TriesOfAddress, 30) }),
        NumberLine("lockMinutes", "锁定", "分钟", 1, 240, p => p.LockMinutes, p => p with { LockMinutes = Math.Max(p.LockMinutes, 15) }),
        RateLine("callsPerMinute", "每人每分钟请求", 120, p => p.CallsPerMinute, p => p with { CallsPerMinute = Cap(p.CallsPerMinute, 600) }),
        RateLine("callsOfStrangers", "未登录的地址每分钟请求", 30, p => p.CallsOfStrangers, p => p with { CallsOfStrangers = Cap(p.CallsOfStrangers, 60) }),
        RateLine("exportsPerHour", "每人每小时导出", 1, p => p.ExportsPerHour, p => p with { ExportsPerHour = Cap(p.ExportsPerHour, 20) }),
    ];

    public static SignInPolicy RaiseToLevelThree(SignInPolicy policy) => All.Aggregate(policy, (raised, line) => line.Raise?.Invoke(raised) ?? raised);

    private static Line NumberLine(
        string field,
        string word,
        string unit,
        int min,
        int max,
        Func<SignInPolicy, int> valueOf,
        Func<SignInPolicy, SignInPolicy>? raise
    ) =>
        new(field, word, p => valueOf(p) == 0 ? "不限" : $"{valueOf(p)}{unit}", raise)
        {
            Fault = p => valueOf(p) < min || valueOf(p) > max ? Refusal.OfField("policy-range", field, $"“{word}”应在{min}到{max}之间，请改正。") : null,
        };

    // A rate has a minimum, because a lower one would lock the administrator out of the page on which it is raised.
    private static Line RateLine(string field, string word, int min, Func<SignInPolicy, int> valueOf, Func<SignInPolicy, SignInPolicy> raise)
    {
        var line = NumberLine(field, word, "次", min, 1_000_000, valueOf, raise);
        return line with { Fault = p => valueOf(p) == 0 ? null : line.Fault!(p) };
    }

    private static int Cap(int value, int max) => value == 0 ? max : Math.Min(value, max);

    private static string FormatOnOff(bool on) => on ? "开" : "关";

    private static string DescribeRoles(IReadOnlyList<Role> roles)
    {
        var words = FactorRequiredRoles.Where(each => roles.Contains(each.Role)).Select(each => each.Word).ToList();
        if (roles.Count > words.Count)
            words.Add($"其他{roles.Count - words.Count}个角色");
        return words.Count == 0 ? "无" : string.Join('、', words);
    }
}
