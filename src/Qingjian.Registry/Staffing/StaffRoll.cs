using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.Search;

namespace Qingjian.Registry.Staffing;

/// <summary>An account without its secrets.</summary>
internal sealed record KnownAccount(string Id, string UserName, string PersonId, string Name, bool Disabled);

/// <summary>Units, people, certificates, accounts and posts as they are stored. The roll reaches beyond the caller's area, because numbers and user names are
/// unique in the whole installation and people of the city act in its counties. Code that uses it must reveal no more than the caller may know.</summary>
internal sealed record StaffRoll(
    IReadOnlyDictionary<string, Organisation> Units,
    IReadOnlyDictionary<string, Person> People,
    IReadOnlyList<Certificate> Certificates,
    IReadOnlyList<KnownAccount> Accounts,
    ILookup<string, Post> Posts,
    IReadOnlyDictionary<string, string> Barred,
    string Scope,
    DateOnly Today
)
{
    /// <summary>See <see cref="LastAdministrator.ListPermanentPosts"/>.</summary>
    public IReadOnlyList<Post> Administrators { get; init; } = [];

    /// <summary>Administrators may hold further posts.</summary>
    public bool SmallOffice { get; init; }

    /// <summary>The caller for whom the roll was loaded.</summary>
    public Caller Reader { get; init; } = Caller.Nobody;

    /// <summary>The units of the caller's area that have not closed, the higher first.</summary>
    public IReadOnlyList<Organisation> OwnUnits { get; } =
    [
        .. Units
            .Values.Where(unit => !unit.Closed && unit.Division.StartsWith(Scope, StringComparison.Ordinal))
            .OrderBy(unit => unit.Division, StringComparer.Ordinal)
            .ThenBy(unit => unit.Kind)
            .ThenBy(unit => unit.Name, StringComparer.Ordinal),
    ];

    public static async Task<StaffRoll> Read(RegistryDb db, SignInDb signIn, IAssignmentBars bars, CancellationToken ct)
    {
        var certificates = await db.Certificates.IgnoreQueryFilters().AsNoTracking().ToListAsync(ct);
        return new(
            await db.Organisations.IgnoreQueryFilters().AsNoTracking().ToDictionaryAsync(unit => unit.Id, ct),
            await db.People.IgnoreQueryFilters().AsNoTracking().ToDictionaryAsync(person => person.Id, ct),
            certificates,
            await signIn.Accounts.Select(a => new KnownAccount(a.Id, a.UserName!, a.PersonId, a.DisplayName, a.Disabled)).ToListAsync(ct),
            (await signIn.Posts.AsNoTracking().ToListAsync(ct)).ToLookup(post => post.PersonId),
            await bars.FindBars(db.Today, [.. certificates.Select(certificate => certificate.PersonId).Distinct()], ct),
            db.Caller.Division,
            db.Today
        )
        {
            Administrators = await LastAdministrator.ListPermanentPosts(signIn, ct),
            SmallOffice = await signIn.IsSmallOffice(ct),
            Reader = db.Caller,
        };
    }

    /// <summary>Whether all units of the caller's area lie in a division.</summary>
    public bool AllUnitsLieIn(string division) => OwnUnits.All(unit => unit.Division.StartsWith(DivisionScope.Prefix(division), StringComparison.Ordinal));

    public bool IsOwn(Person person) => person.Division.StartsWith(Scope, StringComparison.Ordinal);

    /// <summary>As <see cref="AccountEndpoints.QueryManageable"/>.</summary>
    public bool IsOwn(KnownAccount account) => Posts[account.PersonId].All(post => post.Division.StartsWith(Scope, StringComparison.Ordinal));

    /// <summary>Whether an account of the bureau's own people has no person.</summary>
    public bool IsUnlinked(KnownAccount account) =>
        !People.ContainsKey(account.PersonId) && Posts[account.PersonId].All(post => PostWords.IsStaffRole(post.Role));

    /// <summary>The posts of somebody that have not ended.</summary>
    public IEnumerable<Post> ListCurrentPosts(string? personId) => Posts[personId ?? ""].Where(post => post.Until is null || post.Until >= Today);
}

/// <summary>Makes user names that nobody has.</summary>
internal sealed class UserNames(IEnumerable<string> taken)
{
    private readonly HashSet<string> taken = new(taken, StringComparer.OrdinalIgnoreCase);

    public static async Task<UserNames> Read(SignInDb db, CancellationToken ct) => new(await db.Accounts.Select(a => a.UserName!).ToListAsync(ct));

    /// <summary>Why a typed user name is invalid; null when it is valid.</summary>
    public static string? CheckUserName(string name) =>
        name.Length is < 2 or > 50 || name.Any(symbol => char.IsWhiteSpace(symbol) || char.IsControl(symbol))
            ? "登录名应为2至50个字符，中间不能有空格。"
            : null;

    /// <summary>王建国 is wjg, the next one wjg2.</summary>
    public string ForPerson(string name) => ReserveFreeName(Pinyin.ToInitials(name) is { Length: > 1 } initials ? initials : "yh", "");

    /// <summary>An enterprise's user name is its credit code, which it knows; a second plant gets -2 added.</summary>
    public string ForEnterprise(string name, string? creditCode) => ReserveFreeName(creditCode ?? $"qy{string.Concat(Pinyin.ToInitials(name).Take(12))}", "-");

    private string ReserveFreeName(string stem, string separator)
    {
        var name = stem;
        for (var number = 2; !taken.Add(name); number++)
            name = $"{stem}{separator}{number}";
        return name;
    }
}
