using Qingjian.Platform.Core.Audit;
using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>Makes a key the caller of a request, if it is in force, comes from its networks, has quota left and may make this call.</summary>
internal sealed class AdmitKey(RegistryDb db, CallerContext context, KeyQuotas quotas, KeyUse keyUse, Tallies tallies, AuditTrail audit)
{
    private const int MaxAuditedRefusals = 10;

    /// <returns>The refusal; null when the request goes on.</returns>
    public async Task<Refusal?> AuthenticateKey(HttpContext http, string secret)
    {
        var (hash, now) = (Sessions.HashOf(secret), db.Now);
        var key = await db
            .ApiKeys.IgnoreQueryFilters()
            .AsNoTracking()
            .FirstOrDefaultAsync(each => each.Hash == hash || each.FormerHash == hash, http.RequestAborted);
        var keyEnded = Refusal
            .Of("key-ended", "该接口密钥不存在，或已经到期、轮换、吊销。请向系统管理员索取现行的密钥。")
            .WithStatus(StatusCodes.Status401Unauthorized);
        if (key is null)
            return keyEnded;
        var call = $"{http.Request.Method} {(http.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText?.TrimEnd('/')}";
        var permissions = KeyRights.FindPermissions(key, call, http.GetEndpoint()?.Metadata.GetMetadata<AccessRule>()?.Permission);
        // A key gets the read-only role: seals restrict it as they restrict officials, and no workflow step waits for it.
        context.Current = new(
            key.Id,
            key.Name,
            "",
            "接口密钥",
            Role.SuperiorReader,
            OrganisationId: null,
            DivisionScope.Prefix(key.Division),
            EnterpriseId: null,
            context.Current.Address
        )
        {
            Granted = permissions ?? [],
        };

        if (key.State != ApiKeyState.InUse || key.LastDay < BeijingTime.DayOf(now) || (key.Hash != hash && key.FormerUntil <= now))
            return await RecordRefusal(key, call, "密钥已失效", keyEnded);
        if (key.Networks.Length > 0 && !NetworkList.ContainsAddress(key.Networks, context.Current.Address))
        {
            var wrongNetwork = Refusal.Of("key-network", $"该接口密钥不能从地址 {context.Current.Address} 使用。请安全管理员核对允许的来源地址。");
            return await RecordRefusal(key, call, "来源地址不在允许范围内", wrongNetwork.WithStatus(StatusCodes.Status403Forbidden));
        }
        if (await quotas.ConsumeCall(key, tallies, now) is { } spentQuota)
        {
            var answer = RetryLater.Refuse(
                http,
                spentQuota.Until - now,
                Refusal.Of("key-quota-spent", $"该接口密钥{spentQuota.Words}的限额已经用完，请按 Retry-After 等待，或请安全管理员调整限额。")
            );
            if (spentQuota.First)
                return await RecordRefusal(key, call, $"{spentQuota.Words}的限额用完", answer);
            keyUse.Count(key, now, served: false);
            return answer;
        }
        if (permissions is null)
        {
            var outOfScope = Refusal.Of("key-scope", "该接口密钥没有该项权限。检查、审核、审批和决定须由工作人员登录办理；其他权限请安全管理员另行签发。");
            return await RecordRefusal(key, call, "不在密钥的权限之内", outOfScope.WithStatus(StatusCodes.Status403Forbidden));
        }
        keyUse.Count(key, now, served: true);
        return null;
    }

    // Counts every refusal for the key's usage chart, but writes only the first few to the audit log.
    private async Task<Refusal> RecordRefusal(ApiKey key, string call, string why, Refusal answer)
    {
        keyUse.Count(key, db.Now, served: false);
        if (await tallies.Add(new(TallyKind.Told, key.Id), db.Now + FailedSignIns.Window) <= MaxAuditedRefusals)
            await audit.RecordRefusal(
                new AuditRecord("access.denied", "api-key", key.Id, $"拒绝调用 {call[..Math.Min(call.Length, 200)]}"),
                why,
                CancellationToken.None
            );
        return answer;
    }
}
