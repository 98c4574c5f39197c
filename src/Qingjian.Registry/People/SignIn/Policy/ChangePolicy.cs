namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>修改登录策略. The audit log names each setting with its value before and after.</summary>
internal static class ChangePolicy
{
    internal sealed record Request(SignInPolicy Policy, long Version);

    public static async Task<Refusal?> Handle(Request request, SignInDb db, Policies policies, ISuperiors superiors, CancellationToken ct)
    {
        if (await superiors.HasHolder(Role.SecurityAdministrator, ct))
            return Refusal.Of("policy-of-superior", "登录策略对整个系统有效，请由上级的安全管理员修改。");
        if (!ValidatePolicy(request.Policy).Try(out var policy, out var why))
            return why;
        var row = await db.Policies.SingleOrDefaultAsync(ct) ?? db.Policies.Add(new()).Entity;
        if (row.Version != request.Version)
            return Refusal.ChangedByOther;
        var inForce = (await policies.Reload(ct)).Rules;
        if (PolicyLines.All.FirstOrDefault(line => line.IsKept && line.MeetsLevelThree(inForce) && !line.MeetsLevelThree(policy)) is { } loweredLine)
            return Refusal.OfField("policy-lowered", loweredLine.Field, $"“{loweredLine.Word}”不能低于等级保护三级的要求，请改回。");
        // After the grace period has ended, saving removes its row, so the saved policy applies unchanged from now on.
        if (await policies.FindLevelThreeDay(ct) <= db.Today)
            db.Grace.RemoveRange(await db.Grace.ToListAsync(ct));
        var changes = PolicyLines
            .All.Where(line => line.Says(inForce) != line.Says(policy))
            .Select(line => $"{line.Word}：{line.Says(inForce)} → {line.Says(policy)}")
            .ToList();
        // The texts above give most roles only as a count; the audit log has to name them.
        if (!inForce.FactorRoles.SequenceEqual(policy.FactorRoles))
            changes.Add($"角色代码：{string.Join(' ', policy.FactorRoles.Select(role => $"{role}").DefaultIfEmpty("无"))}");
        row.Rules = policy;
        await db.Commit(
            new AuditRecord("policy.change", "sign-in-policy", row.Id, "修改登录策略") { Reason = string.Join('；', changes.DefaultIfEmpty("无变化")) },
            ct
        );
        await policies.Reload(ct);
        return null;
    }

    private static Outcome<SignInPolicy> ValidatePolicy(SignInPolicy policy)
    {
        if (PolicyLines.All.Select(line => line.Fault?.Invoke(policy)).FirstOrDefault(fault => fault is not null) is { } rangeFault)
            return rangeFault;
        if (!Enum.IsDefined(policy.Profile) || !Enum.IsDefined(policy.CodeHash) || !policy.FactorRoles.All(Enum.IsDefined))
            return Refusal.Of("policy-range", "密码规则、动态码算法和角色请从列出的选项中选择。");
        if (policy is { Profile: PasswordProfile.Asvs, LeastLength: < 12 })
            return Refusal.OfField("policy-range", "leastLength", "ASVS 不要求字符种类，密码最短须在12个字符以上，请改正。");
        return NetworkList.Read(policy.OfficeNetworks, "officeNetworks").Try(out var networks, out var why)
            ? policy with
            {
                OfficeNetworks = networks,
                FactorRoles = [.. policy.FactorRoles.Distinct().Order()],
            }
            : why;
    }
}
