using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Imports;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Staffing;

/// <summary>人员名单: person, certificate, posts and account in one row.</summary>
internal sealed class PeopleImport(RegistryDb db, SignInDb signIn, CaseTeams teams, StaffAccounts staff, Accounts accounts, UndoPeople undo, LiveSignals live)
    : IAccountImport
{
    public const string Kind = "people";

    public string Key => Kind;
    public string Name => "人员名单";
    public Permission Duty => Permission.ManagePeople;
    public int Order => 70;
    public ModuleDb Db => db;
    public string ImportId { get; set; } = "";
    public IReadOnlyList<ImportRow> Rows { get; set; } = [];

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        PeopleColumns.BuildColumns(
            await db.Organisations.AsNoTracking().Where(unit => !unit.Closed).OrderBy(unit => unit.Division).ThenBy(unit => unit.Name).ToListAsync(ct)
        );

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        // The check is called for the rows in their order.
        var planned = new Queue<PlannedRow>(await PlanRows(ct));
        var titles = columns.Select(column => column.Title).ToList();
        return row =>
        {
            var plan = planned.Dequeue();
            var remarks = plan.Remarks.ToLookup(
                remark => remark.Kind == PeopleRemarkKind.Fault,
                remark => new CellRemark(titles.IndexOf(remark.Column), remark.Message)
            );
            IEnumerable<CellValue> account =
                plan.OpensAccount && row.Cells[titles.IndexOf(PeopleColumns.UserName)] != plan.UserName
                    ? [new(titles.IndexOf(PeopleColumns.UserName), plan.UserName, Why: null)]
                    : [];
            return ValueTask.FromResult(
                new CheckedRow(row, [.. remarks[true]], [.. remarks[false]], Take: null)
                {
                    Stored = [.. account.Concat(plan.Read!.Stored).DistinctBy(value => value.Column)],
                    Doubts = plan.Read.Doubts,
                    Changes = plan is { IsGood: true, Stored: not null } ? ListDifferences(plan, titles) : null,
                }
            );
        };
    }

    // People and accounts are stored in two contexts. The people are committed first and the rows leave the batch last, so after a failure in between the same
    // rows are imported again and match what is already stored.
    public async Task<Outcome<(List<ImportRow> Left, List<PasswordSlip> Slips)>> ImportAccounts(CancellationToken ct)
    {
        var rows = await PlanRows(ct);
        var good = rows.FindAll(row => row.IsGood);
        if (good.Count == 0)
            return Refusal.Of("people-none-good", "每一行均有需更正的内容，请先按红色提示更正。");
        List<PasswordSlip> slips = [];
        List<AuditRecord> accountAudits = [];
        foreach (var row in good)
            if (await ApplyAccountChanges(row, slips, accountAudits, ct) is { } why)
                return why with { Message = $"{row.Row.DescribePlace()}：{why.Message}" };
        List<AuditRecord> personAudits =
        [
            new("import.begin", "import", ImportId, $"开始导入人员名单，{good.Count}人"),
            .. good.Select(Register).OfType<AuditRecord>(),
        ];
        undo.AddTrace(ImportId);
        await db.CommitAll(personAudits, ct);
        if (accountAudits.Count > 0)
            await signIn.CommitAll(accountAudits, CancellationToken.None);
        return (rows.Where(row => !row.IsGood).Select(row => row.Row).ToList(), slips);
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("people");
        return Task.CompletedTask;
    }

    public Task<bool> HasRowsToUndo(string importId, CancellationToken ct) => db.ImportTraces.AnyAsync(trace => trace.ImportId == importId, ct);

    public async Task Undo(string importId, Func<AuditRecord>? record, UndoReport report, CancellationToken ct)
    {
        await undo.Run(importId, record, report, ct);
        if (record is not null)
            await OnCompleted(ct);
    }

    private static List<CellChange> ListDifferences(PlannedRow row, List<string> titles)
    {
        var (oldPerson, newPerson, oldCertificate) = (row.Stored!, row.Person!, row.StoredCertificate);
        var certificate = row.Certificate ?? oldCertificate;
        (string Title, string? From, string? To)[] pairs =
        [
            (PeopleColumns.Unit, "另一单位", oldPerson.OrganisationId == newPerson.OrganisationId ? "另一单位" : row.Unit!.ShortName),
            (PeopleColumns.JobTitle, oldPerson.JobTitle, newPerson.JobTitle),
            (PeopleColumns.Phone, "另一号码", oldPerson.Phone == newPerson.Phone ? "另一号码" : newPerson.Phone),
            (PeopleColumns.LegalNumber, oldPerson.LegalProof, newPerson.LegalProof),
            (PeopleColumns.Number, oldCertificate?.Number, certificate?.Number),
            (PeopleColumns.Issuer, oldCertificate?.Issuer, certificate?.Issuer),
            (PeopleColumns.ValidFrom, $"{oldCertificate?.ValidFrom:O}", $"{certificate?.ValidFrom:O}"),
            (PeopleColumns.ValidTo, $"{oldCertificate?.ValidTo:O}", $"{certificate?.ValidTo:O}"),
            (PeopleColumns.Posts, "", string.Join('、', row.Roles.Select(PostWords.GetPostName))),
            (PeopleColumns.UserName, "", row.Account is { } account && account.PersonId != newPerson.Id ? account.UserName : ""),
        ];
        return [.. pairs.Select(pair => new CellChange(titles.IndexOf(pair.Title), pair.From ?? "", pair.To ?? "")).Where(change => change.From != change.To)];
    }

    private async Task<List<PlannedRow>> PlanRows(CancellationToken ct) => new CheckPeople(await teams.LoadRoll(ct), teams.WarningDays).Plan(Rows);

    private async Task<Refusal?> ApplyAccountChanges(PlannedRow row, List<PasswordSlip> slips, List<AuditRecord> audits, CancellationToken ct)
    {
        if (row.OpensAccount)
        {
            if (!(await staff.OpenWithPosts(row.Person!, row.Unit!, row.Roles, row.UserName, ct)).Try(out var opened, out var refused))
                return refused;
            slips.Add(opened.Slip);
            audits.Add(opened.Act);
        }
        if (row.Account is not { } knownAccount)
            return null;
        List<string> changeTexts = [];
        if (knownAccount.PersonId != row.Person!.Id)
        {
            await accounts.MoveToPerson(await signIn.Accounts.SingleAsync(account => account.Id == knownAccount.Id, ct), row.Person.Id, ct);
            changeTexts.Add($"关联人员{row.Name}");
        }
        if (!(await staff.GivePosts(row.Person, row.Unit!, row.Roles, ct)).Try(out var posts, out var why))
            return why;
        changeTexts.AddRange(posts.Select(post => $"授予岗位 {post.DescribeForAudit()}"));
        if (changeTexts.Count > 0)
            audits.Add(new(posts.Count > 0 ? "post.give" : "account.join", "account", knownAccount.Id, string.Join('，', changeTexts)));
        return null;
    }

    // Adds or updates the person and the certificate. Returns the audit record, or null where the row equals the stored data.
    private AuditRecord? Register(PlannedRow row)
    {
        var (person, certificate) = (row.Person!, row.Certificate);
        var changes = row.Stored is { } stored ? DescribeChanges(stored, person) : [];
        var certificateChanged = certificate is not null && AddOrUpdate(row.StoredCertificate, certificate);
        if (!AddOrUpdate(row.Stored, person) && !certificateChanged)
            return null;
        if (certificateChanged)
            changes.Add($"{(row.StoredCertificate is null ? "登记" : "修改")}执法证{certificate!.Number}");
        var (kind, verb) = row.Stored is null ? ("person.register", "登记") : ("person.edit", "修改");
        var audit = new AuditRecord(kind, "person", person.Id, string.Join('，', [$"按名单{verb}人员{person.Name}", .. changes]));
        return certificateChanged
            ? audit.AddEvidence(
                "config",
                new
                {
                    certificate!.Number,
                    certificate.ValidFrom,
                    certificate.ValidTo,
                }
            )
            : audit;

        List<string> DescribeChanges(Person before, Person after) =>
            [
                .. new (bool Changed, string Said)[]
                {
                    (before.OrganisationId != after.OrganisationId, $"单位改为{row.Unit!.ShortName}"),
                    (before.JobTitle != after.JobTitle, $"职务改为{after.JobTitle}"),
                    (before.LeftOn != after.LeftOn, $"离岗日期改为{after.LeftOn:yyyy-MM-dd}"),
                    (before.LegalProof != after.LegalProof, $"法制审核资格改为{after.LegalStanding?.InChinese()} {after.LegalProof}"),
                }
                    .Where(change => change.Changed)
                    .Select(change => change.Said),
            ];
    }

    // Adds or updates an entity, and returns whether anything will be written.
    private bool AddOrUpdate<T>(T? stored, T planned)
        where T : class
    {
        var entry = stored is null ? db.Add(planned) : db.Attach(stored);
        entry.CurrentValues.SetValues(planned);
        return entry.State != EntityState.Unchanged;
    }
}
