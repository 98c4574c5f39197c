using Qingjian.Registry.People;

namespace Qingjian.Registry.Staffing;

/// <summary>Finds the stored person and account that a row means: by certificate, by user name, then by name and unit. When in doubt, it adds a question to the
/// row.</summary>
internal sealed class PersonMatcher(StaffRoll roll)
{
    private static readonly PeopleFix[] SameOrOther = [new("是同一人", PeopleColumns.Same), new("是另一人", PeopleColumns.OtherPerson)];

    private readonly ILookup<string, Person> peopleByName = roll.People.Values.Where(roll.IsOwn).ToLookup(person => UserInput.NameKey(person.Name));
    private readonly ILookup<string, KnownAccount> unlinkedByName = roll
        .Accounts.Where(a => roll.IsUnlinked(a) && roll.IsOwn(a))
        .ToLookup(a => UserInput.NameKey(a.Name));
    private readonly ILookup<string, KnownAccount> accountsByPerson = roll.Accounts.ToLookup(account => account.PersonId);
    private readonly ILookup<string, KnownAccount> accountsByUserName = roll.Accounts.ToLookup(account => account.UserName, StringComparer.OrdinalIgnoreCase);
    private readonly ILookup<string, Certificate> certificatesByNumber = roll.Certificates.ToLookup(
        certificate => certificate.Number,
        StringComparer.OrdinalIgnoreCase
    );
    private readonly ILookup<string, Certificate> certificatesByPerson = roll.Certificates.ToLookup(certificate => certificate.PersonId);

    /// <param name="row">The row, with its unit already set.</param>
    /// <param name="isAlike">Whether a person matches the row's other details.</param>
    public void Find(PlannedRow row, Func<Person, bool> isAlike)
    {
        if (!MatchByCertificate(row) || !MatchByUserName(row) || (row.Stored is null && !MatchByName(row, isAlike)))
            return;
        if (row.Stored is { } stored && accountsByPerson[stored.Id].OrderBy(account => account.Disabled).FirstOrDefault() is { } storedAccount)
        {
            if (row.Account is { } namedAccount && namedAccount.PersonId != stored.Id)
                row.AddFault(PeopleColumns.UserName, $"{row.Name}的档案已关联账号{storedAccount.UserName}，不能再关联{namedAccount.UserName}。请清空登录名。");
            else if (row.Account is null && row.UserName.Length > 0)
                row.AddDoubt(PeopleColumns.UserName, $"已有账号{storedAccount.UserName}，沿用原账号，不另开{row.UserName}。");
            row.Account ??= storedAccount;
        }
        else if (row.Account is null && row.IsSame != false)
            MatchUnlinkedAccount(row);
        if (row.Account is { } found && !roll.People.ContainsKey(found.PersonId))
            row.AddDoubt(PeopleColumns.UserName, $"已有同名账号{found.UserName}，将关联到此人的档案；密码和已办事项不变。");
    }

    /// <summary>Rows that mean the same person, certificate or account are all held back, because the second would overwrite the first.</summary>
    public static void FlagDuplicates(IReadOnlyList<PlannedRow> rows)
    {
        foreach (var (same, places) in GroupDuplicates(rows, row => row.Number))
            same.ForEach(row => row.AddFault(PeopleColumns.Number, $"{places}的执法证号都是{row.Number}。一个证号只能属于一人，请改正，或删去重复的行。"));
        foreach (var (same, places) in GroupDuplicates(rows, row => row.UserName.ToUpperInvariant()))
            same.ForEach(row => row.AddFault(PeopleColumns.UserName, $"{places}的登录名都是{row.UserName}，请改正，或删去重复的行。"));
        foreach (var (same, places) in GroupDuplicates(rows, row => UserInput.NameKey(row.Name)))
            if (same.TrueForAll(row => row.IsSame == false))
                continue;
            else if (AreAllDistinct(same, row => row.Number) || AreAllDistinct(same, row => row.UserName))
                same.ForEach(row => row.AddDoubt(PeopleColumns.Name, $"{places}同名，证号或登录名不同，按不同的人登记。"));
            else
                same.ForEach(row =>
                    row.AddFault(
                        PeopleColumns.Namesake,
                        $"{places}都是“{same[0].Name}”。如为同一人，请仅保留一行，岗位合并填写。",
                        new PeopleFix("是不同的人", PeopleColumns.OtherPerson)
                    )
                );
        foreach (var (same, places) in GroupDuplicates(rows, row => row.Stored?.Id ?? "").Concat(GroupDuplicates(rows, row => row.Account?.Id ?? "")))
        foreach (var row in same.Where(row => row.IsGood))
            row.AddFault(PeopleColumns.Namesake, $"{places}都对应已登记的{row.Name}。请删去重复的行，或注明属于另一人的行。", SameOrOther[1]);

        static bool AreAllDistinct(List<PlannedRow> same, Func<PlannedRow, string> by) =>
            same.Select(by).Where(text => text.Length > 0).Distinct().Count() == same.Count;
    }

    private static IEnumerable<(List<PlannedRow> Same, string Places)> GroupDuplicates(IReadOnlyList<PlannedRow> rows, Func<PlannedRow, string> key) =>
        from row in rows
        group row by key(row) into same
        where same.Key.Length > 0 && same.Count() > 1
        select (same.ToList(), string.Join('、', same.Take(5).Select(row => row.Row.DescribePlace())) + (same.Count() > 5 ? "等" : ""));

    private bool MatchByCertificate(PlannedRow row)
    {
        if (certificatesByNumber[row.Number].FirstOrDefault() is not { } certificate)
            return true;
        var holder = roll.People[certificate.PersonId];
        if (!roll.IsOwn(holder) || UserInput.NameKey(holder.Name) != UserInput.NameKey(row.Name))
        {
            var holderText = roll.IsOwn(holder) ? $"{roll.Units[holder.OrganisationId].ShortName}的{holder.Name}" : "您管辖范围以外的人员";
            row.AddFault(PeopleColumns.Number, $"证号{row.Number}已经登记给{holderText}，请核对证号和姓名。");
            return false;
        }
        (row.Stored, row.StoredCertificate) = (holder, certificate);
        return true;
    }

    private bool MatchByUserName(PlannedRow row)
    {
        if (accountsByUserName[row.UserName].FirstOrDefault() is not { } account)
            return true;
        var owner = roll.People.GetValueOrDefault(account.PersonId);
        var belongsToPerson = owner is null ? roll.IsUnlinked(account) && roll.IsOwn(account) : roll.IsOwn(owner) && (row.Stored ?? owner) == owner;
        if (!belongsToPerson || UserInput.NameKey(owner?.Name ?? account.Name) != UserInput.NameKey(row.Name))
        {
            row.AddFault(PeopleColumns.UserName, $"登录名{row.UserName}已被使用，请更换。", new PeopleFix("自动生成", ""));
            return false;
        }
        (row.Account, row.Stored) = (account, owner ?? row.Stored);
        return true;
    }

    private bool MatchByName(PlannedRow row, Func<Person, bool> isAlike)
    {
        var namesakes = peopleByName[UserInput.NameKey(row.Name)].ToList();
        var inSameUnit = namesakes.FindAll(person => person.OrganisationId == row.Unit!.Id);
        if (row.IsSame == false)
        {
            // The same sheet may be imported again, and must not add the person twice.
            if (
                row.Number.Length == 0
                && row.UserName.Length == 0
                && inSameUnit.FindAll(person => isAlike(person) && !certificatesByPerson[person.Id].Any()) is [var earlierImport]
            )
                row.Stored = earlierImport;
            return true;
        }
        switch (inSameUnit.Count > 0 ? inSameUnit : namesakes)
        {
            case []:
                return true;
            case [var only]:
                var otherCertificate = row.Number.Length > 0 ? certificatesByPerson[only.Id].MaxBy(certificate => certificate.ValidTo) : null;
                if (row.IsSame == true || (inSameUnit.Count > 0 && otherCertificate is null))
                {
                    row.Stored = only;
                    return true;
                }
                var unit = roll.Units[only.OrganisationId].ShortName;
                row.AddFault(
                    PeopleColumns.Namesake,
                    $"名录中已有{unit}的{only.Name}{(otherCertificate is null ? "" : $"，证号是{otherCertificate.Number}")}。是否为调动或换证的同一人？",
                    SameOrOther
                );
                return false;
            default:
                row.AddFault(PeopleColumns.Namesake, $"名录中有{namesakes.Count}位{row.Name}。请填写其执法证号或登录名，以便区分。", SameOrOther[1]);
                return false;
        }
    }

    private void MatchUnlinkedAccount(PlannedRow row)
    {
        var found = unlinkedByName[UserInput.NameKey(row.Name)].Where(account => !account.Disabled).ToList();
        if (found is [var only])
        {
            var fits =
                row.UserName.Length == 0
                && roll.ListCurrentPosts(only.PersonId).All(post => post.OrganisationId is null || post.OrganisationId == row.Unit!.Id);
            if (fits || row.IsSame == true)
                row.Account = only;
            else
                row.AddFault(PeopleColumns.Namesake, $"已有名为{only.Name}的账号{only.UserName}，尚未关联档案。是否为此人的账号？", SameOrOther);
        }
        else if (found.Count > 1)
            row.AddFault(
                PeopleColumns.Namesake,
                $"已有{found.Count}个名为{row.Name}的账号（{string.Join('、', found.Select(account => account.UserName))}）。请将此人的账号填入登录名。",
                new PeopleFix("都不是此人的", PeopleColumns.OtherPerson)
            );
    }
}
