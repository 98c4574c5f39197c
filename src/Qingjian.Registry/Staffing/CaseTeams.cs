using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Office;

namespace Qingjian.Registry.Staffing;

/// <summary>Who covers each part of a case in each unit: for the page of people, the opening guide and its trial case.</summary>
internal sealed class CaseTeams(
    RegistryDb db,
    SignInDb signIn,
    IAssignmentBars bars,
    IHeadTitles heads,
    IOfficeSettings office,
    IOptions<RegistryOptions> options
) : ICaseTeams, IOpeningSource
{
    private const string Page = "/opening/people",
        ImportLabel = "导入人员名单";

    // The stage at which a case first needs each part, and why.
    private static readonly (CasePart Part, TrialStage Stops, string Why)[] PartNeeds =
    [
        (CasePart.Dispatch, TrialStage.Clue, "须有执法负责人研判线索、派发检查。"),
        (CasePart.Investigation, TrialStage.Inspection, "检查和调查须有两名执法证有效的执法人员（行政处罚法第四十二条）。"),
        (CasePart.Decision, TrialStage.Filing, "立案和处罚决定须由一名未参与调查、审查的局领导批准。"),
        (CasePart.Review, TrialStage.Review, "案件须由承办人以外的人员审查（生态环境行政处罚办法第三十八条）。"),
        (
            CasePart.LegalReview,
            TrialStage.LegalReview,
            "经过听证、罚款较大等案件须经法制审核。审核人不能是本案的承办人、审查人，并须登记资格（行政处罚法第五十八条）。"
        ),
        (CasePart.Hearing, TrialStage.Notice, "当事人要求听证的，由有法制审核岗位、不是本案调查人员的人组织（行政处罚法第六十四条）。"),
        (CasePart.Discussion, TrialStage.Decision, "重大案件须有两名以上负责人集体讨论。请将副局长列入名单，岗位填“不开账号”即可。"),
    ];

    // Work beside cases without which the opening cannot be finished.
    private static readonly (Permission Duty, string Title, string Why)[] NonCaseWork =
    [
        (Permission.ManageMonitors, "无人维护排放口和数采仪", "请为一名人员添加“监控中心”岗位，可以由执法人员兼任。"),
        (Permission.ManageSettings, "尚无系统管理员", "服务器、备份和设置由系统管理员办理；登记在最高一级的机构。如人员不足，可以由局领导允许管理员兼任。"),
        (Permission.ReadAudit, "尚无审计管理员", "审计记录只有审计管理员能查看；登记在最高一级的机构。如人员不足，可以由局领导允许管理员兼任。"),
    ];

    public int WarningDays => options.Value.CertificateWarningDays;

    public Task<StaffRoll> LoadRoll(CancellationToken ct) => StaffRoll.Read(db, signIn, bars, ct);

    /// <summary>Each bureau and branch, and each team of an area that has neither.</summary>
    public List<CaseCover.UnitView> AssessUnits(StaffRoll roll, IReadOnlyList<CaseCover.Member> members) =>
        [
            .. from unit in roll.OwnUnits
            where
                unit.Kind is OrganisationKind.Bureau or OrganisationKind.Branch
                || (unit.Kind == OrganisationKind.Team && roll.OwnUnits.First(other => other.Division == unit.Division) == unit)
            select CaseCover.Of(unit, members, roll.Today, WarningDays),
        ];

    /// <summary>Everybody who can sign in for the bureau, and its heads who cannot, as they will be once the valid ones of these rows are imported.</summary>
    public List<CaseCover.Member> ListMembers(StaffRoll roll, IEnumerable<PlannedRow> rows)
    {
        var good = rows.Where(row => row.IsGood).ToList();
        var certificates = roll.Certificates.ToLookup(certificate => certificate.PersonId);
        var plannedPersonIds = good.Select(row => row.Account?.PersonId).ToHashSet();
        var storedMembers =
            from account in roll
                .Accounts.Where(account => !account.Disabled && !plannedPersonIds.Contains(account.PersonId))
                .DistinctBy(account => account.PersonId)
            let person = roll.People.GetValueOrDefault(account.PersonId)
            select new CaseCover.Member(
                person?.Name ?? account.Name,
                person,
                person is null ? null : roll.Units[person.OrganisationId],
                [.. certificates[account.PersonId]],
                [.. ListSeats(account)],
                roll.Barred.GetValueOrDefault(account.PersonId)
            );
        var importedMembers =
            from row in good
            where row.Account is not { Disabled: true }
            select new CaseCover.Member(
                row.Name,
                row.Person,
                row.Unit,
                [
                    .. certificates[row.Person!.Id].Where(certificate => certificate != row.StoredCertificate),
                    .. row.Certificate is { } own ? [own] : Array.Empty<People.Certificate>(),
                ],
                [
                    .. ListSeats(row.Account),
                    .. row.Roles.Select(role => new CaseCover.Seat(role, row.Unit!.Division, roll.Today, Until: null, Fresh: true, row.Waiting.Contains(role))),
                ],
                roll.Barred.GetValueOrDefault(row.Person!.Id)
            );
        var known = storedMembers.Concat(importedMembers).ToList();
        var others =
            from person in roll.People.Values.ExceptBy(known.Select(member => member.Person?.Id), person => person.Id)
            select new CaseCover.Member(person.Name, person, roll.Units[person.OrganisationId], [], [], Barred: null);
        return
        [
            .. known
                .Concat(others)
                .Select(member =>
                    member with
                    {
                        IsHead = member is { Person: { } person, Unit: { } unit } && heads.IsHeadTitle(unit.Kind, person.JobTitle, roll.Today),
                    }
                )
                .Where(member => member.Seats.Count > 0 || member.IsHead),
        ];

        IEnumerable<CaseCover.Seat> ListSeats(KnownAccount? account) =>
            roll.ListCurrentPosts(account?.PersonId)
                .Where(post => PostWords.IsStaffRole(post.Role))
                .Select(post => new CaseCover.Seat(
                    post.Role,
                    post.Division,
                    post.AskedFrom ?? post.Since,
                    post.Until,
                    Fresh: false,
                    post.AskedFrom is not null
                ));
    }

    /// <summary>The work other than cases that none of these people does in the caller's area.</summary>
    public async Task<List<OpeningLack>> ListUnstaffedWork(StaffRoll roll, IReadOnlyList<CaseCover.Member> members, CancellationToken ct)
    {
        // An administrator of one county does not count for the whole area.
        var seats = members
            .SelectMany(member => member.Seats)
            .Where(seat =>
                roll.AllUnitsLieIn(seat.Division)
                || (!Accounts.Administrators.Contains(seat.Role) && seat.Division.StartsWith(roll.Scope, StringComparison.Ordinal))
            );
        var permissions = seats.Where(seat => !seat.Unapproved).SelectMany(seat => Permissions.Of(seat.Role)).ToHashSet();
        if (await office.HasNoLoggers(ct))
            permissions.Add(Permission.ManageMonitors);
        return
        [
            .. NonCaseWork
                .Where(work => !permissions.Contains(work.Duty))
                .Select(work => new OpeningLack(work.Title, work.Why, ImportLabel, Page, Permission.ManagePeople)),
        ];
    }

    /// <summary>How many accounts of the caller's area hold a post that needs a registered person, but are not linked to one.</summary>
    public static int CountUnlinkedAccounts(StaffRoll roll, IEnumerable<PlannedRow> rows) =>
        roll
            .Accounts.Except(rows.Where(row => row.IsGood).Select(row => row.Account).OfType<KnownAccount>())
            .Count(account =>
                !account.Disabled
                && !roll.People.ContainsKey(account.PersonId)
                && roll.IsOwn(account)
                && roll.ListCurrentPosts(account.PersonId).Any(post => Accounts.RolesNeedingPerson.Contains(post.Role))
            );

    public async Task<CaseTeam?> FindBest(CancellationToken ct)
    {
        var roll = await LoadRoll(ct);
        if (PickBestUnit(AssessUnits(roll, ListMembers(roll, []))) is not { } unit)
            return null;
        return new(unit.ShortName, unit.Division, Enum.GetValues<TrialStage>().ToDictionary(stage => stage, ListChosenNames), unit.LastDay);

        IReadOnlyList<string> ListChosenNames(TrialStage stage) =>
            [.. unit.Parts.Single(part => part.Part == PartOf(stage)).Holders.Where(holder => holder.Chosen).Select(holder => holder.Name)];
    }

    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var roll = await LoadRoll(ct);
        var members = ListMembers(roll, []);
        var units = AssessUnits(roll, members);
        var best = PickBestUnit(units);
        // The first case can be handled by the unit with the fewest gaps, so only that unit's gaps block it.
        List<OpeningLack> lacks =
        [
            .. from need in PartNeeds
            let part = best?.Parts.Single(each => each.Part == need.Part)
            where part is not { Missing: 0 }
            let unitPrefix = units.Count > 1 && best!.People > 0 ? $"{best.ShortName}的" : ""
            let unapprovedHolder = part?.Holders.FirstOrDefault(holder => holder.Why == CaseCover.Unapproved)
            let gap = part?.Holders.Any(holder => holder.Chosen) == true ? "还缺一人" : "没有人"
            let lack = unapprovedHolder is null
                ? new OpeningLack(
                    $"{unitPrefix}{need.Part.InChinese()}{gap}",
                    need.Why,
                    part?.Holders.Count > 0 ? "补上缺的人" : ImportLabel,
                    Page,
                    Permission.ManagePeople
                )
                : new OpeningLack(
                    $"{unapprovedHolder.Name}担任{part.Post}，待局领导批准",
                    "局领导登录后在待办中批准，岗位才生效。",
                    "去批准",
                    SmallOffice.Page,
                    Permission.DecideCases
                )
            select CaseCover.IsOnlyLarge(need.Part)
                ? lack with
                {
                    StopsLarge = need.Stops,
                }
                : lack with
                {
                    Stops = need.Stops,
                    AlsoStops = [.. Enum.GetValues<TrialStage>().Where(stage => stage > need.Stops && PartOf(stage) == need.Part)],
                },
        ];
        // One post that awaits approval may be needed for two parts.
        lacks = [.. lacks.DistinctBy(lack => lack.Title)];
        if (best is { Missing: 0 } && units.FindAll(unit => unit.Missing > 0) is { Count: > 0 } others)
            lacks.Add(
                new(
                    $"{others.Count}个单位还不能独立办案",
                    $"{FormatUnitNames(others)}的案件有环节缺少办理人员。",
                    "查看缺少的岗位",
                    Page,
                    Permission.ManagePeople
                )
            );
        if (units.Where(unit => unit.LastDay is not null).MinBy(unit => unit.LastDay) is { LastDay: { } last } firstToLapse)
            lacks.Add(
                new(
                    $"{firstToLapse.ShortName}只能办案到{BeijingTime.InChinese(last)}",
                    "此后有执法证到期或有人离岗，人数不足。",
                    "查看人员",
                    Page,
                    Permission.ManagePeople
                )
            );
        if (CountUnlinkedAccounts(roll, []) is > 0 and var unlinkedCount)
            lacks.Add(
                new($"{unlinkedCount}个账号未关联人员档案", "派给本人的任务无法发送到这些账号。", "关联人员", "/accounts?state=loose", Permission.ManagePeople)
            );
        lacks.AddRange(await ListUnstaffedWork(roll, members, ct));
        // The people of a higher unit can handle the cases of a branch that has nobody. That does not make it a unit that handles cases.
        var readyCount = units.Count(unit => unit.Missing == 0 && (unit.People > 0 || unit == best));
        var summary =
            readyCount > 0
                ? $"{members.Count(member => member.Seats.Count > 0)}人有账号，{readyCount}个单位能办{(lacks.Exists(lack => lack.StopsLarge is not null) ? "一般案件" : "案")}"
                : "";
        return [new(OpeningStep.People, readyCount, units.Count, "个单位", summary, Page, Permission.ManagePeople, lacks)];

        static string FormatUnitNames(List<CaseCover.UnitView> units) =>
            string.Join('、', units.Take(3).Select(unit => unit.ShortName)) + (units.Count > 3 ? "等" : "");
    }

    private static CaseCover.UnitView? PickBestUnit(List<CaseCover.UnitView> units) =>
        units.OrderBy(unit => unit.Missing).ThenBy(unit => unit.Parts.Sum(part => part.Missing)).ThenByDescending(unit => unit.People).FirstOrDefault();

    private static CasePart PartOf(TrialStage stage) =>
        stage switch
        {
            TrialStage.Clue or TrialStage.Service => CasePart.Dispatch,
            TrialStage.Filing or TrialStage.Decision => CasePart.Decision,
            TrialStage.Review => CasePart.Review,
            TrialStage.LegalReview => CasePart.LegalReview,
            _ => CasePart.Investigation,
        };
}
