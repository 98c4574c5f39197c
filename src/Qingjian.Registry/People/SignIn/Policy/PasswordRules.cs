using Microsoft.AspNetCore.Identity;

namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>Validates a password against the policy. Under every policy it has at most 128 characters and does not contain the user name; a password that a
/// person chooses must not contain the person's name, unit or the product name either.</summary>
internal sealed class PasswordRules(Policies policies) : IPasswordValidator<Account>
{
    private const int MaxLength = 128,
        PassphraseLength = 16;

    private static readonly string[] ProductNames = ["qingjian", "清鉴"];

    public async Task<IdentityResult> ValidateAsync(UserManager<Account> manager, Account user, string? password) =>
        CheckBasicRules(await policies.GetCurrent(CancellationToken.None), user.UserName, ToHalfWidth(password), administrator: false) is { } why
            ? IdentityResult.Failed(new IdentityError { Code = "weak-password", Description = why })
            : IdentityResult.Success;

    /// <summary>Why a person may not take this password; null when he may.</summary>
    internal static string? CheckPassword(SignInPolicy policy, Account account, IReadOnlyList<Post> posts, string? password)
    {
        var text = ToHalfWidth(password);
        if (CheckBasicRules(policy, account.UserName, text, IsAdministrator(posts)) is { } why)
            return why;
        string[] words = [account.DisplayName, .. posts.Select(p => p.OrganisationName), .. ProductNames];
        if (words.Any(word => word.Length > 1 && text.Contains(word, StringComparison.OrdinalIgnoreCase)))
            return "密码不能包含姓名、单位名称或产品名称。";
        return CheckWeakness(policy, text);
    }

    /// <summary>Why the policy refuses this password as easy to guess; null when it does not.</summary>
    internal static string? CheckWeakness(SignInPolicy policy, string password) =>
        (policy.RefusesWeak || policy.Profile == PasswordProfile.Asvs) && WeakPasswords.DescribeWeakParts(ToHalfWidth(password)) is { } parts
            ? $"该密码容易被猜中：主要由{parts}组成。请改用几个互不相关的词，或增加长度。"
            : null;

    /// <summary>The password requirements for somebody with these posts, as a sentence.</summary>
    internal static string DescribeRules(SignInPolicy policy, IReadOnlyList<Post> posts) => DescribeRules(policy, IsAdministrator(posts));

    private static string DescribeRules(SignInPolicy policy, bool administrator) =>
        GetMinLength(policy, administrator) is var min && (policy.Profile == PasswordProfile.Asvs || min >= PassphraseLength)
            ? $"密码至少 {min} 个字符。"
            : $"密码至少 {min} 个字符，并含大写、小写、数字、符号中的三种；或至少 {PassphraseLength} 个字符。";

    private static string? CheckBasicRules(SignInPolicy policy, string? name, string text, bool administrator)
    {
        var kinds =
            (text.Any(char.IsUpper) ? 1 : 0)
            + (text.Any(char.IsLower) ? 1 : 0)
            + (text.Any(char.IsDigit) ? 1 : 0)
            + (text.Any(c => !char.IsLetterOrDigit(c)) ? 1 : 0);
        if (text.Length > MaxLength)
            return $"密码最长 {MaxLength} 个字符。";
        if (text.Length < GetMinLength(policy, administrator) || (policy.Profile == PasswordProfile.Djcp3 && kinds < 3 && text.Length < PassphraseLength))
            return DescribeRules(policy, administrator);
        return name is { Length: > 2 } && text.Contains(name, StringComparison.OrdinalIgnoreCase) ? "密码不能包含登录名。" : null;
    }

    private static int GetMinLength(SignInPolicy policy, bool administrator) =>
        Math.Max(policy.LeastLength, administrator ? policy.LeastLengthOfAdministrators : 0);

    private static bool IsAdministrator(IReadOnlyList<Post> posts) => posts.Any(p => Accounts.Administrators.Contains(p.Role));

    private static string ToHalfWidth(string? password) => string.Concat((password ?? "").Select(CodeText.ToHalfWidth));
}
