using Qingjian.Insight.Sources;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Insight.Follows;

/// <summary>关注: request mails, confirm with the link in the first mail, and end with the link in any mail. The response never reveals whether an address is
/// known.</summary>
internal static class FollowActions
{
    /// <summary>Maximum number of unconfirmed follows for one address; more would flood the mailbox of somebody who never asked.</summary>
    private const int MaxPerAddress = 3;

    /// <summary>Maximum number of unconfirmed follows in the whole installation.</summary>
    private const int MaxUnconfirmed = 500;

    /// <param name="ByMail">The installation can send mails to the public.</param>
    internal sealed record Ways(bool ByMail);

    /// <param name="EnterpriseId">One source.</param>
    /// <param name="Division">Or all of a county, six digits.</param>
    internal sealed record Request([FormField("邮箱", MaxLength = 200)] string Address, string? EnterpriseId = null, string? Division = null);

    internal sealed record Seen(string Name, bool Confirmed);

    public static void Map(RouteGroupBuilder follows)
    {
        follows
            .MapGet("/", async (IOptions<PublicOptions> installation, PublicMail mail, CancellationToken ct) =>
                TypedResults.Ok(new Ways(installation.Value.Address.Length > 0 && await mail.IsAvailable(ct)))
            )
            .Open()
            .WithSummary("关注企业的可用方式");
        follows.MapPost("/", RequestFollow).Open().WithSummary("申请以邮件关注企业");
        follows.MapGet("/{code}", GetFollow).Open().WithSummary("查看一项关注");
        follows.MapPost("/{code}/confirm", Confirm).Open().WithSummary("确认关注");
        follows.MapPost("/{code}/end", End).Open().WithSummary("取消关注");
    }

    private static async Task<Refusal?> RequestFollow(
        [Validated] Request request,
        PublicSources sources,
        IOptions<PublicOptions> installation,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        if (PublicMail.ParseAddress(request.Address) is not { } address)
            return Refusal.OfField("follow-address", "address", "请填写完整的邮箱地址，如name@example.com。");
        await using var scope = scopes.AsSystem();
        var services = scope.ServiceProvider;
        if (installation.Value.Address.Length == 0 || !await services.GetRequiredService<PublicMail>().IsAvailable(ct))
            return Refusal.Of("follow-no-mail", "暂不支持邮件关注，请改用订阅地址。");
        if (await sources.ListInScope(request.EnterpriseId, request.Division, ct) is not [var firstSource, ..])
            return Refusal.NotFound;
        var (db, box) = (services.GetRequiredService<InsightDb>(), services.GetRequiredService<SecretBox>());
        var unconfirmed = await db.Follows.AsNoTracking().Where(f => f.ConfirmedAt == null).Select(f => f.SealedAddress).ToListAsync(ct);
        if (unconfirmed.Count >= MaxUnconfirmed)
            return Refusal.Of("follow-many", "当前申请人数过多，请一天后再试，或改用订阅地址。");
        // Excess requests get the normal response, because a refusal would reveal that the address is known.
        if (unconfirmed.Count(each => box.Open(each) == address) >= MaxPerAddress)
            return null;
        var made = new Follow
        {
            Id = NewId.Make(),
            Code = NewId.Make(),
            SealedAddress = box.Seal(address),
            EnterpriseId = request.EnterpriseId,
            Division = request.EnterpriseId is null ? request.Division : null,
            Name = request.EnterpriseId is null ? services.GetRequiredService<Registry.Contract.IDivisions>().NameOf(request.Division!) : firstSource.Name,
            MadeAt = db.Now,
            ToldAt = db.Now,
        };
        db.Add(made);
        await db.Commit(new AuditRecord("follow.ask", "follow", made.Id, "有人申请用邮件关注"), ct);
        return null;
    }

    private static async Task<Outcome<Seen>> GetFollow(string code, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        return await Find(scope, code, ct) is { } follow ? new Seen(follow.Name, follow.ConfirmedAt is not null) : RefuseUnknownLink();
    }

    private static async Task<Outcome<Seen>> Confirm(string code, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        if (await Find(scope, code, ct) is not { } follow)
            return RefuseUnknownLink();
        var (db, box) = (scope.ServiceProvider.GetRequiredService<InsightDb>(), scope.ServiceProvider.GetRequiredService<SecretBox>());
        if (follow.ConfirmedAt is null)
        {
            follow.ConfirmedAt = follow.ToldAt = db.Now;
            // Remove duplicates, so that somebody who subscribed twice gets one mail.
            var address = box.Open(follow.SealedAddress);
            var sameTarget = await db
                .Follows.Where(f => f.Id != follow.Id && f.EnterpriseId == follow.EnterpriseId && f.Division == follow.Division)
                .ToListAsync(ct);
            db.RemoveRange(sameTarget.Where(each => box.Open(each.SealedAddress) == address));
            await db.Commit(new AuditRecord("follow.confirm", "follow", follow.Id, "确认用邮件关注"), ct);
        }
        return new Seen(follow.Name, Confirmed: true);
    }

    private static async Task<Refusal?> End(string code, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        // Ending a follow that has already ended also succeeds.
        if (await Find(scope, code, ct) is { } follow)
        {
            var db = scope.ServiceProvider.GetRequiredService<InsightDb>();
            db.Remove(follow);
            await db.Commit(new AuditRecord("follow.end", "follow", follow.Id, "取消用邮件关注"), ct);
        }
        return null;
    }

    private static Task<Follow?> Find(AsyncServiceScope scope, string code, CancellationToken ct) =>
        scope.ServiceProvider.GetRequiredService<InsightDb>().Follows.SingleOrDefaultAsync(f => f.Code == code, ct);

    private static Refusal RefuseUnknownLink() =>
        Refusal.Of("follow-unknown", "该链接已经失效：关注已经取消，或24小时内未确认。可以重新申请。").WithStatus(404);
}
