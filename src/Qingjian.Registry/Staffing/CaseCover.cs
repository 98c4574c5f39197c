using Qingjian.Registry.Contract;
using Qingjian.Registry.People;

namespace Qingjian.Registry.Staffing;

/// <summary>The parts of a case that need people of their own.</summary>
internal enum CasePart
{
    [Label("派发检查")]
    Dispatch,

    [Label("调查取证")]
    Investigation,

    [Label("案件审查")]
    Review,

    [Label("法制审核")]
    LegalReview,

    [Label("审批和决定")]
    Decision,

    [Label("听证")]
    Hearing,

    [Label("集体讨论")]
    Discussion,
}

/// <summary>A pure calculation of whether the people of a unit, with those of higher units, can staff a case. Two officers with certificates investigate (处罚法
/// art 42); reviewer, legal reviewer and head are three further people (办法30 arts 38, 47), and the legal reviewer is qualified (处罚法 art 58). Any of them may
/// dispatch. Only a large case needs the legal reviewer, somebody who holds its hearing, and two heads for its 集体讨论 (办法30 art 52), of whom the second needs no
/// account.</summary>
internal sealed class CaseCover
{
    /// <param name="Fresh">The post comes from the sheet that is being checked.</param>
    internal sealed record Seat(Role Role, string Division, DateOnly Since, DateOnly? Until, bool Fresh, bool Unapproved = false);

    /// <summary>Somebody who can sign in, or a head who cannot.</summary>
    /// <param name="Person">Null for an account that belongs to nobody.</param>
    /// <param name="Barred">Why the person gets no new work despite a valid certificate.</param>
    internal sealed record Member(
        string Name,
        Person? Person,
        Organisation? Unit,
        IReadOnlyList<Certificate> Certificates,
        IReadOnlyList<Seat> Seats,
        string? Barred
    )
    {
        /// <summary>Whether the person's job title is that of a head.</summary>
        public bool IsHead { get; init; }
    }

    /// <param name="Fresh">The sheet gives him this post.</param>
    /// <param name="Above">He belongs to a unit above.</param>
    /// <param name="Chosen">He has this part in the team that was found.</param>
    /// <param name="Why">Why he cannot take it; null when he can.</param>
    /// <param name="LastDay">The last day of the person's certificate, where that is near.</param>
    internal sealed record Holder(string Name, bool Fresh, bool Above, bool Chosen, string? Why, DateOnly? LastDay);

    /// <summary>Somebody of the unit who would fill a gap if he were given the post.</summary>
    internal sealed record Candidate(string Name, string Unit);

    /// <param name="Post">The name of the post that the part requires.</param>
    /// <param name="Missing">How many people are lacking.</param>
    internal sealed record PartView(CasePart Part, string Post, int Missing, IReadOnlyList<Holder> Holders, IReadOnlyList<Candidate> Candidates)
    {
        /// <summary>Whether only a large case needs this part.</summary>
        public bool OnlyLarge => IsOnlyLarge(Part);
    }

    /// <param name="People">How many of the unit's own people hold a post for cases.</param>
    /// <param name="Missing">How many are lacking for a small case.</param>
    /// <param name="LastDay">After this near day somebody will be lacking.</param>
    internal sealed record UnitView(string Name, string ShortName, string Division, int People, int Missing, DateOnly? LastDay, IReadOnlyList<PartView> Parts);

    // The parts that need different people. Where two parts compete for one person, the earlier part wins.
    private static readonly CasePart[] SeparateParts =
    [
        CasePart.Investigation,
        CasePart.Investigation,
        CasePart.Decision,
        CasePart.Review,
        CasePart.LegalReview,
    ];

    private static readonly Dictionary<CasePart, (Permission Duty, Role Role)> Needs = new()
    {
        [CasePart.Dispatch] = (Permission.DispatchTasks, Role.EnforcementLead),
        [CasePart.Investigation] = (Permission.InvestigateCases, Role.EnforcementOfficer),
        [CasePart.Review] = (Permission.ReviewCases, Role.CaseReviewer),
        [CasePart.LegalReview] = (Permission.LegalReview, Role.LegalReviewer),
        [CasePart.Decision] = (Permission.DecideCases, Role.BureauLeader),
        [CasePart.Hearing] = (Permission.LegalReview, Role.LegalReviewer),
        [CasePart.Discussion] = (Permission.DecideCases, Role.BureauLeader),
    };

    /// <summary>The reason shown for a person whose post for a part still awaits approval.</summary>
    public const string Unapproved = "待局领导批准";

    private readonly Organisation unit;
    private readonly DateOnly today;
    private readonly int warningDays;
    private readonly List<Member> members;

    private CaseCover(Organisation unit, IEnumerable<Member> all, DateOnly today, int warningDays)
    {
        (this.unit, this.today, this.warningDays) = (unit, today, warningDays);
        members =
        [
            .. all.Where(member => member.Seats.Any(CoversUnit) || VotesByTitle(member, today))
                .OrderBy(IsFromHigherUnit)
                .ThenBy(member => member.Name, StringComparer.Ordinal),
        ];
    }

    public static UnitView Of(Organisation unit, IEnumerable<Member> all, DateOnly today, int warningDays) =>
        new CaseCover(unit, all, today, warningDays).View();

    public static bool IsOnlyLarge(CasePart part) => part is CasePart.LegalReview or CasePart.Hearing or CasePart.Discussion;

    private UnitView View()
    {
        var team = MatchTeam(today);
        List<PartView> parts = [.. Enum.GetValues<CasePart>().Select(part => BuildPartView(part, team))];
        var missing = parts.Where(part => !part.OnlyLarge).Sum(part => part.Missing);
        var ownPeopleCount = members.Count(member => !IsFromHigherUnit(member) && Needs.Keys.Any(part => FindSeat(member, part, today) is not null));
        return new(unit.Name, unit.ShortName, unit.Division, ownPeopleCount, missing, missing == 0 ? FindLastCoveredDay() : null, parts);
    }

    private PartView BuildPartView(CasePart part, Member?[] team)
    {
        var investigators = team.Where((_, at) => SeparateParts[at] == CasePart.Investigation).OfType<Member>().ToList();
        var nonInvestigators = ListEligible(part, today).Except(investigators).OrderBy(member => !team.Contains(member)).ToList();
        List<Member?> chosen = part switch
        {
            CasePart.Dispatch => [ListEligible(part, today).FirstOrDefault()],
            CasePart.Hearing => [nonInvestigators.FirstOrDefault()],
            CasePart.Discussion => [nonInvestigators.FirstOrDefault(), nonInvestigators.ElementAtOrDefault(1)],
            _ => [.. team.Where((_, at) => SeparateParts[at] == part)],
        };
        var missing = chosen.Count(member => member is null);
        var holders =
            from member in members
            let seat = FindSeat(member, part, today)
            let isChosen = chosen.Contains(member)
            where seat is not null && (isChosen || missing > 0 || !IsFromHigherUnit(member))
            let busyReason = missing > 0 && !isChosen && Array.IndexOf(team, member) is >= 0 and var at
                ? $"不能兼任，已做{SeparateParts[at].InChinese()}"
                : null
            select new Holder(
                member.Name,
                seat.Fresh,
                IsFromHigherUnit(member),
                isChosen,
                CheckEligibility(member, part, today) ?? busyReason,
                FindNearExpiry(member, part)
            );
        var candidates =
            from member in members
            where
                missing > 0
                && member is { Unit: not null }
                && !IsFromHigherUnit(member)
                && part is not (CasePart.Hearing or CasePart.Discussion)
                && member.Seats.Any(seat => !People.SignIn.Accounts.Administrators.Contains(seat.Role))
                && FindSeat(member, part, today) is null
                && CheckEligibility(member, part, today) is null
                && (part == CasePart.Dispatch || MatchTeam(today, (member, part)).Count(each => each is null) < team.Count(each => each is null))
            orderby team.Contains(member), member.Certificates.Count
            select new Candidate(member.Name, member.Unit!.Name);
        return new(part, PostWords.GetPostName(Needs[part].Role), missing, [.. holders], [.. candidates.Take(3)]);
    }

    // Finds a maximum matching of people to parts by augmenting paths: first with the unit's own people, then with those of higher units.
    private Member?[] MatchTeam(DateOnly day, (Member Member, CasePart Part)? trialPost = null)
    {
        var eligible = Array.ConvertAll(SeparateParts, part =>
            ListEligible(part, day).Concat(trialPost?.Part == part ? [trialPost.Value.Member] : []).ToList()
        );
        var team = new Member?[SeparateParts.Length];
        foreach (var withAbove in new[] { false, true })
            for (var at = 0; at < team.Length; at++)
                if (team[at] is null)
                    TryFillSlot(at, withAbove, []);
        return team;

        bool TryFillSlot(int at, bool withAbove, HashSet<int> visitedSlots)
        {
            visitedSlots.Add(at);
            foreach (var member in eligible[at].Where(member => withAbove || !IsFromHigherUnit(member)).OrderBy(member => team.Contains(member)).ToList())
                if (Array.IndexOf(team, member) is var other && (other < 0 || (!visitedSlots.Contains(other) && TryFillSlot(other, withAbove, visitedSlots))))
                {
                    team[at] = member;
                    return true;
                }
            return false;
        }
    }

    private DateOnly? FindLastCoveredDay() =>
        members
            .SelectMany(member =>
                member
                    .Certificates.SelectMany(certificate =>
                        new[] { certificate.ValidTo, certificate.SuspendedFrom?.AddDays(-1), certificate.RevokedOn?.AddDays(-1) }
                    )
                    .Concat(member.Seats.Select(seat => seat.Until))
                    .Append(member.Person?.LeftOn)
            )
            .Where(IsNear)
            .Distinct()
            .Order()
            .FirstOrDefault(day =>
                MatchTeam(day!.Value.AddDays(1)).Count(each => each is null) > MatchTeam(today).Count(each => each is null)
                || !ListEligible(CasePart.Dispatch, day.Value.AddDays(1)).Any()
            );

    private bool IsNear(DateOnly? day) => day >= today && day < today.AddDays(warningDays);

    private DateOnly? FindNearExpiry(Member member, CasePart part) =>
        part == CasePart.Investigation && member.Certificates.Max(certificate => (DateOnly?)certificate.ValidTo) is var last && IsNear(last) ? last : null;

    private IEnumerable<Member> ListEligible(CasePart part, DateOnly day) =>
        members.Where(member => FindSeat(member, part, day) is not null && CheckEligibility(member, part, day) is null);

    private Seat? FindSeat(Member member, CasePart part, DateOnly day) =>
        member
            .Seats.Where(seat => CoversUnit(seat) && seat.Since <= day && !(seat.Until < day) && Permissions.Of(seat.Role).Contains(Needs[part].Duty))
            .MinBy(seat => seat.Unapproved)
        ?? (part == CasePart.Discussion && VotesByTitle(member, day) ? new(Role.BureauLeader, member.Unit!.Division, day, Until: null, Fresh: false) : null);

    private bool VotesByTitle(Member member, DateOnly day) =>
        member is { IsHead: true, Unit: { } ownUnit } && CoversUnit(ownUnit.Division) && !(member.Person?.LeftOn < day);

    private bool CoversUnit(Seat seat) => CoversUnit(seat.Division);

    private bool CoversUnit(string division) => unit.Division.StartsWith(DivisionScope.Prefix(division), StringComparison.Ordinal);

    private bool IsFromHigherUnit(Member member) =>
        member.Seats.Count == 0 ? member.Unit?.Division != unit.Division : member.Seats.All(seat => seat.Division != unit.Division);

    private string? CheckEligibility(Member member, CasePart part, DateOnly day) =>
        (part, member.Person) switch
        {
            (_, { LeftOn: { } left }) when left < day => "已离岗",
            (CasePart.Investigation or CasePart.LegalReview, null) => "账号未关联档案",
            (CasePart.LegalReview, { LegalStanding: null }) => "资格未登记",
            (CasePart.LegalReview, { LegalStanding: LegalStanding.Unqualified }) => "没有资格",
            (CasePart.Investigation, { } person) => CheckCertificate(member, person, day) ?? member.Barred,
            _ => null,
        } ?? (FindSeat(member, part, day) is { Unapproved: true } ? Unapproved : null);

    private string? CheckCertificate(Member member, Person person, DateOnly day) =>
        EnforcementStanding.Decide(person, member.Unit!, member.Certificates, day, unit.Division, code => code, warningDays).Try(out _, out var why)
            ? null
            : why.Code switch
            {
                "certificate-missing" => "没有执法证",
                "certificate-expired" => "证已过期",
                "certificate-area" or "officer-foreign" => "不能在此地执法",
                _ => "证现在无效",
            };
}
