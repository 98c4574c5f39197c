using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Staffing;

/// <summary>Checks the rows of a sheet of people against the stored data and against one another. Writes nothing.</summary>
internal sealed class CheckPeople(StaffRoll roll, int warningDays)
{
    private const int UnitsOffered = 4;

    private readonly IReadOnlyList<TemplateColumn> columns = PeopleColumns.BuildColumns([]);
    private readonly PersonMatcher matcher = new(roll);

    public List<PlannedRow> Plan(IReadOnlyList<ImportRow> sheet)
    {
        var rows = sheet.Select(Plan).ToList();
        PersonMatcher.FlagDuplicates(rows);
        KeepAnAdministrator(rows);
        var names = new UserNames(roll.Accounts.Select(account => account.UserName).Concat(rows.Select(row => row.UserName)));
        foreach (var row in rows)
            row.UserName = row.Account?.UserName
                ?? (
                    !row.OpensAccount ? ""
                    : row.UserName.Length > 0 ? row.UserName
                    : names.ForPerson(row.Name)
                );
        return rows;
    }

    private PlannedRow Plan(ImportRow source)
    {
        var cells = new Cells(columns, source);
        var row = new PlannedRow(source)
        {
            Name = WithoutPadding(cells.ReadField<Person>(PeopleColumns.Name, nameof(Person.Name))),
            Number = CodeText.Normalise(cells.ReadField<Certificate>(PeopleColumns.Number, nameof(Certificate.Number), optional: true), out _),
            UserName = UserInput.ToHalfWidth(cells.Text(PeopleColumns.UserName)),
            IsSame = cells.Choice<bool?>(PeopleColumns.Namesake, [(PeopleColumns.Same, true), (PeopleColumns.OtherPerson, false)], null),
        };
        if (row.UserName.Length > 0 && UserNames.CheckUserName(row.UserName) is { } nameFault)
            row.AddFault(PeopleColumns.UserName, nameFault);
        var title = cells.ReadField<Person>(PeopleColumns.JobTitle, nameof(Person.JobTitle));
        var phone = cells.ReadField<Person>(PeopleColumns.Phone, nameof(Person.Phone));
        row.Unit = FindUnit(row, cells.Text(PeopleColumns.Unit));
        if (row is { Name.Length: > 0, Unit: not null })
            matcher.Find(row, person => person.JobTitle == title && person.Phone == phone);
        row.Person = BuildPerson(row, title, phone, cells.Day(PeopleColumns.LeftOn));
        ReadLegalStanding(row, row.Person, ReadProof(PeopleColumns.LegalNumber), ReadProof(PeopleColumns.LegalWork));
        row.Certificate = BuildCertificate(row, cells, cells.ReadField<Certificate>(PeopleColumns.Issuer, nameof(Certificate.Issuer)));
        var roles = ReadRoles(row, cells.Text(PeopleColumns.Posts), title);
        PlanPosts(row, roles);
        cells.ReportStored(PeopleColumns.Name, row.Name);
        if (row.Unit is { } unit && UserInput.NameKey(cells.Text(PeopleColumns.Unit)) != UserInput.NameKey(unit.ShortName))
            cells.ReportMatch(PeopleColumns.Unit, unit.Name);
        if (roles.Count > 0)
            cells.ReportStored(PeopleColumns.Posts, string.Join('、', roles.Select(PostWords.GetPostName)));
        if (phone.Length > 0)
            cells.ReportStored(PeopleColumns.Phone, phone);
        if (row.Number.Length > 0)
            cells.ReportStored(PeopleColumns.Number, row.Number);
        if (row.StoredCertificate is null)
            cells.ReportFilled(PeopleColumns.ValidFrom, row.Certificate?.ValidFrom, "没有单独填写；有效期中也无起始日期的，从今天起算。");
        row.Read = cells.ToCheckedRow(new Dictionary<string, string>(), () => Task.FromResult<AuditRecord?>(null));
        var faults = row.Read.Faults;
        row.Remarks.InsertRange(0, faults.Select(fault => new PeopleRemark(PeopleRemarkKind.Fault, columns[fault.Column].Title, fault.Message, [])));
        return row;

        string ReadProof(string column) => cells.ReadField<Person>(column, nameof(Person.LegalProof));
    }

    private void KeepAnAdministrator(List<PlannedRow> rows)
    {
        var leaving = rows.FindAll(row => row.Person!.LeftOn is not null && roll.Administrators.Any(post => post.PersonId == row.Person.Id));
        if (LastAdministrator.CheckMayEnd(roll.Administrators, post => leaving.Exists(row => row.Person!.Id == post.PersonId)) is { } why)
            leaving.ForEach(row => row.AddFault(PeopleColumns.LeftOn, why.Message));
    }

    // Lists pad names of two characters: 王　芳.
    private static string WithoutPadding(string name) => name.Any(char.IsAsciiLetter) ? name : string.Concat(name.Where(symbol => !char.IsWhiteSpace(symbol)));

    private Organisation? FindUnit(PlannedRow row, string typed)
    {
        var (key, units) = (UserInput.NameKey(typed), roll.OwnUnits);
        if (key.Length == 0 && PeopleColumns.FindOnlyAgency(units) is { } sole)
            return sole;
        var named = units.Where(unit => UserInput.NameKey(unit.Name) == key).ToList();
        if ((named.Count > 0 ? named : [.. units.Where(unit => UserInput.NameKey(unit.ShortName) == key)]) is [var only])
            return only;
        if (key.Length > 2 && units.Where(unit => UserInput.NameKey(unit.Name).EndsWith(key, StringComparison.Ordinal)).ToList() is [var suffixMatch])
        {
            row.Note(PeopleColumns.Unit, $"“{typed}”按{suffixMatch.Name}登记。");
            return suffixMatch;
        }
        var nearest = units.OrderByDescending(unit => key.Intersect(unit.ShortName).Count() * 2 + key.Intersect(unit.Name).Count()).Take(UnitsOffered);
        row.AddFault(
            PeopleColumns.Unit,
            key.Length == 0 ? "请填写单位。" : $"不能确定“{typed}”是哪个已登记的机构。请选择，或先登记该机构。",
            nearest.Select(unit => new PeopleFix(unit.ShortName, unit.Name))
        );
        return null;
    }

    // An empty cell keeps the stored value.
    private Person BuildPerson(PlannedRow row, string title, string phone, DateOnly? last)
    {
        var stored = row.Stored;
        var person = new Person
        {
            // A new person takes the person id of the existing account, so the account's past actions become that person's.
            Id = stored?.Id ?? row.Account?.PersonId ?? NewId.Make(),
            Name = stored?.Name ?? row.Name,
            OrganisationId = row.Unit?.Id ?? "",
            Division = row.Unit?.Division ?? "",
            JobTitle = title.Length > 0 ? title : stored?.JobTitle ?? "",
            Phone = phone.Length > 0 ? phone : stored?.Phone ?? "",
            LegalStanding = stored?.LegalStanding,
            LegalProof = stored?.LegalProof,
            LeftOn = last ?? stored?.LeftOn,
            Since = stored?.Since ?? default,
            Version = stored?.Version ?? 0,
        };
        if (last is { } day && day != stored?.LeftOn)
            row.AddDoubt(PeopleColumns.LeftOn, LastDay.DescribeEffect(day, roll.Today));
        if (stored is null)
            return person;
        row.Note(PeopleColumns.Name, "名录中已有此人，并入原档案。");
        if (stored.LeftOn < roll.Today && last != stored.LeftOn)
            row.AddFault(PeopleColumns.Name, $"档案登记此人已于{BeijingTime.InChinese(stored.LeftOn.Value)}离岗。如重新上岗，请先在其档案中清除离岗日期。");
        if (stored.OrganisationId != person.OrganisationId)
            row.AddDoubt(PeopleColumns.Unit, $"单位由{roll.Units[stored.OrganisationId].ShortName}改为{row.Unit!.ShortName}；原来的岗位请到“账号与岗位”结束。");
        if (stored.JobTitle.Length > 0 && stored.JobTitle != person.JobTitle)
            row.AddDoubt(PeopleColumns.JobTitle, $"职务由{stored.JobTitle}改为{title}。");
        if (stored.Phone.Length > 0 && stored.Phone != person.Phone)
            row.AddDoubt(PeopleColumns.Phone, "电话与档案不同，以名单为准。");
        return person;
    }

    private static void ReadLegalStanding(PlannedRow row, Person person, string number, string work)
    {
        if (UserInput.Flag(number) != false && (UserInput.Flag(number) == true || !number.Any(char.IsDigit)))
            row.AddFault(PeopleColumns.LegalNumber, $"“{number}”不是证书编号。请填写法律职业资格证书的编号，没有的留空。");
        else if (UserInput.Flag(number) is null)
            (person.LegalStanding, person.LegalProof) = (LegalStanding.Certified, number);
        else if (UserInput.Flag(work) == true)
            row.AddFault(PeopleColumns.LegalWork, "请填写证明的名称，如任命文件的文号。");
        else if (UserInput.Flag(work) is null && person.LegalStanding != LegalStanding.Certified)
            (person.LegalStanding, person.LegalProof) = (LegalStanding.Experienced, work);
    }

    private Certificate? BuildCertificate(PlannedRow row, Cells cells, string issuer)
    {
        var (from, to) = ReadValidity(cells);
        if (row.Number.Length == 0)
        {
            if (to is not null)
                cells.AddFault(PeopleColumns.Number, "已填写有效期，请同时填写执法证号。");
            return null;
        }
        var stored = row.StoredCertificate;
        if ((to ?? stored?.ValidTo) is not { } last)
        {
            cells.AddFault(PeopleColumns.ValidTo, "已填写执法证号，请同时填写有效期的最后一天。");
            return null;
        }
        var typed = cells.Text(PeopleColumns.ValidTo);
        if (to is not null && (UserInput.ReadEndOfMonth(typed) is not null || UserInput.ReadMonths(typed) is not null))
            row.Note(PeopleColumns.ValidTo, $"“{typed}”按有效期至{BeijingTime.InChinese(last)}登记。");
        var first = from ?? stored?.ValidFrom ?? (last < roll.Today ? last : roll.Today);
        if (last < first)
            cells.AddFault(PeopleColumns.ValidTo, "有效期止日早于起日。");
        if (stored is not null && (stored.ValidFrom, stored.ValidTo) != (first, last))
            row.AddDoubt(PeopleColumns.ValidTo, $"档案中的有效期是{stored.ValidFrom:yyyy-MM-dd}至{stored.ValidTo:yyyy-MM-dd}，以名单为准。");
        var certificate = new Certificate
        {
            Id = stored?.Id ?? NewId.Make(),
            PersonId = row.Person!.Id,
            Number = stored?.Number ?? row.Number,
            Issuer = issuer.Length > 0 ? issuer : stored?.Issuer ?? "",
            Area = stored?.Area ?? row.Person.Division,
            ValidFrom = first,
            ValidTo = last,
            SuspendedFrom = stored?.SuspendedFrom,
            SuspendedTo = stored?.SuspendedTo,
            RevokedOn = stored?.RevokedOn,
            Since = stored?.Since ?? default,
            Version = stored?.Version ?? 0,
        };
        var doubt = certificate.StateOn(roll.Today, warningDays) switch
        {
            CertificateState.Valid => null,
            CertificateState.Expiring => $"执法证{BeijingTime.InChinese(last)}到期，请及时换证。",
            CertificateState.Expired => "执法证已过期，换证前不能承办。",
            CertificateState.NotYetValid => $"执法证{BeijingTime.InChinese(first)}起生效，此前不能承办。",
            _ => "档案登记此证已暂扣或吊销，不能承办。",
        };
        if (doubt is not null)
            row.AddDoubt(PeopleColumns.ValidTo, doubt);
        return certificate;
    }

    // One cell may contain both the first and the last day.
    private static (DateOnly? From, DateOnly? To) ReadValidity(Cells cells)
    {
        var from = cells.StartOfTerm(PeopleColumns.ValidTo) ?? cells.Day(PeopleColumns.ValidFrom);
        return (from, cells.EndOfTerm(PeopleColumns.ValidTo, from));
    }

    private List<Role> ReadRoles(PlannedRow row, string typed, string title)
    {
        var words = PostWords.Split(typed);
        // The administrator of a small office who is new to the register also gets the posts for daily work, like any colleague.
        var onlyAdministers =
            roll.SmallOffice && row.Stored is null && roll.ListCurrentPosts(row.Account?.PersonId).All(post => Accounts.Administrators.Contains(post.Role));
        // An empty cell keeps the stored posts, and a stored person without an account stays without one.
        if (words is [PostWords.NoAccount] || (words.Length == 0 && !onlyAdministers && (row.Account is not null || row.Stored is not null)))
            return [];
        if (words.Length == 0)
            return InferRolesFromTitle(row, title);
        var roles = new List<Role>();
        foreach (var word in words.Distinct())
            if (PostWords.FindByName(word) is { } namedRole)
                roles.Add(namedRole);
            else if (PostWords.FindByJobTitle(word) is { } impliedRole)
            {
                roles.Add(impliedRole);
                row.Note(PeopleColumns.Posts, $"“{word}”按岗位“{PostWords.GetPostName(impliedRole)}”登记。");
            }
            else
                row.AddFault(
                    PeopleColumns.Posts,
                    $"请选择“{word}”对应的岗位。",
                    PostWords.Words.Select(post => new PeopleFix(post, string.Join('、', words.Select(each => each == word ? post : each))))
                );
        return [.. roles.Distinct()];
    }

    private static List<Role> InferRolesFromTitle(PlannedRow row, string title)
    {
        var roles = PostWords.Split(title).Select(word => PostWords.FindByName(word) ?? PostWords.FindByJobTitle(word)).OfType<Role>().Distinct().ToList();
        if (roles.Count > 0)
            row.AddDoubt(PeopleColumns.Posts, $"未填写岗位，按职务“{title}”登记为{string.Join('、', roles.Select(PostWords.GetPostName))}。");
        else
            row.AddFault(
                PeopleColumns.Posts,
                $"请为{(row.Number.Length > 0 ? "有" : "没有")}执法证的{(title.Length > 0 ? $"“{title}”" : "人员")}选择岗位。",
                PostWords.Words.Append(PostWords.NoAccount).Select(post => new PeopleFix(post, post))
            );
        return roles;
    }

    // The sheet adds posts and ends none.
    private void PlanPosts(PlannedRow row, List<Role> roles)
    {
        var (person, account) = (row.Person!, row.Account);
        // Whoever has left gets no account and no post.
        if (person.LeftOn < roll.Today)
            return;
        var heldPosts = roll.ListCurrentPosts(account?.PersonId).ToList();
        row.Roles.AddRange(
            roles.Where(role =>
                !heldPosts.Exists(post =>
                    post.Role == role && post.Until is null && person.Division.StartsWith(DivisionScope.Prefix(post.Division), StringComparison.Ordinal)
                )
            )
        );
        List<Role> heldRoles = [.. heldPosts.Select(post => post.Role)];
        var isNamesake = Accounts.IsNamesake(roll.Reader, person.Id, person.Name);
        row.Waiting.AddRange(
            row.Roles.Where(
                (role, at) =>
                    Accounts.MixesAdministratorRole([.. heldRoles, .. row.Roles.Take(at + 1)]) || (isNamesake && Accounts.RolesNeedingPerson.Contains(role))
            )
        );
        if (Accounts.CheckRoleSeparation([.. heldRoles, .. roles], roll.SmallOffice) is { } why)
            row.AddFault(PeopleColumns.Posts, why.Message);
        else if (row.Waiting.Count > 0)
            row.AddDoubt(
                PeopleColumns.Posts,
                $"{(isNamesake ? "此人与您同名" : "此人是管理员")}，{string.Join('、', row.Waiting.Select(PostWords.GetPostName))}岗位经局领导批准后才生效；导入后会出现在局领导的待办中。"
            );
        else if (row.Unit is { } unit && row.Roles.Exists(Accounts.Administrators.Contains))
        {
            if (roll.AllUnitsLieIn(unit.Division))
                row.Note(PeopleColumns.Unit, "该管理员的管理范围与您相同。");
            else
                row.AddDoubt(PeopleColumns.Unit, $"该管理员仅管理{unit.ShortName}的辖区。如需管理整个系统，单位请填写最高一级的机构。");
        }
        if (account is not null && row.Roles.Count > 0 && !roll.IsOwn(account))
            row.AddFault(PeopleColumns.Posts, "此人在您的管辖范围以外也有岗位，请由上级的安全管理员授予岗位。");
        if (account is { Disabled: true })
            row.AddDoubt(PeopleColumns.UserName, $"账号{account.UserName}已停用，请到“账号与岗位”启用。");
        if (roles.Contains(Role.EnforcementOfficer) && row.Number.Length == 0 && roll.Certificates.All(certificate => certificate.PersonId != person.Id))
            row.AddDoubt(PeopleColumns.Number, "没有执法证，不能承办任务和案件。");
        if (roles.Contains(Role.LegalReviewer) && person.LegalStanding is null or LegalStanding.Unqualified)
            row.AddDoubt(PeopleColumns.LegalNumber, "未登记法律职业资格或此前的从业证明，不能进行法制审核。");
        if (roles.Contains(Role.LegalReviewer) && roles.Contains(Role.CaseReviewer))
            row.AddDoubt(PeopleColumns.Posts, "同一案件的审查和法制审核不能是同一人。");
    }
}
