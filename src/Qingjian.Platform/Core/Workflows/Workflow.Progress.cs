using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

// What the head of an entity's page says.
public sealed partial class Workflow<T>
{
    /// <summary>What the entity has passed, whose turn it is, and what follows.</summary>
    public async Task<EntityProgress> ReadProgress(T entity, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(entity);
        var steps = await db.KnownSteps().ToHistory([entity.Id]).ToListAsync(ct);
        List<PassedStage> passed =
        [
            .. steps
                .Where(step => step.ToState is not null && step.ToState != step.FromState)
                .Reverse()
                .Select(step => new PassedStage(NameStage(step), step.PersonName, step.At)),
        ];
        if (await IsWithdrawn(entity, ct))
            return new(passed, [], []);
        var turns = await ListTurns(entity, ct);
        var awaitedActs = turns.Where(turn => !turn.Optional).Select(turn => turn.Act).OfType<string>();
        return new(passed, turns, turns.Count == 0 ? [] : stateMachine.FindWayAhead(entity, [.. awaitedActs]));
    }

    private async Task<bool> IsWithdrawn(T entity, CancellationToken ct) =>
        entity is IWithdrawable && db.OpenedId == entity.Id && await db.Withdrawals.AnyAsync(mark => mark.Id == entity.Id, ct);

    // The creation of an entity is no declared action, so the beginning of its history entry names it, if that is short.
    private string NameStage(StepView step) =>
        stateMachine.Actions.Find(row => step.Kind == $"{stateMachine.AuditPrefix}.{row.Name}")?.Label
        ?? (
            step.Title.Split('：', '，', '（', '“', ' ')[0] is { Length: > 1 and <= 8 } head ? head
            : step.FromState is null ? "发起"
            : "办理"
        );

    private async Task<List<AwaitedTurn>> ListTurns(T entity, CancellationToken ct)
    {
        var (summary, now, reader) = (entity.DescribeForInbox(), db.Now, db.Caller.InAllPosts());
        var open = summary.Entries.Where(entry => entry.Box == InboxBox.Todo && !(now >= entry.ShowsUntil)).ToList();
        var entries = open.FindAll(entry => !(now < entry.ShowsFrom));
        // A step that the inbox holds back for now, such as that of a drawn task, is awaited all the same.
        if (entries.Count == 0 && open.FirstOrDefault() is { Due: not null } later && FindAct(entity, later) is not null)
            entries.Add(later with { ShowsFrom = null });
        if (entries.Count == 0)
            return [];
        var enterpriseId = summary.EnterpriseId ?? (entity as IOfEnterprise)?.EnterpriseId;
        var posts = await services
            .GetRequiredService<IPostCallers>()
            .ListInCharge([.. entries.Select(DivisionOf).Distinct()], enterpriseId, [.. entries.SelectMany(entry => entry.People).Distinct()], ct);
        var isOutsider = reader.EnterpriseId is not null || reader.IsOutside || reader.SeesOnlyOwnReports;
        var (turns, waitsForBureau) = (new List<AwaitedTurn>(), false);
        foreach (var alike in entries.GroupBy(entry => entry.Step))
        {
            var own = alike.FirstOrDefault(entry => Reaches(reader, entry) && entry.IsFor(reader, now));
            var (first, addressees) = (own ?? alike.First(), alike.SelectMany(FindAddressees).DistinctBy(post => post.PersonId).ToList());
            var isOfEnterprise = addressees.Count > 0 ? addressees.TrueForAll(post => post.EnterpriseId is not null) : IsForEnterprisesOnly(first.Permission);
            // People from outside do not learn the bureau's own steps, their deadlines or who takes them.
            if (isOutsider && own is null && !isOfEnterprise)
            {
                waitsForBureau = true;
                continue;
            }
            List<string> others = isOutsider ? [] : [.. addressees.Where(post => !reader.Is(post.PersonId)).Select(post => post.Name)];
            var who =
                own is not null ? JoinNames(["您", .. others])
                : isOfEnterprise ? (reader.EnterpriseId is not null && first.Permission == Permission.SignStatements ? "企业负责人" : "企业")
                : JoinNames(others);
            turns.Add(new(alike.Key, FindAct(entity, first), own is not null, who, first.Due, own?.Path, first.Optional));
        }
        if (waitsForBureau && turns.Count == 0)
            return [new("办理", Act: null, Mine: false, "生态环境部门", DueAt: null, Path: null, Optional: false)];
        return [.. turns.OrderByDescending(turn => turn.Mine).ThenBy(turn => turn.Optional).ThenBy(turn => turn.DueAt ?? DateTimeOffset.MaxValue)];

        string DivisionOf(InboxEntry entry) => entry.Division ?? entity.Division;

        bool Reaches(Caller post, InboxEntry entry) =>
            DivisionOf(entry) is var division && (division.Length == 0 || division.StartsWith(post.Division, StringComparison.Ordinal));

        // An entry that names nobody also reaches the higher bureaus, but it waits for the nearest one.
        IEnumerable<Caller> FindAddressees(InboxEntry entry)
        {
            var admitted = posts.Where(post => entry.IsFor(post, now) && (entry.People.Count > 0 || Reaches(post, entry))).ToList();
            return entry.People.Count > 0 ? admitted : admitted.GroupBy(post => post.Division.Length).MaxBy(level => level.Key)?.ToList() ?? [];
        }
    }

    private static bool IsForEnterprisesOnly(Permission? permission) =>
        permission is { } needed
        && Enum.GetValues<Role>()
            .Where(role => Permissions.Of(role).Contains(needed))
            .All(role => role is Role.Enterprise or Role.EnterpriseClerk or Role.ThirdParty);

    private static string JoinNames(List<string> names) =>
        names.Count switch
        {
            0 => "有关人员",
            <= 2 => string.Join('、', names),
            _ => $"{names[0]}、{names[1]}等 {names.Count} 人",
        };

    // The text of an entry is the word of its action, or begins alike: 查收材料 and 查收. Any other text only reminds.
    private string? FindAct(T entity, InboxEntry entry)
    {
        var rows = stateMachine.Actions.FindAll(row => !row.OfPart && row.Permission is not null && row.IsAllowedFor(entity));
        var named = rows.Find(row => row.Label == entry.Step)
            ?? rows.Find(row => entry.Step.StartsWith(row.Label, StringComparison.Ordinal) || row.Label.StartsWith(entry.Step, StringComparison.Ordinal));
        return entry.Act ?? (named is null ? null : ToCamelCase(named.Name));
    }
}
