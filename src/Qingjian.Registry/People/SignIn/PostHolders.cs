using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People.SignIn;

internal sealed class PostHolders(SignInDb db) : IPostHolders, IEndedPosts, IPostCallers
{
    private static readonly List<Role> StaffRoles =
    [
        .. Enum.GetValues<Role>().Where(role => role != Role.SuperiorReader && Permissions.Of(role).Contains(Permission.ReadCases)),
    ];

    public async Task<IReadOnlyDictionary<string, string>> ListHolders(Permission permission, CancellationToken ct) =>
        (await ListActivePosts(permission, ct)).DistinctBy(post => post.PersonId).ToDictionary(post => post.PersonId, post => post.Division);

    public async Task<IReadOnlyList<string>> ListHolderNames(Permission permission, CancellationToken ct)
    {
        var people = (await ListActivePosts(permission, ct))
            .OrderBy(post => DivisionScope.Prefix(post.Division).Length)
            .Select(post => post.PersonId)
            .Distinct()
            .ToList();
        var accounts = await db.Accounts.Where(each => people.Contains(each.PersonId)).Select(each => new { each.PersonId, each.DisplayName }).ToListAsync(ct);
        return [.. accounts.DistinctBy(each => each.PersonId).OrderBy(each => people.IndexOf(each.PersonId)).Select(each => each.DisplayName)];
    }

    public async Task<IReadOnlySet<string>> ListStaffedUnits(Permission permission, CancellationToken ct) =>
        (await ListActivePosts(permission, ct)).Select(post => post.OrganisationId).OfType<string>().ToHashSet();

    public async Task<IReadOnlyDictionary<string, (string PersonId, string Name)>> ListJoinedAccounts(CancellationToken ct) =>
        await db
            .Accounts.Where(each => each.FormerPersonId != null)
            .Select(each => new
            {
                each.FormerPersonId,
                each.PersonId,
                each.DisplayName,
            })
            .ToDictionaryAsync(each => each.FormerPersonId!, each => (each.PersonId, each.DisplayName), ct);

    public async Task<IReadOnlyList<PostHolder>> ListRoleHolders(Role role, CancellationToken ct)
    {
        var today = db.Today;
        var holders =
            from post in db.Posts
            join account in db.Accounts on post.PersonId equals account.PersonId
            where post.Role == role && post.AskedFrom == null && (post.Until == null || post.Until >= today) && !account.Disabled
            orderby account.DisplayName, post.Id
            select new PostHolder(post.PersonId, account.DisplayName, post.OrganisationName, post.Division);
        return await holders.ToListAsync(ct);
    }

    public async Task<Caller?> FindCaller(string postId, CancellationToken ct) =>
        await db.PostsHeldOn(db.Today).FirstOrDefaultAsync(each => each.Id == postId, ct) is { } post
        && await db.Accounts.AsNoTracking().FirstOrDefaultAsync(each => each.PersonId == post.PersonId && !each.Disabled, ct) is { } account
            ? Sessions.CallerOf(account, post, address: null)
            : null;

    public async Task<Caller?> FindReader(string postId, CancellationToken ct)
    {
        var holder = await FindCaller(postId, ct);
        if (holder is null || !JoinedPost.CanJoin(holder.Role!.Value))
            return holder;
        List<JoinedPost> posts =
        [
            .. from post in await db.PostsHeldOn(db.Today).Where(post => post.PersonId == holder.PersonId).ToListAsync(ct)
            where Sessions.IsJoinedIn(post, holder.Division)
            select new JoinedPost(post.Id, post.Title, post.Role, post.OrganisationId),
        ];
        return posts.Count > 1 ? (holder with { Posts = posts }).InAllPosts() : holder;
    }

    public async Task<IReadOnlyList<Caller>> ListInCharge(
        IReadOnlyList<string> divisions,
        string? enterpriseId,
        IReadOnlyList<string> people,
        CancellationToken ct
    )
    {
        int[] levels = [0, 2, 4, 6, 9, 12];
        var areas = divisions.SelectMany(code => levels.Where(end => end <= code.Length).Select(end => code[..end].PadRight(6, '0'))).Distinct().ToList();
        var (isEverywhere, firm) = (divisions.Contains(""), enterpriseId ?? "-");
        var held =
            from post in db.PostsHeldOn(db.Today)
            join account in db.Accounts on post.PersonId equals account.PersonId
            where
                !account.Disabled
                && (
                    (post.EnterpriseId == null && (isEverywhere || areas.Contains(post.Division)))
                    || post.EnterpriseId == firm
                    || people.Contains(post.PersonId)
                )
            orderby post.Since, post.Id, account.Id
            select new { account, post };
        return (await held.AsNoTracking().ToListAsync(ct)).ConvertAll(each => Sessions.CallerOf(each.account, each.post, address: null));
    }

    public Task<IReadOnlyList<Caller>> ListStaff(IReadOnlyList<string> divisions, IReadOnlyList<string> personIds, CancellationToken ct) =>
        LoadCallers(
            db.PostsHeldOn(db.Today)
                .Where(post =>
                    post.EnterpriseId == null && (personIds.Contains(post.PersonId) || (divisions.Contains(post.Division) && StaffRoles.Contains(post.Role)))
                ),
            ct
        );

    public Task<IReadOnlyList<Caller>> ListAllStaff(CancellationToken ct) =>
        LoadCallers(db.PostsHeldOn(db.Today).Where(post => StaffRoles.Contains(post.Role)), ct);

    public async Task<IReadOnlySet<string>> ListHoldersIn(Permission permission, string division, CancellationToken ct) =>
        (await ListActivePosts(permission, ct))
            .Where(post => division.StartsWith(DivisionScope.Prefix(post.Division), StringComparison.Ordinal))
            .Select(post => post.PersonId)
            .ToHashSet();

    public async Task<IReadOnlySet<string>> FindEnded(IReadOnlyList<string> postIds, CancellationToken ct)
    {
        var serving = db.QueryActivePosts();
        return await db.Posts.Where(post => postIds.Contains(post.Id) && !serving.Any(held => held.Id == post.Id)).Select(post => post.Id).ToHashSetAsync(ct);
    }

    private async Task<IReadOnlyList<Caller>> LoadCallers(IQueryable<Post> posts, CancellationToken ct)
    {
        var heldPosts =
            from post in posts
            join account in db.Accounts on post.PersonId equals account.PersonId
            where !account.Disabled
            orderby post.PersonId, post.Id, account.Id
            select new { account, post };
        return (await heldPosts.AsNoTracking().ToListAsync(ct)).ConvertAll(each => Sessions.CallerOf(each.account, each.post, address: null));
    }

    private Task<List<Post>> ListActivePosts(Permission permission, CancellationToken ct)
    {
        var roles = Enum.GetValues<Role>().Where(role => Permissions.Of(role).Contains(permission)).ToList();
        return db.QueryActivePosts().Where(post => roles.Contains(post.Role)).OrderBy(post => post.Since).ToListAsync(ct);
    }
}
