using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Draws;

/// <summary>What is done about visits of a draw that are held up.</summary>
internal enum DrawRemedy
{
    [Label("递补人员")]
    Inspector,

    [Label("递补对象")]
    Firm,

    [Label("重新排期")]
    Replan,

    [Label("按抽取派发")]
    Send,

    /// <summary>Task by task: the draw has no part in it.</summary>
    [Label("逐项办理")]
    ByHand,
}

/// <summary>Why visits of a draw are held up.</summary>
/// <param name="Code">As the published file names it, e.g. <c>certificate</c>.</param>
/// <param name="PersonId">The inspector who cannot go; null where it is not about one.</param>
internal sealed record DrawCause(DrawRemedy Remedy, string Code, string Words, string? PersonId = null)
{
    public string Key => $"{Remedy}-{Code}-{PersonId}";
    public IReadOnlyList<FieldTask> Tasks { get; init; } = [];
}

/// <summary>The coming visits of a draw with all that decides whether and when they can take place. It reads nothing itself.</summary>
internal sealed class DrawSchedule
{
    /// <summary>Code of the cause of visits for which nobody of the lists can step in.</summary>
    public const string UnstaffedCode = "unstaffed";

    private const string RecusalCode = "recusal";
    private static readonly DrawCause FullyBooked = new(DrawRemedy.Send, "full", "抽中的人员在期限以前已经排满");

    public required DateOnly Today { get; init; }
    public required DateTimeOffset Now { get; init; }

    /// <summary>The days on which unsent visits may take place.</summary>
    public required IReadOnlyList<DateOnly> Days { get; init; }
    public required IReadOnlyList<FieldTask> Tasks { get; init; }
    public required IReadOnlyList<VisitDays.Booked> Booked { get; init; }
    public required IReadOnlyDictionary<string, SourceEnterprise> Firms { get; init; }

    /// <summary>Ids of the enterprises that are checked off-site.</summary>
    public required IReadOnlySet<string> Exempt { get; init; }

    /// <summary>The name of a person who has declared an interest in an enterprise.</summary>
    public required ILookup<(string Firm, string Person), string> Recused { get; init; }
    public required Func<string, string, DateOnly, Hindrance?> Hindered { get; init; }

    /// <summary>Whether an enterprise has had all its visits in the year of one of the days.</summary>
    public required Func<string, DateOnly, bool> IsCapped { get; init; }

    /// <summary>The inspectors of the sealed lists who may enforce where the object of a task lies, and whether the lists keep each away from it.</summary>
    public required Func<FieldTask, IEnumerable<(NumberedInspector Who, bool Apart)>> Listed { get; init; }

    public static bool IsSent(FieldTask task) => task.State is TaskState.Dispatched or TaskState.Accepted;

    /// <summary>Why an enterprise can no longer be visited; null while it operates.</summary>
    public static DrawCause? CheckFirm(SourceEnterprise? firm) =>
        firm?.State switch
        {
            null => new(DrawRemedy.Firm, "moved", "抽中的企业已迁出本辖区"),
            EnterpriseState.Closed => new(DrawRemedy.Firm, "closed", "抽中的企业已关闭"),
            EnterpriseState.Stopped => new(DrawRemedy.Firm, "stopped", "抽中的企业已停产"),
            _ => null,
        };

    public bool IsOffSite(FieldTask task) => task.EnterpriseId is { } firm && Exempt.Contains(firm);

    /// <summary>Days for the unsent visits that nothing bars.</summary>
    /// <param name="perDay">Most visits of one inspector on a day; null for as few as the days allow.</param>
    public VisitDays.Plan Plan(int? perDay)
    {
        List<VisitDays.Wanted> wanted =
        [
            .. from task in Tasks
            where !IsSent(task) && !IsOffSite(task) && FindBlockingCause(task) is null
            // A pair fills one day after the other, so its visits in one county come together.
            orderby task.Division
            select new VisitDays.Wanted(task.Id, task.DrawnCrew[0], task.DrawnCrew[1], [.. Days.Where(day => Fits(task, day))]),
        ];
        return perDay is { } max ? VisitDays.Place(wanted, Booked, max) : VisitDays.Spread(wanted, Days, Booked);
    }

    /// <summary>The visits that are not sent or cannot take place as sent, by cause; what only waits to be sent comes last.</summary>
    public List<DrawCause> ListCauses()
    {
        var placed = Plan(null).Placed.Select(each => each.Id).ToHashSet();
        return
        [
            .. Tasks
                .Select(task => CauseOf(task) is { } cause ? ChooseRemedy(task, cause) with { Tasks = [task] } : null)
                .OfType<DrawCause>()
                .GroupBy(cause => cause.Key, (_, same) => same.First() with { Tasks = [.. same.SelectMany(each => each.Tasks)] })
                .OrderBy(cause => cause.Remedy)
                .ThenByDescending(cause => cause.Tasks.Count),
        ];

        DrawCause? CauseOf(FieldTask task) =>
            IsSent(task) ? FindSentCause(task)
            : placed.Contains(task.Id) || (IsOffSite(task) && CheckTaskFirm(task) is null) ? new(DrawRemedy.Send, "unsent", "尚未派发")
            : FindUnplacedCause(task);
    }

    /// <summary>Why an unsent visit got no day.</summary>
    public DrawCause FindUnplacedCause(FieldTask task)
    {
        if (FindBlockingCause(task) is { } barred)
            return barred;
        if (Days.All(day => IsTaskCapped(task, day)))
            return new(DrawRemedy.Firm, "capped", "抽中的企业本年度检查已达上限");
        var hindered = task.DrawnCrew.Select(person => (Person: person, Days: Days.Select(day => Hindered(person, task.Division, day)).OfType<Hindrance>()));
        var (who, days) = hindered.MaxBy(each => each.Days.Count());
        return days.LastOrDefault() is { } why ? ToCause(who, why) : FullyBooked;
    }

    /// <summary>Finds who completes a crew: the first of the reserve who share a free day with it. Those who stay until the last day are tried first.</summary>
    /// <returns>In the order of the reserve; null where too few can go.</returns>
    public List<string>? FindSubstitutes(IReadOnlyList<string> reserve, IReadOnlyList<string> staying, string objectId, string division)
    {
        var candidates = reserve
            .Where(person => !Recused.Contains((objectId, person)))
            .OrderBy(person => Hindered(person, division, Days[^1]) is { Kind: not HindranceKind.Leave })
            .ToList();
        // A partner who cannot go at all is replaced in his turn.
        var days = Days.Where(day => AreFree(staying, division, day)).ToList() is [_, ..] shared ? shared : Days;
        var crews =
            staying.Count > 0
                ? candidates.Select(one => new[] { one })
                : candidates.SelectMany((one, at) => candidates.Skip(at + 1).Select(other => new[] { one, other }));
        return crews.FirstOrDefault(crew => days.Any(day => AreFree(crew, division, day))) is { } found ? [.. reserve.Intersect(found)] : null;
    }

    /// <summary>Code of the reason for which <see cref="FindSubstitutes"/> passed an inspector over.</summary>
    public string PassedOverCode(string person, string objectId, string division) =>
        Recused.Contains((objectId, person)) ? RecusalCode : CodeOf(LastHindrance(person, division)!);

    /// <summary>Why nobody of the lists can step in for a visit, person by person.</summary>
    public string DescribeUnstaffed(FieldTask task)
    {
        var listed = Listed(task).ToList();
        var reasons = listed.Select(each =>
            FindRecusal(task, each.Who.PersonId)?.Words
            ?? (each.Apart ? $"{each.Who.Name}封存时须回避或上次已抽到该企业" : LastHindrance(each.Who.PersonId, task.Division)?.Words)
        );
        var count = listed.Count == 0 ? "封存的名录库中没有能在当地执法的人员" : $"封存的名录库中能在当地执法的有{listed.Count}人";
        return string.Join('；', reasons.OfType<string>().Prepend(count));
    }

    // Without a substitute, the same two inspectors go on another day. If they cannot, a head has to name others.
    private DrawCause ChooseRemedy(FieldTask task, DrawCause cause)
    {
        if (cause.Remedy != DrawRemedy.Inspector)
            return cause;
        var reserve = Listed(task).Where(each => !each.Apart).Select(each => each.Who.PersonId).Except(task.DrawnCrew);
        if (FindSubstitutes([.. reserve], [.. task.DrawnCrew.Where(person => person != cause.PersonId)], task.EnterpriseId ?? "", task.Division) is not null)
            return cause;
        if (FindBlockingCause(task) is null && Days.Any(day => AreFree(task.DrawnCrew, task.Division, day)))
            return IsSent(task) ? cause with { Remedy = DrawRemedy.Replan } : FullyBooked;
        return new(DrawRemedy.ByHand, UnstaffedCode, "检查人员不足，名录库中无人可递补");
    }

    private bool AreFree(IEnumerable<string> people, string division, DateOnly day) => people.All(person => Hindered(person, division, day) is null);

    private Hindrance? LastHindrance(string person, string division) =>
        Days.Select(day => Hindered(person, division, day)).LastOrDefault(why => why is not null);

    private DrawCause? FindSentCause(FieldTask task)
    {
        var day = task.VisitOn > Today ? task.VisitOn.Value : Today;
        var cause = CheckTaskFirm(task)
            ?? task.Crew.Select(each => each.PersonId)
                .Select(each => FindRecusal(task, each) ?? (Hindered(each, task.Division, day) is { } why ? ToCause(each, why) : null))
                .FirstOrDefault(each => each is not null)
            ?? (task.VisitOn < Today && task.StepDue < Now ? new DrawCause(DrawRemedy.Replan, "missed", "检查日期已过，尚未到场") : null);
        // Whoever was put in by hand is replaced by hand.
        return cause?.PersonId is { } person && !task.DrawnCrew.Contains(person) ? cause with { Remedy = DrawRemedy.ByHand } : cause;
    }

    private DrawCause? FindBlockingCause(FieldTask task) =>
        CheckTaskFirm(task)
        ?? (task.DrawnCrew.Count < 2 ? new DrawCause(DrawRemedy.Inspector, "vacant", "未抽到检查人员") : null)
        ?? task.DrawnCrew.Select(person => FindRecusal(task, person)).FirstOrDefault(each => each is not null);

    private DrawCause? CheckTaskFirm(FieldTask task) => task.EnterpriseId is { } id ? CheckFirm(Firms.GetValueOrDefault(id)) : null;

    private DrawCause? FindRecusal(FieldTask task, string person) =>
        Recused[(task.EnterpriseId ?? "", person)].FirstOrDefault() is { } name ? new(DrawRemedy.Inspector, RecusalCode, $"{name}申报回避", person) : null;

    private bool Fits(FieldTask task, DateOnly day) => !IsTaskCapped(task, day) && AreFree(task.DrawnCrew, task.Division, day);

    private bool IsTaskCapped(FieldTask task, DateOnly day) => task is { ExtraApprovedBy: null, EnterpriseId: { } firm } && IsCapped(firm, day);

    private static DrawCause ToCause(string person, Hindrance why) => new(DrawRemedy.Inspector, CodeOf(why), why.Words, person);

    private static string CodeOf(Hindrance why) =>
        why.Kind switch
        {
            HindranceKind.Certificate => "certificate",
            HindranceKind.Leave => "leave",
            HindranceKind.Left => "left",
            _ => "barred",
        };
}
