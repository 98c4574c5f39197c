using Microsoft.AspNetCore.Identity;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>A sign-in account of one person. Password and stamps are ASP.NET Core Identity's.</summary>
internal sealed class Account : IdentityUser<string>
{
    public required string PersonId { get; set; }

    /// <summary>The id under which it acted before it was joined to its person; null for one that always had him, or has nobody.</summary>
    public string? FormerPersonId { get; set; }

    /// <summary>The name that it bore then, where that was kept.</summary>
    public string? FormerName { get; set; }
    public required string DisplayName { get; set; }
    public bool Disabled { get; set; }

    /// <summary>Account in the bureau's WeCom, where the person is told of what concerns his enterprises; null for none.</summary>
    public string? WeCom { get; set; }

    /// <summary>Somebody else knows the password (a new account, a reset): the first sign-in changes it.</summary>
    public bool MustChange { get; set; }

    /// <summary>When the password in force was set; null for accounts seeded with the demo city, whose password does not age.</summary>
    public DateTimeOffset? PasswordSince { get; set; }
}

/// <summary>A password that was in force once, as its hash.</summary>
internal sealed class OldPassword
{
    public required string Id { get; init; }
    public required string AccountId { get; init; }
    public required string Hash { get; init; }
    public required DateTimeOffset Until { get; init; }
}

/// <summary>A post somebody holds: a role, an organisation and how far it reaches. One person may hold several.</summary>
internal sealed class Post
{
    public required string Id { get; init; }
    public required string PersonId { get; set; }
    public required string Title { get; init; }
    public required Role Role { get; init; }
    public string? OrganisationId { get; init; }
    public required string OrganisationName { get; init; }

    /// <summary>Full division code; its subtree is the post's area.</summary>
    public required string Division { get; init; }
    public required string DivisionName { get; init; }
    public string? EnterpriseId { get; init; }
    public required DateOnly Since { get; set; }
    public DateOnly? Until { get; set; }

    /// <summary>The first day that was asked for, until the head approves the post; null for a post that needs no approval or has it.</summary>
    public DateOnly? AskedFrom { get; set; }

    /// <summary>Puts off its first day for good, so that no question about who holds a post finds it before the approval.</summary>
    public void AwaitApproval() => (AskedFrom, Since) = (Since, DateOnly.MaxValue);

    /// <summary>Its title for the audit trail.</summary>
    public string Said() => AskedFrom is null ? Title : $"{Title}（待局领导批准）";
}

/// <summary>What sign-in reads of a registered person: his name and his last day. It is never written from here.</summary>
internal sealed class Tenure
{
    public required string Id { get; init; }
    public required string Name { get; init; }
    public DateOnly? LeftOn { get; init; }
}

/// <summary>A signed-in browser or a script's personal token; only the SHA-256 of the secret is kept.</summary>
internal sealed class Session
{
    public required string Hash { get; init; }
    public required string AccountId { get; init; }
    public required string PostId { get; set; }

    /// <summary>All enterprises for which the person holds a post are looked at together.</summary>
    public bool Together { get; set; }

    /// <summary><c>browser</c>, <c>token</c> or <c>screen</c>.</summary>
    public required string Kind { get; init; }
    public required string Name { get; init; }
    public required DateTimeOffset CreatedAt { get; init; }
    public required DateTimeOffset SeenAt { get; set; }
    public required DateTimeOffset EndsAt { get; init; }
    public string? Address { get; init; }

    /// <summary>When a password or code was last given in it.</summary>
    public DateTimeOffset? ProvenAt { get; set; }

    /// <summary>Opened by the identity service, without the password.</summary>
    public bool Outside { get; init; }

    public bool PasswordDue(Account account, SignInPolicy policy, DateTimeOffset now) =>
        Kind == Sessions.Browser && !Outside && policy.PasswordDue(account, now);

    /// <summary>It was opened a moment ago with the password of a slip, which is therefore not asked again for the first change.</summary>
    public bool CameWithSlip(Account account, DateTimeOffset now) =>
        account.MustChange && Kind == Sessions.Browser && !Outside && now < CreatedAt.AddMinutes(5);

    /// <summary>An account that has a second factor opens no session without it; so it is only ever owed by one that has none.</summary>
    public bool FactorDue(Account account, SignInPolicy policy, Caller caller) =>
        Kind == Sessions.Browser && !account.TwoFactorEnabled && caller.Together.Append(caller).Any(post => policy.WantsFactor(post.Role!.Value, post.Address));
}
