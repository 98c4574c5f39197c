using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>登录. One answer for wrong name, wrong password, locked and disabled.</summary>
internal static class OpenSession
{
    /// <param name="Code">A code of the authenticator or a recovery code. An account with a second factor is answered <c>code-wanted</c> without it.</param>
    [StableSchema("SignInRequest")]
    internal sealed record Request(string Name, string Password, string? Code = null);

    public static async Task<Outcome<SessionView>> Handle(
        Request request,
        CredentialChecker door,
        Sessions sessions,
        FailedSignIns failures,
        Policies policies,
        HttpContext http,
        CancellationToken ct
    )
    {
        // Before the line, in which those who guess would else take the places of the others.
        if (await door.TurnAway(request.Name, http) is { } away)
            return away;
        using var turn = await HashingLine.Enter(ct);
        if (turn is null)
        {
            await failures.Sum(null);
            return Refusal.TooMany;
        }
        if (
            !(await door.Admit(request.Name, request.Password, string.IsNullOrWhiteSpace(request.Code) ? null : request.Code)).Try(
                out var admitted,
                out var why
            )
        )
            return why.WithStatus(StatusCodes.Status401Unauthorized);
        // Only now can a password that was chosen under a laxer policy be judged. It still lets him in, to change it.
        if (PasswordRules.Weakness(await policies.InForce(ct), request.Password) is not null)
            admitted.Account.MustChange = true;
        return await sessions.Open(admitted, outside: false, http, ct);
    }
}
