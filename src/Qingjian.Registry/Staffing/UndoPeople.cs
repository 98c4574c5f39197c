using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Imports;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Staffing;

/// <summary>Undoes an import of people, person by person: either all changes to a person are undone, or all of them stay.</summary>
internal sealed class UndoPeople(RegistryDb db, SignInDb signIn, Accounts accounts)
{
    // Columns in which the modules refer to people who need not have done anything themselves.
    private static readonly string[] PersonColumns =
    [
        "person_id",
        "lead_person_id",
        "second_person_id",
        "handler_id",
        "handlers",
        "roles",
        "officers",
        "officer_ids",
        "members",
        "people",
        "crew",
        "drawn_crew",
        "team",
        "inspectors",
        "keeper",
        "borrower_id",
        "chair_id",
        "learner_id",
        "mentor_id",
        "trainer_id",
        "organiser_id",
        "reviewer_id",
        "auditor_id",
    ];
    private static readonly string[] OwnTables = ["registry_account", "registry_post", "registry_certificate"];

    /// <summary>The records of one person that one import run created or changed.</summary>
    private sealed record PersonChanges(List<IKeepsHistory> Kept, List<Account> Accounts, List<Post> Posts, HashSet<string> New, DateTimeOffset At);

    /// <summary>Adds the trace of what is pending in both contexts.</summary>
    public void AddTrace(string importId)
    {
        List<TracedRow> rows =
        [
            .. ImportTrace.Of(db, importId)?.Rows ?? [],
            .. signIn
                .ChangeTracker.Entries<Account>()
                .Where(entry => entry.State is EntityState.Added or EntityState.Modified)
                .Select(entry => new TracedRow("registry.account", entry.Entity.Id, entry.State == EntityState.Added)),
            .. signIn
                .ChangeTracker.Entries<Post>()
                .Where(entry => entry.State == EntityState.Added)
                .Select(entry => new TracedRow("registry.post", entry.Entity.Id, New: true)),
        ];
        if (rows.Count > 0)
            db.Add(
                new ImportTrace
                {
                    Id = NewId.Make(),
                    ImportId = importId,
                    At = db.Now,
                    Rows = rows,
                }
            );
    }

    /// <param name="record">Creates the audit record of each commit; null for a preview.</param>
    public async Task Run(string importId, Func<AuditRecord>? record, UndoReport report, CancellationToken ct)
    {
        var traces = db.ImportTraces.Where(trace => trace.ImportId == importId).OrderByDescending(trace => trace.At).ThenByDescending(trace => trace.Id);
        foreach (var trace in await traces.ToListAsync(ct))
        {
            var (audit, people) = (record?.Invoke(), await LoadChanges(trace, ct));
            var referencedIds = await db.FindReferencedIds(PersonColumns, people.Keys, OwnTables, ct);
            var ids = people.Keys.ToList();
            var names = await db.People.Where(person => ids.Contains(person.Id)).ToDictionaryAsync(person => person.Id, person => person.Name, ct);
            List<AuditRecord> accountAudits = [],
                personAudits = [];
            foreach (var (id, changes) in people)
            {
                var line = names.TryGetValue(id, out var name) ? new UndoLine(Place: null, name, $"/people/{id}") : new(Place: null, "");
                if (await CheckMayUndo(id, changes, referencedIds.Contains(id), ct) is { } why)
                {
                    report.AddKept(line with { Why = why });
                    continue;
                }
                report.AddUndone(line, changes.New.Contains(id) ? 1 : 0, changes.New.Contains(id) ? 0 : 1);
                if (audit is null)
                    continue;
                if (changes.Kept.OfType<Person>().Any(person => person.LeftOn < db.Today) && await LastDay.RemoveSessions(id, signIn, ct) is { } ended)
                    accountAudits.Add(ended);
                accountAudits.AddRange((await UndoAccount(id, changes, ct)).Select(each => each with { Reason = audit.Reason }));
                personAudits.AddRange((await UndoFile(id, changes, ct)).Select(each => each with { Reason = audit.Reason }));
            }
            if (audit is null)
                continue;
            // The accounts are committed first and the trace is removed last, so after a failure in between the undo can be repeated.
            if (accountAudits.Count > 0)
                await signIn.CommitAll(accountAudits, ct);
            db.Remove(trace);
            await db.CommitAll([audit, .. personAudits], CancellationToken.None);
        }
    }

    private async Task<Dictionary<string, PersonChanges>> LoadChanges(ImportTrace trace, CancellationToken ct)
    {
        var (ids, newIds) = (trace.Rows.Select(row => row.Id).ToList(), trace.Rows.Where(row => row.New).Select(row => row.Id).ToHashSet());
        var people = new Dictionary<string, PersonChanges>();
        foreach (var certificate in await db.Certificates.IgnoreQueryFilters().Where(each => ids.Contains(each.Id)).ToListAsync(ct))
            GetOrAddChanges(certificate.PersonId).Kept.Add(certificate);
        foreach (var person in await db.People.IgnoreQueryFilters().Where(each => ids.Contains(each.Id)).ToListAsync(ct))
            GetOrAddChanges(person.Id).Kept.Add(person);
        foreach (var account in await signIn.Accounts.Where(each => ids.Contains(each.Id)).ToListAsync(ct))
            GetOrAddChanges(account.PersonId).Accounts.Add(account);
        foreach (var post in await signIn.Posts.Where(each => ids.Contains(each.Id)).ToListAsync(ct))
            GetOrAddChanges(post.PersonId).Posts.Add(post);
        return people;

        PersonChanges GetOrAddChanges(string id) => people.TryGetValue(id, out var known) ? known : people[id] = new([], [], [], newIds, trace.At);
    }

    // Returns why a person's changes must stay, or null. A person who existed before may continue earlier work: only the use of what the sheet added counts.
    private async Task<string?> CheckMayUndo(string id, PersonChanges changes, bool isReferenced, CancellationToken ct)
    {
        if (!await db.People.AnyAsync(person => person.Id == id, ct))
            return "已经不在您可以查看的范围内。";
        foreach (var row in changes.Kept)
            if (await ImportTrace.WasChanged(row, changes.At, db, ct))
                return "导入以后修改过档案或执法证。";
        var at = changes.At;
        var usedPostTitles = await db.Set<AuditRow>().Where(line => line.PersonId == id && line.At >= at).Select(line => line.Post).Distinct().ToListAsync(ct);
        var posts = changes.Posts.ConvertAll(post => post.Id);
        if (changes.Posts.Exists(post => usedPostTitles.Contains(post.Title)) || await signIn.Sessions.AnyAsync(session => posts.Contains(session.PostId), ct))
            return "已经使用名单授予的岗位登录或办理业务；如不再使用，请到“账号与岗位”停用。";
        var (isNew, openedAccount) = (changes.New.Contains(id), changes.Accounts.Find(account => changes.New.Contains(account.Id)));
        if (
            openedAccount is not null
            && (!openedAccount.MustChange || await signIn.Posts.AnyAsync(post => post.PersonId == id && !posts.Contains(post.Id), ct))
        )
            return "账号已经启用，或另外授予了岗位；如不再使用，请到“账号与岗位”停用。";
        if ((isNew || changes.Accounts.Count > 0) && usedPostTitles.Count > 0)
            return "已经在本系统中办理业务。";
        if (isReferenced && changes.Kept.Exists(row => changes.New.Contains(row.Id)))
            return "已被分派工作。";
        // A certificate or an account that he was given afterwards would lose its person.
        var importedIds = changes.Kept.ConvertAll(row => row.Id);
        var hasLaterRecords =
            isNew
            && (
                await db.Certificates.AnyAsync(certificate => certificate.PersonId == id && !importedIds.Contains(certificate.Id), ct)
                || (openedAccount is null && await WasGivenAccount(id, at, changes, ct))
            );
        return hasLaterRecords ? "导入以后另外登记了执法证或开通了账号。" : null;
    }

    // Whether the person got an account after the import. An account that existed before the sheet and gave the person its id does not count: it just belongs
    // to nobody again.
    private async Task<bool> WasGivenAccount(string id, DateTimeOffset at, PersonChanges changes, CancellationToken ct) =>
        await signIn.Accounts.Where(account => account.PersonId == id).Select(account => account.Id).ToListAsync(ct) is [_, ..] accountIds
        && changes.Accounts.Count == 0
        && await db.Set<AuditRow>()
            .AnyAsync(line => accountIds.Contains(line.ObjectId) && (line.Kind == "account.create" || line.Kind == "account.join") && line.At >= at, ct);

    private async Task<List<AuditRecord>> UndoAccount(string id, PersonChanges changes, CancellationToken ct)
    {
        if (changes is { Accounts: [], Posts: [] })
            return [];
        var account = changes.Accounts.FirstOrDefault() ?? await signIn.Accounts.OrderBy(each => each.Disabled).FirstAsync(each => each.PersonId == id, ct);
        List<string> changeTexts = [.. changes.Posts.Select(post => $"收回岗位 {post.Title}")];
        if (changes.New.Contains(account.Id))
        {
            signIn.RemoveRange(await signIn.OldPasswords.Where(old => old.AccountId == account.Id).ToListAsync(ct));
            signIn.RemoveRange(await signIn.Bindings.Where(binding => binding.UserId == account.Id).ToListAsync(ct));
            signIn.Remove(account);
            changeTexts.Add("删除账号");
        }
        else if (changes.Accounts.Count > 0 && account.FormerPersonId is { } former)
        {
            await accounts.MoveToPerson(account, former, ct);
            account.FormerPersonId = null;
            changeTexts.Add("撤销与人员的关联");
        }
        signIn.RemoveRange(changes.Posts);
        return [new("account.undo", "account", account.Id, $"撤销导入，账号 {account.UserName}：{string.Join('，', changeTexts)}")];
    }

    private async Task<List<AuditRecord>> UndoFile(string id, PersonChanges changes, CancellationToken ct)
    {
        if (changes.Kept.Count == 0)
            return [];
        var name = await db.People.Where(person => person.Id == id).Select(person => person.Name).SingleAsync(ct);
        foreach (var row in changes.Kept)
            if (changes.New.Contains(row.Id))
                db.Remove(row);
            else if (await ImportTrace.FindStateBefore(row, changes.At, db, ct) is { } before)
            {
                (before as IVersioned)?.Version = ((IVersioned)row).Version;
                db.Entry(row).CurrentValues.SetValues(before);
            }
        return [new("person.undo", "person", id, $"撤销导入，{(changes.New.Contains(id) ? "删除" : "恢复")}{name}的档案")];
    }
}
