using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.People;

/// <summary>登记、修改人员，登记缺勤.</summary>
internal static class PersonActions
{
    /// <summary>A person as entered; a null phone or legal standing leaves the stored one as it is.</summary>
    internal sealed record Form(
        [FormField<Person>] string Name,
        [FormField("单位")] string OrganisationId,
        [FormField<Person>(Optional = true)] string? JobTitle,
        [FormField<Person>(Optional = true)] string? Phone,
        [FormField(
            "离岗日期",
            Optional = true,
            Hint = "如仍在岗，无需填写。请填写最后一个工作日，此后不能登录和承办；手机中的记录请先传回。如有误，可以改正。"
        )]
            DateOnly? LeftOn,
        long Version
    )
    {
        [FormField("法制审核资格", Optional = true, Hint = "从事处罚决定法制审核的人员登记（行政处罚法第五十八条）。")]
        public LegalStanding? LegalStanding { get; init; }

        /// <summary>Number of the certificate, or evidence of earlier work.</summary>
        [FormField<Person>(Optional = true)]
        public string? LegalProof { get; init; }
    }

    internal sealed record AbsenceForm(
        [FormField("事由", MaxLength = 100, Example = "如休假、培训、借调")] string Reason,
        [FormField("开始日期")] DateOnly From,
        [FormField("结束日期")] DateOnly Until
    );

    public static void Map(RouteGroupBuilder people)
    {
        people.MapPost("/", Register).Requires(Permission.ManagePeople).WithSummary("登记人员");
        people.MapPut("/{id}", Edit).Requires(Permission.ManagePeople).WithSummary("修改人员");
        people.MapPost("/{id}/absences", AddAbsence).Requires(Permission.ManagePeople).WithSummary("登记人员的请假或外出");
        people.MapDelete("/{id}/absences/{absenceId}", RemoveAbsence).Requires(Permission.ManagePeople).WithSummary("删除请假或外出记录");
    }

    [Signals("people")]
    private static async Task<Outcome<Saved>> Register(Form form, RegistryDb db, CancellationToken ct)
    {
        List<Refusal> faults = [];
        var person = new Person
        {
            Id = NewId.Make(),
            Name = "",
            OrganisationId = form.OrganisationId,
            Division = "",
        };
        await ApplyForm(form, person, db, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.People.Add(person);
        await db.Commit(new AuditRecord("person.register", "person", person.Id, $"登记人员{person.Name}"), ct);
        return new Saved(person.Id, person.Version, []);
    }

    [Signals("people")]
    private static async Task<Outcome<Saved>> Edit([ById<RegistryDb>] Person person, Form form, RegistryDb db, SignInDb signIn, CancellationToken ct)
    {
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var (oldFields, oldLeftOn, oldName) = (await ListAuditedFields(person, db, ct), person.LeftOn, person.Name);
        await ApplyForm(form, person, db, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        if (
            oldName != person.Name
            && Accounts.IsNamesake(db.Caller, person.Id, person.Name)
            && await signIn.Accounts.AnyAsync(each => each.PersonId == person.Id, ct)
        )
            return Accounts.RefuseOwnName("name");
        if (form.LeftOn is { } lastDay && lastDay != oldLeftOn)
        {
            if (LastAdministrator.CheckMayEnd(await LastAdministrator.ListPermanentPosts(signIn, ct), post => post.PersonId == person.Id) is { } why)
                return Refusal.OfField(why.Code, "leftOn", why.Message);
            notes.Add(new("leftOn", LastDay.DescribeEffect(lastDay, db.Today)));
        }
        if (oldLeftOn < db.Today && form.LeftOn != oldLeftOn)
            await LastDay.ForgetSessions(person.Id, signIn, ct);
        db.Entry(person).Property(p => p.Version).OriginalValue = form.Version;
        db.Entry(person).State = EntityState.Modified;
        var changes = oldFields
            .Zip(await ListAuditedFields(person, db, ct))
            .Where(pair => pair.First != pair.Second)
            .Select(pair => $"，{pair.First.Name}由{pair.First.Value}改为{pair.Second.Value}");
        var audit = new AuditRecord("person.edit", "person", person.Id, $"修改人员{person.Name}{string.Concat(changes)}");
        await db.Commit(oldName == person.Name ? audit : audit.Publish(new PersonRenamed(person.Id, oldName, person.Name)), ct);
        await RenameAccounts(person, signIn, ct);
        return new Saved(person.Id, person.Version, notes);
    }

    [Signals("people")]
    private static async Task<Outcome<Saved>> AddAbsence([ById<RegistryDb>] Person person, AbsenceForm form, RegistryDb db, CancellationToken ct)
    {
        List<Refusal> faults = [];
        var reason = FormFields.ReadRequest(form, faults).Reason;
        if (form.Until < form.From)
            faults.Add("until", "结束日期早于开始日期。");
        if (faults.Join() is { } refusal)
            return refusal;
        var absence = new Absence
        {
            Id = NewId.Make(),
            PersonId = person.Id,
            Reason = reason,
            From = form.From,
            Until = form.Until,
        };
        db.Absences.Add(absence);
        await db.Commit(
            new AuditRecord("person.absence", "person", person.Id, $"登记{person.Name}{form.From:yyyy-MM-dd}至{form.Until:yyyy-MM-dd}不在岗")
            {
                Reason = reason,
            },
            ct
        );
        return new Saved(absence.Id, person.Version, []);
    }

    [Signals("people")]
    private static async Task<Refusal?> RemoveAbsence(string id, string absenceId, RegistryDb db, CancellationToken ct)
    {
        if (await db.Absences.SingleOrDefaultAsync(a => a.Id == absenceId && a.PersonId == id, ct) is not { } absence)
            return Refusal.NotFound;
        db.Absences.Remove(absence);
        await db.Commit(new AuditRecord("person.absence-removed", "person", id, $"撤销{absence.From:yyyy-MM-dd}起的不在岗登记"), ct);
        return null;
    }

    // Copies the person's name to the accounts, because histories and papers take the name from the account.
    private static async Task RenameAccounts(Person person, SignInDb db, CancellationToken ct)
    {
        foreach (var account in await db.Accounts.Where(a => a.PersonId == person.Id && a.DisplayName != person.Name).ToListAsync(ct))
        {
            account.DisplayName = person.Name;
            await db.Commit(new AuditRecord("account.rename", "account", account.Id, $"账号 {account.UserName} 的姓名随档案改为{person.Name}"), ct);
        }
    }

    // The fields whose changes the audit record describes. The telephone is left out, because it is shown only for a stated purpose.
    private static async Task<(string Name, string Value)[]> ListAuditedFields(Person person, RegistryDb db, CancellationToken ct) =>
        [
            ("姓名", person.Name),
            ("单位", await db.Organisations.Where(o => o.Id == person.OrganisationId).Select(o => o.ShortName).FirstOrDefaultAsync(ct) ?? "其他单位"),
            ("职务", person.JobTitle.Length > 0 ? person.JobTitle : "无"),
            ("法制审核资格", person.LegalStanding is { } standing ? $"{standing.InChinese()} {person.LegalProof}".TrimEnd() : "未登记"),
            ("离岗日期", person.LeftOn is { } day ? $"{day:yyyy-MM-dd}" : "无"),
        ];

    private static async Task ApplyForm(Form form, Person person, RegistryDb db, List<Refusal> faults, CancellationToken ct)
    {
        form = FormFields.ReadRequest(form, faults);
        person.Name = form.Name;
        person.JobTitle = form.JobTitle ?? "";
        person.LeftOn = form.LeftOn;
        person.Phone = form.Phone ?? person.Phone;
        if (form.LegalStanding is { } standing)
        {
            person.LegalStanding = standing;
            person.LegalProof = standing == LegalStanding.Unqualified ? null : form.LegalProof ?? "";
            if (person.LegalProof is "")
                faults.Add("legalProof", "请填写证书编号或从业证明。");
        }
        if (await db.Organisations.SingleOrDefaultAsync(o => o.Id == form.OrganisationId && !o.Closed, ct) is { } organisation)
            (person.OrganisationId, person.Division) = (organisation.Id, organisation.Division);
        else if (form.OrganisationId.Length > 0)
            faults.Add("organisationId", "请选择管辖范围内的单位。");
    }
}
