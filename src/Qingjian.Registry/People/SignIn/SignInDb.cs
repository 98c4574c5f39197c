using Microsoft.AspNetCore.Identity;
using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Registry.People.SignIn.Keys;
using Qingjian.Registry.People.SignIn.Office;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>Accounts, posts and sessions.</summary>
internal sealed class SignInDb(DbContextOptions<SignInDb> options, CallerContext caller, TimeProvider clock) : ModuleDb(options, caller, clock)
{
    protected override string Prefix => "registry";

    /// <summary>Division prefix of the caller, for queries over posts.</summary>
    public string ScopeOfCaller => Caller.Division;

    public DbSet<Account> Accounts => Set<Account>();
    public DbSet<Post> Posts => Set<Post>();
    public DbSet<OldPassword> OldPasswords => Set<OldPassword>();
    public DbSet<Session> Sessions => Set<Session>();
    public DbSet<KeptPolicy> Policies => Set<KeptPolicy>();
    public DbSet<PolicyGrace> Grace => Set<PolicyGrace>();
    public DbSet<SecondFactor> Factors => Set<SecondFactor>();
    public DbSet<RecoveryCode> RecoveryCodes => Set<RecoveryCode>();
    public DbSet<SignInTally> Tallies => Set<SignInTally>();
    public DbSet<ApiKeyDay> KeyDays => Set<ApiKeyDay>();

    /// <summary>Subjects of the identity service with their accounts.</summary>
    public DbSet<IdentityUserLogin<string>> Bindings => Set<IdentityUserLogin<string>>();

    public DbSet<Tenure> Tenures => Set<Tenure>();
    public DbSet<OfficeChoice> Office => Set<OfficeChoice>();

    public Task<bool> IsSmallOffice(CancellationToken ct) => Office.AnyAsync(office => office.Small, ct);

    public async Task<OfficeChoice> LoadOrAddOffice(CancellationToken ct) => await Office.SingleOrDefaultAsync(ct) ?? Office.Add(new()).Entity;

    /// <summary>The one rule of who holds a post on a day: the day lies within its term, and not after the last day of its holder. A security
    /// administrator keeps his post after that day while no other covers his area, because nobody else could correct the day.</summary>
    public IQueryable<Post> PostsHeldOn(DateOnly day)
    {
        var postsInTerm = PostsInTermOn(day);
        var leavers = Tenures.Where(person => person.LeftOn < day);
        var successors = postsInTerm.Where(other =>
            other.Role == Role.SecurityAdministrator
            && !leavers.Any(person => person.Id == other.PersonId)
            && Accounts.Any(account => account.PersonId == other.PersonId && !account.Disabled)
        );
        // Trimming the trailing zeros replaces DivisionScope.Prefix, which a query cannot call.
        return postsInTerm.Where(post =>
            !leavers.Any(person => person.Id == post.PersonId)
            || (post.Role == Role.SecurityAdministrator && !successors.Any(other => post.Division.StartsWith(other.Division.TrimEnd('0'))))
        );
    }

    /// <summary>The posts whose term includes a day, whether or not their holder has left.</summary>
    public IQueryable<Post> PostsInTermOn(DateOnly day) => Posts.AsNoTracking().Where(post => post.Since <= day && (post.Until == null || post.Until >= day));

    /// <summary>The posts that are held today by somebody who can sign in.</summary>
    public IQueryable<Post> QueryActivePosts() =>
        PostsHeldOn(Today).Where(post => Accounts.Any(account => account.PersonId == post.PersonId && !account.Disabled));

    /// <summary>The posts that an account holds today, the oldest first. Those of an administrator come last, so that he signs in for his daily work.</summary>
    public async Task<List<Post>> ListHeldPosts(Account account, CancellationToken ct)
    {
        var ownPosts = PostsHeldOn(Today).Where(post => post.PersonId == account.PersonId).OrderBy(post => post.Since).ThenBy(post => post.Title);
        return
        [
            .. (await ownPosts.ToListAsync(ct)).OrderBy(post =>
                post.Role switch
                {
                    Role.SecurityAdministrator => 1,
                    Role.SystemAdministrator or Role.AuditAdministrator => 2,
                    _ => 0,
                }
            ),
        ];
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<Session>().HasKey(s => s.Hash);
        modelBuilder.Entity<KeptPolicy>().Property(policy => policy.Rules).AsJson();
        modelBuilder.Entity<SecondFactor>().HasKey(factor => factor.AccountId);
        modelBuilder.Entity<RecoveryCode>().HasKey(nameof(RecoveryCode.AccountId), nameof(RecoveryCode.Hash));
        modelBuilder.Entity<SignInTally>().HasKey(nameof(SignInTally.Kind), nameof(SignInTally.Subject), nameof(SignInTally.Source));
        modelBuilder.Entity<ApiKeyDay>().HasKey(nameof(ApiKeyDay.KeyId), nameof(ApiKeyDay.Day));
        modelBuilder.Entity<IdentityUserClaim<string>>();
        modelBuilder.Entity<IdentityUserLogin<string>>().HasKey(l => new { l.LoginProvider, l.ProviderKey });
        modelBuilder
            .Entity<IdentityUserToken<string>>()
            .HasKey(t => new
            {
                t.UserId,
                t.LoginProvider,
                t.Name,
            });
        base.OnModelCreating(modelBuilder);
        modelBuilder.Entity<Tenure>().ToTable("registry_person");
        modelBuilder.Entity<IdentityUserClaim<string>>().ToTable("registry_account_claim");
        modelBuilder.Entity<IdentityUserLogin<string>>().ToTable("registry_account_login");
        modelBuilder.Entity<IdentityUserToken<string>>().ToTable("registry_account_secret");
    }
}
