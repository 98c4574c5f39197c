using Qingjian.Platform.Core.Audit;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Entries;
using Qingjian.Registry.People.SignIn.Keys;

namespace Qingjian.Registry.People.SignIn.Review;

/// <summary>Finds, in the area of the security administrator, the access that he should look at.</summary>
internal sealed class FindDoubtfulAccess(SignInDb db, RegistryDb registry)
{
    private const int UnusedDays = 90,
        FirstSignInDays = 14,
        MaxSecretAgeDays = 365;

    /// <summary>Each account, post, token and key at most once; the gravest first.</summary>
    public async Task<List<AccessFinding>> ListFindings(CancellationToken ct)
    {
        var people = await registry.People.IgnoreQueryFilters().AsNoTracking().ToDictionaryAsync(person => person.Id, ct);
        List<AccessFinding> found = [.. await ReviewAccounts(people, ct), .. await ReviewKeys(people, ct)];
        return [.. found.OrderBy(each => each.Doubt).ThenBy(each => each.Name, StringComparer.Ordinal).DistinctBy(each => each.Id)];
    }

    private async Task<List<AccessFinding>> ReviewAccounts(Dictionary<string, Person> people, CancellationToken ct)
    {
        var (now, today, found) = (db.Now, db.Today, new List<AccessFinding>());
        var accounts = await AccountEndpoints.QueryManageable(db).AsNoTracking().Where(account => !account.Disabled).ToListAsync(ct);
        var posts = (await db.Posts.AsNoTracking().Where(post => post.Until == null || post.Until >= today).ToListAsync(ct)).ToLookup(post => post.PersonId);
        var sessions = (await db.Sessions.AsNoTracking().ToListAsync(ct)).ToLookup(session => session.AccountId);
        var lastSignIns = await db.Set<AuditRow>()
            .Where(row => row.ObjectType == "account" && row.Kind == "session.open" && db.Accounts.Any(account => account.Id == row.ObjectId))
            .GroupBy(row => row.ObjectId)
            .Select(same => new { same.Key, At = same.Max(row => row.At) })
            .ToDictionaryAsync(same => same.Key, same => (DateTimeOffset?)same.At, ct);
        var closedFirms = await registry
            .Enterprises.Where(firm => firm.State == EnterpriseState.Closed)
            .ToDictionaryAsync(firm => firm.Id, firm => firm.Name, ct);
        var clerkFirmIds = posts
            .SelectMany(ownPosts => ownPosts)
            .Where(post => post.Role == Role.EnterpriseClerk)
            .Select(post => post.EnterpriseId)
            .Distinct()
            .ToList();
        var contracts = (
            await registry.Entries.AsNoTracking().Where(entry => entry.Kind == "third-party" && clerkFirmIds.Contains(entry.EnterpriseId)).ToListAsync(ct)
        ).ToLookup(e => e.EnterpriseId);
        var (peopleWithAccount, area) = (await db.Accounts.Select(account => account.PersonId).ToHashSetAsync(ct), db.Caller.Division);
        var leavers = people
            .Values.Where(each => each.LeftOn < today && !peopleWithAccount.Contains(each.Id) && each.Division.StartsWith(area, StringComparison.Ordinal))
            .ToLookup(each => UserInput.NameKey(each.Name), each => each.LeftOn!.Value);
        foreach (var account in accounts)
        {
            var (person, ownPosts) = (people.GetValueOrDefault(account.PersonId), posts[account.PersonId].OrderBy(post => post.Since).ToList());
            var lastUsed = sessions[account.Id].Select(session => (DateTimeOffset?)session.SeenAt).Append(lastSignIns.GetValueOrDefault(account.Id)).Max();
            var finding = new AccessFinding(
                account.Id,
                account.Id,
                AccessDoubt.Left,
                $"{account.DisplayName}（{account.UserName}）",
                ownPosts.Count == 0 ? "无岗位" : string.Join('；', ownPosts.Select(DescribePost)),
                "",
                lastUsed,
                AccessRemedy.Disable
            );
            if (person?.LeftOn is { } last && last < today)
            {
                found.Add(finding with { Why = $"{BeijingTime.InChinese(last)}离岗，岗位已自动失效" });
                continue;
            }
            // An account that is linked to no person is not ended by a last day, and a matching name is too little evidence to end it, so it is only reported.
            if (
                person is null
                && ownPosts.Exists(post => post.EnterpriseId is null)
                && leavers[UserInput.NameKey(account.DisplayName)].ToList() is [var leftOn, ..]
            )
                found.Add(finding with { Why = $"档案中的同名人员已于{BeijingTime.InChinese(leftOn)}离岗；该账号未关联档案，仍然可以登录，请核实是否同一人" });
            if (ownPosts.Count > 0 && FindDisuse(account, ownPosts[0], lastUsed) is var (unused, explanation))
                found.Add(finding with { Doubt = unused, Why = explanation });
            foreach (var post in ownPosts)
                if (FindPostDoubt(post, account, person, closedFirms, [.. contracts[post.EnterpriseId]]) is var (doubt, why))
                    found.Add(finding with { Id = post.Id, Doubt = doubt, What = DescribePost(post), Why = why, Remedy = AccessRemedy.EndPost });
            found.AddRange(
                from token in sessions[account.Id]
                where token.Kind != Sessions.Browser && token.EndsAt > now && DaysSince(token.SeenAt) >= UnusedDays
                where ownPosts.Exists(post => post.Id == token.PostId)
                select finding with
                {
                    Id = token.Hash,
                    Doubt = AccessDoubt.OldKey,
                    What = $"令牌 {token.Name}",
                    Why = $"已有{DaysSince(token.SeenAt)}天没有使用",
                    LastUsed = token.SeenAt,
                    Remedy = AccessRemedy.EndToken,
                }
            );
        }
        return found;
    }

    private (AccessDoubt, string)? FindDisuse(Account account, Post oldest, DateTimeOffset? lastUsed)
    {
        if (lastUsed is { } at)
            return DaysSince(at) >= UnusedDays ? (AccessDoubt.LongUnused, $"已有{DaysSince(at)}天没有使用") : null;
        var opened = account.PasswordSince is { } given ? BeijingTime.DayOf(given) : oldest.Since;
        return opened.AddDays(FirstSignInDays) <= db.Today ? (AccessDoubt.NeverUsed, $"{BeijingTime.InChinese(opened)}开通以来未登录过") : null;
    }

    private (AccessDoubt, string)? FindPostDoubt(Post post, Account account, Person? person, Dictionary<string, string> closedFirms, List<Entry> contracts)
    {
        if (closedFirms.GetValueOrDefault(post.EnterpriseId ?? "") is { } firm)
            return (AccessDoubt.FirmClosed, $"{firm}已关闭；如还有案件未办结，请办结后再结束");
        if (post.Role == Role.EnterpriseClerk && FindEndedContract(post, account, contracts) is { } ended)
            return (
                AccessDoubt.ContractEnded,
                $"{GetContractorName(ended)}的服务已于{BeijingTime.InChinese(ended.Until!.Value)}到期，请向企业核实此人是否还在服务"
            );
        if (post.Until is { } until)
            return (AccessDoubt.Temporary, $"{BeijingTime.InChinese(post.Since)}至{BeijingTime.InChinese(until)}，到期自动结束");
        return
            person is not null
            && Accounts.RolesNeedingPerson.Contains(post.Role)
            && post.OrganisationId is not null
            && post.OrganisationId != person.OrganisationId
            && !post.Division.StartsWith(DivisionScope.Prefix(person.Division), StringComparison.Ordinal)
            ? (AccessDoubt.Moved, "档案中的单位不管辖该岗位的地区")
            : null;
    }

    // A post does not say for which contractor its holder works. The contractor is inferred from a name in the post or account, otherwise from who maintained
    // the devices when the post began.
    private Entry? FindEndedContract(Post post, Account account, List<Entry> contracts)
    {
        var postNames = UserInput.NameKey($"{post.OrganisationName}{post.Title}{account.DisplayName}");
        var namedContracts = contracts.FindAll(entry =>
            GetContractorName(entry).Length > 0 && postNames.Contains(UserInput.NameKey(GetContractorName(entry)), StringComparison.Ordinal)
        );
        var matchingContracts =
            namedContracts.Count > 0
                ? namedContracts
                : contracts.FindAll(entry => entry.Answers.GetValueOrDefault("service") == "自动监控运维" && entry.IsValidOn(post.Since));
        var activeContractors = contracts.Where(entry => !(entry.Until < db.Today)).Select(GetContractorName);
        return matchingContracts.Select(GetContractorName).Intersect(activeContractors).Any() ? null : matchingContracts.MaxBy(entry => entry.Until);
    }

    // A key acts for no person and does not end with one. But whoever drew its secret may still know it.
    private async Task<List<AccessFinding>> ReviewKeys(Dictionary<string, Person> people, CancellationToken ct)
    {
        var (today, found) = (db.Today, new List<AccessFinding>());
        var keys = await registry.ApiKeys.AsNoTracking().Where(key => key.State == ApiKeyState.InUse && key.LastDay >= today).ToListAsync(ct);
        var ids = keys.ConvertAll(key => key.Id);
        var steps = await registry.Set<Step>().AsNoTracking().Where(step => ids.Contains(step.ObjectId) && step.Kind == "api-key.draw").ToListAsync(ct);
        var uses = await db
            .KeyDays.Where(day => ids.Contains(day.KeyId) && day.Served > 0)
            .GroupBy(day => day.KeyId)
            .Select(same => new { same.Key, At = same.Max(day => day.LastAt) })
            .ToDictionaryAsync(same => same.Key, same => (DateTimeOffset?)same.At, ct);
        foreach (var key in keys)
        {
            var (drawStep, lastUsed) = (
                key.AwaitsDrawing ? null : steps.Where(step => step.ObjectId == key.Id).MaxBy(step => step.Position),
                uses.GetValueOrDefault(key.Id)
            );
            var (idleDays, age) = (DaysSince(lastUsed ?? key.IssuedAt), DaysSince(drawStep?.At ?? key.IssuedAt));
            var why =
                drawStep is not null && people.GetValueOrDefault(drawStep.PersonId)?.LeftOn < today
                    ? $"领取密钥的{drawStep.PersonName}已离岗；如对方仍在使用，请轮换"
                : idleDays >= UnusedDays ? $"已有{idleDays}天没有使用"
                : age >= MaxSecretAgeDays && !key.AwaitsDrawing ? $"已有{age}天未轮换；如对方仍在使用，请轮换"
                : null;
            if (why is not null)
                found.Add(new(key.Id, AccountId: null, AccessDoubt.OldKey, key.Name, "接口密钥", why, lastUsed, AccessRemedy.RevokeKey));
        }
        return found;
    }

    private int DaysSince(DateTimeOffset at) => db.Today.DayNumber - BeijingTime.DayOf(at).DayNumber;

    private static string GetContractorName(Entry contract) => contract.Answers.GetValueOrDefault("name", "");

    private static string DescribePost(Post post) => $"{post.OrganisationName} {post.Title}";
}
