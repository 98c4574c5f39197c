using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.People;

/// <summary>Shows heads the work that still waits for somebody who has left, is about to leave, is away or can no longer sign in. Shows the security
/// administrator the accounts of those who have left.</summary>
internal sealed class LeaversInbox(RegistryDb db, SignInDb signIn) : IInboxSource
{
    private const string Kind = "交接";

    // A person's tasks as a learner or an examinee cannot be handed over.
    private static readonly string[] PersonalPaths = ["/sittings/", "/scene-runs/"];

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        var lines =
            box != InboxBox.Todo ? []
            : db.Caller.May(Permission.ManagePeople) ? await ListAccountItems(ct)
            : db.Caller.May(Permission.DispatchTasks) || db.Caller.May(Permission.DecideCases) ? await ListHandoverItems(ct)
            : [];
        return new([.. lines.Take(max)], lines.Count);
    }

    private async Task<List<InboxItem>> ListAccountItems(CancellationToken ct)
    {
        var (today, enabledAccounts) = (db.Today, AccountEndpoints.QueryManageable(signIn).Where(account => !account.Disabled));
        var days = await signIn
            .Tenures.Where(person => person.LeftOn < today && enabledAccounts.Any(account => account.PersonId == person.Id))
            .Select(person => person.LeftOn!.Value)
            .ToListAsync(ct);
        if (days.Count == 0)
            return [];
        var title = $"{days.Count}名已离岗人员的账号尚未停用";
        return [new(Kind, "leavers", title, "清理账号", "人员档案", BeijingTime.EndOf(days.Max()), DueAt: null, "待处理", "/access-review")];
    }

    private async Task<List<InboxItem>> ListHandoverItems(CancellationToken ct)
    {
        var (today, activePosts) = (db.Today, signIn.QueryActivePosts());
        var soon = today.AddDays(IOfficers.DaysOfNotice);
        var unavailableIds = await signIn
            .Tenures.Where(person =>
                person.LeftOn <= soon || (signIn.Accounts.Any(account => account.PersonId == person.Id) && !activePosts.Any(post => post.PersonId == person.Id))
            )
            .Select(person => person.Id)
            .ToListAsync(ct);
        var absences = await db.Absences.AsNoTracking().Where(each => each.From <= today && each.Until >= today).ToListAsync(ct);
        var awayUntil = absences
            .Where(each => !unavailableIds.Contains(each.PersonId))
            .GroupBy(each => each.PersonId)
            .ToDictionary(same => same.Key, same => same.Max(each => each.Until));
        unavailableIds.AddRange(awayUntil.Keys);
        if (unavailableIds.Count == 0 || await db.ListStepsWaitingFor(unavailableIds, ct) is not { Count: > 0 } turns)
            return [];
        var people = await db
            .People.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(person => unavailableIds.Contains(person.Id))
            .ToDictionaryAsync(person => person.Id, ct);
        return
        [
            .. from turn in turns
            where !PersonalPaths.Any(path => turn.Path.StartsWith(path, StringComparison.Ordinal))
            // Only a head of the agency replaces the officers of a case.
            where db.Caller.May(Permission.DecideCases) || !turn.Path.StartsWith("/cases/", StringComparison.Ordinal)
            let who = string.Join('，', turn.People.Where(people.ContainsKey).Select(id => DescribeUnavailability(people[id], turn.DueAt)).OfType<string>())
            where who.Length > 0
            let lastDay = turn.People.Where(id => !awayUntil.ContainsKey(id)).Min(id => people.GetValueOrDefault(id)?.LeftOn)
            let handOverBy = lastDay <= soon ? BeijingTime.EndOf(lastDay.GetValueOrDefault()) : turn.DueAt
            select new InboxItem(Kind, turn.Id, $"{turn.Kind} {turn.Title}", $"另行安排人员（{who}）", turn.Step, turn.Since, handOverBy, "待交接", turn.Path),
        ];

        // Work that is due after an absent person's return needs no handover.
        string? DescribeUnavailability(Person person, DateTimeOffset? due) =>
            !awayUntil.TryGetValue(person.Id, out var last) ? DescribeLeaving(person, today)
            : due <= BeijingTime.EndOf(last) ? $"{person.Name}到{BeijingTime.InChinese(last)}不在岗"
            : null;
    }

    private static string DescribeLeaving(Person person, DateOnly today) =>
        person.LeftOn switch
        {
            { } day when day < today => $"{person.Name}已离岗",
            { } day when day <= today.AddDays(IOfficers.DaysOfNotice) => $"{person.Name}{BeijingTime.InChinese(day)}后离岗",
            _ => $"{person.Name}已不能登录",
        };
}
