using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Registry.People.SignIn;

/// <summary>企业微信账号 of people: they enter it themselves, or the administrator of accounts does. People who hold a post for an enterprise get their messages
/// there.</summary>
internal sealed class WeComContacts(SignInDb db) : IEnterpriseContacts
{
    internal sealed record Request(
        [FormField(
            "企业微信账号",
            Optional = true,
            MaxLength = 64,
            Hint = "本局企业微信通讯录中的账号（userid），不是姓名和手机号；留空则不再发送",
            Example = "例如：zhangsan"
        )]
            string? Account
    );

    /// <param name="Account">Null while none was entered.</param>
    internal sealed record Own(string? Account);

    public static void Map(RouteGroupBuilder session, RouteGroupBuilder accounts)
    {
        session.MapGet("/wecom", Show).Requires(Permission.SignedIn).WithSummary("本人的企业微信");
        session.MapPost("/wecom", SetOwnAccount).Requires(Permission.SignedIn).WithSummary("登记本人的企业微信");
        accounts.MapPost("/{id}/wecom", SetOtherAccount).Requires(Permission.ManagePeople).WithSummary("登记账号的企业微信");
    }

    public async Task<IReadOnlyList<EnterpriseContact>> ListContacts(string enterpriseId, CancellationToken ct)
    {
        var holders = await db.PostsHeldOn(db.Today)
            .Where(post => post.EnterpriseId == enterpriseId)
            .Join(
                db.Accounts.Where(account => !account.Disabled && account.WeCom != null),
                post => post.PersonId,
                account => account.PersonId,
                (post, account) =>
                    new
                    {
                        account.DisplayName,
                        post.Title,
                        account.WeCom,
                    }
            )
            .ToListAsync(ct);
        return [.. holders.Select(each => new EnterpriseContact($"{each.DisplayName}（{each.Title}）", each.WeCom!))];
    }

    private static async Task<Ok<Own>> Show(SignInDb db, CancellationToken ct) =>
        TypedResults.Ok(new Own(await db.Accounts.Where(account => account.PersonId == db.Caller.PersonId).Select(account => account.WeCom).FirstAsync(ct)));

    private static async Task<Refusal?> SetOwnAccount(Request request, SignInDb db, CancellationToken ct) =>
        await SaveWeComAccount(await db.Accounts.FirstAsync(account => account.PersonId == db.Caller.PersonId, ct), request, db, ct);

    private static async Task<Refusal?> SetOtherAccount(string id, Request request, SignInDb db, CancellationToken ct) =>
        await AccountEndpoints.QueryManageable(db).FirstOrDefaultAsync(account => account.Id == id, ct) is { } account
            ? await SaveWeComAccount(account, request, db, ct)
            : Refusal.NotFound;

    private static async Task<Refusal?> SaveWeComAccount(Account account, Request request, SignInDb db, CancellationToken ct)
    {
        var isEmpty = string.IsNullOrWhiteSpace(request.Account);
        if (!isEmpty && WeComAccount.Parse(request.Account) is null)
            return Refusal.OfField("wecom-account", "account", WeComAccount.InvalidMessage);
        account.WeCom = isEmpty ? null : WeComAccount.Parse(request.Account);
        await db.Commit(new AuditRecord("account.wecom", "account", account.Id, isEmpty ? "清空企业微信账号" : "更改企业微信账号"), ct);
        return null;
    }
}
