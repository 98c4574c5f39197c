using Qingjian.Registry.People;

namespace Qingjian.Registry.Staffing;

/// <summary>Finds the stored person and account that a row means: by certificate, by user name, then by name and unit. When in doubt, it adds a question to the
/// row.</summary>
internal sealed class WhoIsMeant(StaffRoll roll)
{
    private static readonly PeopleFix[] SameOrOther = [new("是同一人", PeopleColumns.Same), new("是另一人", PeopleColumns.Other)];

    private readonly ILookup<string, Person> people = roll.People.Values.Where(roll.IsOwn).ToLookup(person => UserInput.NameKey(person.Name));
    private readonly ILookup<string, KnownAccount> loose = roll.Accounts.Where(a => roll.IsLoose(a) && roll.IsOwn(a)).ToLookup(a => UserInput.NameKey(a.Name));
    private readonly ILookup<string, KnownAccount> accounts = roll.Accounts.ToLookup(account => account.PersonId);
    private readonly ILookup<string, KnownAccount> userNames = roll.Accounts.ToLookup(account => account.UserName, StringComparer.OrdinalIgnoreCase);
    private readonly ILookup<string, Certificate> numbers = roll.Certificates.ToLookup(certificate => certificate.Number, StringComparer.OrdinalIgnoreCase);
    private readonly ILookup<string, Certificate> certificates = roll.Certificates.ToLookup(certificate => certificate.PersonId);

    /// <param name="row">The row, with its unit already set.</param>
    /// <param name="isAlike">Whether a person matches the row's other details.</param>
    public void Find(PlannedRow row, Func<Person, bool> isAlike)
    {
        if (!ByCertificate(row) || !ByUserName(row) || (row.Stored is null && !ByName(row, isAlike)))
            return;
        if (row.Stored is { } stored && accounts[stored.Id].OrderBy(account => account.Disabled).FirstOrDefault() is { } his)
        {
            if (row.Account is { } named && named.PersonId != stored.Id)
                row.Fault(PeopleColumns.UserName, $"{row.Name}的档案已经连着账号{his.UserName}，不能再连{named.UserName}。请清空登录名。");
            else if (row.Account is null && row.UserName.Length > 0)
                row.Doubt(PeopleColumns.UserName, $"已有账号{his.UserName}，沿用原账号，不另开{row.UserName}。");
            row.Account ??= his;
        }
        else if (row.Account is null && row.IsSame != false)
            LooseAccount(row);
        if (row.Account is { } found && !roll.People.ContainsKey(found.PersonId))
            row.Doubt(PeopleColumns.UserName, $"已有同名账号{found.UserName}，连到此人的档案；口令和办过的事不变。");
    }

    /// <summary>Rows that mean the same person, certificate or account are all held back, because the second would overwrite the first.</summary>
    public static void Doubles(IReadOnlyList<PlannedRow> rows)
    {
        foreach (var (same, places) in Twice(rows, row => row.Number))
            same.ForEach(row => row.Fault(PeopleColumns.Number, $"{places}的执法证号都是{row.Number}。一个证号只能属于一人，请改正，或者删去重复的行。"));
        foreach (var (same, places) in Twice(rows, row => row.UserName.ToUpperInvariant()))
            same.ForEach(row => row.Fault(PeopleColumns.UserName, $"{places}的登录名都是{row.UserName}，请改正，或者删去重复的行。"));
        foreach (var (same, places) in Twice(rows, row => UserInput.NameKey(row.Name)))
            if (same.TrueForAll(row => row.IsSame == false))
                continue;
            else if (Differ(same, row => row.Number) || Differ(same, row => row.UserName))
                same.ForEach(row => row.Doubt(PeopleColumns.Name, $"{places}同名，证号或者登录名不同，按不同的人登记。"));
            else
                same.ForEach(row =>
                    row.Fault(
                        PeopleColumns.Namesake,
                        $"{places}都是“{same[0].Name}”。是同一人的，请只留一行，岗位写在一起。",
                        new PeopleFix("是不同的人", PeopleColumns.Other)
                    )
                );
        foreach (var (same, places) in Twice(rows, row => row.Stored?.Id ?? "").Concat(Twice(rows, row => row.Account?.Id ?? "")))
        foreach (var row in same.Where(row => row.IsGood))
            row.Fault(PeopleColumns.Namesake, $"{places}都对应已登记的{row.Name}。请删去重复的行，或者指明哪一行是另一人。", SameOrOther[1]);

        static bool Differ(List<PlannedRow> same, Func<PlannedRow, string> by) =>
            same.Select(by).Where(text => text.Length > 0).Distinct().Count() == same.Count;
    }

    private static IEnumerable<(List<PlannedRow> Same, string Places)> Twice(IReadOnlyList<PlannedRow> rows, Func<PlannedRow, string> key) =>
        from row in rows
        group row by key(row) into same
        where same.Key.Length > 0 && same.Count() > 1
        select (same.ToList(), string.Join('、', same.Take(5).Select(row => row.Row.Place())) + (same.Count() > 5 ? "等" : ""));

    private bool ByCertificate(PlannedRow row)
    {
        if (numbers[row.Number].FirstOrDefault() is not { } certificate)
            return true;
        var holder = roll.People[certificate.PersonId];
        if (!roll.IsOwn(holder) || UserInput.NameKey(holder.Name) != UserInput.NameKey(row.Name))
        {
            var whose = roll.IsOwn(holder) ? $"{roll.Units[holder.OrganisationId].ShortName}的{holder.Name}" : "您管辖范围以外的人员";
            row.Fault(PeopleColumns.Number, $"证号{row.Number}已经登记给{whose}，请核对证号和姓名。");
            return false;
        }
        (row.Stored, row.StoredCertificate) = (holder, certificate);
        return true;
    }

    private bool ByUserName(PlannedRow row)
    {
        if (userNames[row.UserName].FirstOrDefault() is not { } account)
            return true;
        var owner = roll.People.GetValueOrDefault(account.PersonId);
        var isHis = owner is null ? roll.IsLoose(account) && roll.IsOwn(account) : roll.IsOwn(owner) && (row.Stored ?? owner) == owner;
        if (!isHis || UserInput.NameKey(owner?.Name ?? account.Name) != UserInput.NameKey(row.Name))
        {
            row.Fault(PeopleColumns.UserName, $"登录名{row.UserName}已有别人使用，请换一个。", new PeopleFix("自动生成", ""));
            return false;
        }
        (row.Account, row.Stored) = (account, owner ?? row.Stored);
        return true;
    }

    private bool ByName(PlannedRow row, Func<Person, bool> isAlike)
    {
        var namesakes = people[UserInput.NameKey(row.Name)].ToList();
        var here = namesakes.FindAll(person => person.OrganisationId == row.Unit!.Id);
        if (row.IsSame == false)
        {
            // The same sheet may be imported again, and must not add the person twice.
            if (row.Number.Length == 0 && row.UserName.Length == 0 && here.FindAll(person => isAlike(person) && !certificates[person.Id].Any()) is [var again])
                row.Stored = again;
            return true;
        }
        switch (here.Count > 0 ? here : namesakes)
        {
            case []:
                return true;
            case [var only]:
                var other = row.Number.Length > 0 ? certificates[only.Id].MaxBy(certificate => certificate.ValidTo) : null;
                if (row.IsSame == true || (here.Count > 0 && other is null))
                {
                    row.Stored = only;
                    return true;
                }
                var unit = roll.Units[only.OrganisationId].ShortName;
                row.Fault(
                    PeopleColumns.Namesake,
                    $"名录里已有{unit}的{only.Name}{(other is null ? "" : $"，证号是{other.Number}")}。是调动、换证的同一人吗？",
                    SameOrOther
                );
                return false;
            default:
                row.Fault(PeopleColumns.Namesake, $"名录里有{namesakes.Count}位{row.Name}。请填写其执法证号或者登录名，指明是哪一位。", SameOrOther[1]);
                return false;
        }
    }

    private void LooseAccount(PlannedRow row)
    {
        var found = loose[UserInput.NameKey(row.Name)].Where(account => !account.Disabled).ToList();
        if (found is [var only])
        {
            var fits = row.UserName.Length == 0 && roll.PostsOf(only.PersonId).All(post => post.OrganisationId is null || post.OrganisationId == row.Unit!.Id);
            if (fits || row.IsSame == true)
                row.Account = only;
            else
                row.Fault(PeopleColumns.Namesake, $"已有一个叫{only.Name}的账号{only.UserName}，还没有连到档案。是此人的吗？", SameOrOther);
        }
        else if (found.Count > 1)
            row.Fault(
                PeopleColumns.Namesake,
                $"已有{found.Count}个叫{row.Name}的账号（{string.Join('、', found.Select(account => account.UserName))}）。请把此人的填入登录名。",
                new PeopleFix("都不是此人的", PeopleColumns.Other)
            );
    }
}
