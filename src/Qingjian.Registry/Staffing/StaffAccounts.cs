using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Staffing;

/// <summary>Opens the accounts of registered people and gives them posts in their units. The caller commits.</summary>
internal sealed class StaffAccounts(RegistryDb db, Accounts accounts, FirstPasswords passwords, IDivisions divisions)
{
    internal sealed record Opened(PasswordSlip Slip, AuditRecord Act);

    public async Task<Outcome<Opened>> OpenWithPosts(Person person, Organisation unit, IReadOnlyList<Role> roles, string userName, CancellationToken ct)
    {
        if (!(await accounts.Create(userName, password: null, person.Id, person.Name)).Try(out var account, out var why))
            return Refusal.OfField(why.Code, "userName", why.Message);
        if (!(await GivePosts(person, unit, roles, ct)).Try(out var posts, out why))
            return Refusal.OfField(why.Code, "roles", why.Message);
        var title = $"为{person.Name}开通账号 {account.UserName}，岗位：{string.Join('、', posts.Select(post => post.DescribeForAudit()))}";
        return new Opened(await passwords.IssuePassword(account, posts, ct), new("account.create", "account", account.Id, title));
    }

    public async Task<Outcome<List<Post>>> GivePosts(Person person, Organisation unit, IReadOnlyList<Role> roles, CancellationToken ct)
    {
        var posts = new List<Post>();
        foreach (var role in roles)
        {
            var area = await ChooseArea(unit, role, ct);
            var post = new Post
            {
                Id = NewId.Make(),
                PersonId = person.Id,
                Title = PostWords.GetPostName(role),
                Role = role,
                OrganisationId = unit.Id,
                OrganisationName = unit.Name,
                Division = area,
                DivisionName = divisions.Find(area)?.Name ?? "全部",
                Since = db.Today,
            };
            if (!(await accounts.GivePost(post, ct)).Try(out _, out var why))
                return why;
            posts.Add(post);
        }
        return posts;
    }

    // Administrators of the highest unit get the same area as the caller who appoints them, because an auditor has to see that caller's actions.
    private async Task<string> ChooseArea(Organisation unit, Role role, CancellationToken ct)
    {
        var prefix = DivisionScope.Prefix(unit.Division);
        return Accounts.Administrators.Contains(role) && await db.Organisations.AllAsync(other => other.Closed || other.Division.StartsWith(prefix), ct)
            ? db.Caller.DivisionCode
            : unit.Division;
    }
}
