namespace Qingjian.Registry.People.SignIn;

/// <summary>Who is signed in, in which post, with which duties.</summary>
/// <param name="PasswordDue">Until the password is changed nothing else is answered.</param>
[StableSchema("Session")]
internal sealed record SessionView(
    string Name,
    IReadOnlyList<SessionView.PostView> Posts,
    SessionView.PostView Post,
    [property: PagesOnly] IReadOnlyList<Permission> Duties,
    [property: PagesOnly] bool Demo,
    bool PasswordDue
)
{
    /// <summary>All enterprises for which the person holds a post are looked at together.</summary>
    [PagesOnly]
    public bool Together { get; init; }

    /// <summary>Ids of his other posts whose work he sees and does without switching. Their duties are among <see cref="Duties"/>.</summary>
    [PagesOnly]
    public IReadOnlyList<string> Joined { get; init; } = [];

    /// <summary>Until a second factor is set up nothing else is answered.</summary>
    public bool FactorDue { get; init; }

    /// <summary>He has just signed in with a first password, and changes it without giving it again.</summary>
    [PagesOnly]
    public bool CameWithSlip { get; init; }

    /// <summary>What the policy asks of his next password, as a sentence.</summary>
    [PagesOnly]
    public string PasswordRule { get; init; } = "";

    [StableSchema("Post")]
    internal sealed record PostView(string Id, string Title, string Organisation, string Division, string DivisionName, Role Role, string? EnterpriseId)
    {
        /// <summary>Name of the enterprise; null for other posts.</summary>
        public string? Enterprise { get; init; }
    }

    public static PostView Of(Post post) => new(post.Id, post.Title, post.OrganisationName, post.Division, post.DivisionName, post.Role, post.EnterpriseId);
}
