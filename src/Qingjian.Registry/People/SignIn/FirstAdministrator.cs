using Qingjian.Platform.Guide;

namespace Qingjian.Registry.People.SignIn;

/// <summary>An empty house prints a one-time link at start; whoever opens it creates the first security administrator, who creates all others.</summary>
internal static class FirstAdministrator
{
    /// <param name="Strict">The house begins with the sign-in policy of level 3.</param>
    internal sealed record Request(string Code, string Name, string UserName, string Password, bool Strict = false);

    /// <summary>The code of the link when the house has no account yet; null otherwise.</summary>
    public static async Task<string?> Code(SignInDb db, SetupCode code, CancellationToken stop) => await db.Accounts.AnyAsync(stop) ? null : code.Value;

    public static void Map(IEndpointRouteBuilder app) => app.MapPost("/api/setup", Handle).Open().WithTags("session");

    private static async Task<Results<NoContent, ProblemHttpResult>> Handle(
        Request request,
        SetupCode code,
        SignInDb db,
        Accounts accounts,
        Policies policies,
        CallerContext caller,
        TimeProvider clock,
        CancellationToken stop
    )
    {
        var right = CryptographicOperations.FixedTimeEquals(System.Text.Encoding.UTF8.GetBytes(request.Code), System.Text.Encoding.UTF8.GetBytes(code.Value));
        if (!right || await db.Accounts.AnyAsync(stop))
            return Refusal
                .Of("setup-code", "链接无效或已经用过。清鉴每次启动都会换一个链接，请在服务器上执行 sudo qingjian address 查看；已有管理员时请直接登录。")
                .ToProblem();
        caller.Current = Caller.System;
        var person = NewId.Make();
        if (!(await accounts.Create(request.UserName, request.Password, person, request.Name)).Try(out var account, out var why))
            return why.ToProblem();
        if (
            !(
                await accounts.Give(
                    new Post
                    {
                        Id = NewId.Make(),
                        PersonId = person,
                        Title = "安全管理员",
                        Role = Role.SecurityAdministrator,
                        OrganisationName = "本单位",
                        Division = "000000",
                        DivisionName = "全部",
                        Since = BeijingTime.DayOf(clock.GetUtcNow()),
                    },
                    stop
                )
            ).Try(out var post, out why)
        )
            return why.ToProblem();
        var policy = request.Strict ? db.Policies.Add(new() { Rules = PolicyLines.AtLevelThree(SignInPolicy.Initial) }).Entity.Rules : SignInPolicy.Initial;
        if (PasswordRules.Faults(policy, account, [post], request.Password) is { } weak)
            return Refusal.OfField("weak-password", "password", weak).ToProblem();
        account.PasswordSince = clock.GetUtcNow();
        db.Add(new OpeningMark { BegunAt = clock.GetUtcNow() });
        await db.Commit(new Act("account.first", "account", account.Id, "创建首个安全管理员"), stop);
        await policies.Read(stop);
        return TypedResults.NoContent();
    }
}
