using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>排班: shifts made from a pattern, and single ones changed by hand.</summary>
internal static class RosterActions
{
    /// <param name="From">First day.</param>
    /// <param name="To">Last day, inclusive.</param>
    /// <param name="Turns">Shifts of a day, in order.</param>
    internal sealed record Request(
        [FormField("值班单位", Code = "organisation-unknown")] string OrganisationId,
        [FormField("日期")] DateOnly From,
        DateOnly To,
        [FormField("班次")] IReadOnlyList<TurnRequest> Turns,
        [FormField("每班人数")] int PerShift,
        [FormField("轮换人员", Hint = "按选择的先后轮换；连续两班不会是同一人。")] IReadOnlyList<string> PersonIds
    );

    /// <param name="Name">E.g. 白班.</param>
    /// <param name="Start">HH:mm Beijing time.</param>
    /// <param name="Hours">Length.</param>
    internal sealed record TurnRequest(string Name, string Start, int Hours);

    internal sealed record Made(int Shifts);

    internal sealed record Edit(
        long Version,
        [FormField("值班人员", Code = "roster-people")] IReadOnlyList<string> PersonIds,
        [FormField("原因", Code = "reason-missing")] string Reason
    ) : IRequest;

    internal sealed record Changed(string Id, long Version);

    public static void Map(RouteGroupBuilder shifts)
    {
        shifts.MapPost("/", Generate).Requires(Permission.KeepRoster).WithSummary("排班");
        shifts.MapPut("/{id}", Change).Requires(Permission.KeepRoster).WithSummary("修改一个班次");
    }

    [Signals("duty")]
    private static async Task<Outcome<Made>> Generate(Request request, MonitoringDb db, IOfficers officers, CancellationToken ct)
    {
        if (await officers.FindOrganisation(request.OrganisationId, ct) is not { } organisation)
            return Refusal.OfField("organisation-unknown", "organisationId", "请选择值班单位。");
        var area = DivisionScope.Prefix(organisation.Division);
        if (!area.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("organisation-outside", "organisationId", "只能为本岗位管辖范围内的单位排班。");
        if (!(await LoadPeople(request.PersonIds, request.To, officers, ct)).Try(out var people, out var why))
            return why;
        var turns = new List<PlanShifts.ShiftPattern>();
        foreach (var turn in request.Turns)
        {
            // The parser takes 24:00 for 00:00, which would begin the shift a day early.
            if (turn.Start == "24:00" || !TimeOnly.TryParseExact(turn.Start, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var start))
                return Refusal.OfField("roster-turns", "turns", "班次的开始时间请按 08:00 的格式填写。");
            turns.Add(new(turn.Name, start, turn.Hours));
        }
        if (!PlanShifts.Plan(request.From, request.To, turns, people, request.PerShift).Try(out var planned, out why))
            return why;
        var (first, last) = (planned.Min(shift => shift.From), planned.Max(shift => shift.To));
        if (
            await db
                .Shifts.Where(s => s.OrganisationId == organisation.Id && s.FromAt < last && s.ToAt > first)
                .OrderBy(s => s.FromAt)
                .FirstOrDefaultAsync(ct) is
            { } overlapping
        )
            return Refusal.OfField(
                "roster-overlap",
                "from",
                $"{BeijingTime.ClockOf(overlapping.FromAt):M月d日HH:mm}起已有班次（{overlapping.Name}），请从未排班的日期开始，或逐班修改。"
            );
        db.Shifts.AddRange(planned.Select(shift => ToDutyShift(organisation, shift, db.Caller.Name, db.Now)));
        await db.Commit(
            new AuditRecord(
                "duty.roster",
                "organisation",
                organisation.Id,
                $"{organisation.ShortName}排班：{request.From:yyyy-MM-dd}至{request.To:yyyy-MM-dd}共{planned.Count}班"
            ),
            ct
        );
        return new Made(planned.Count);
    }

    /// <summary>The row of a planned shift.</summary>
    public static DutyShift ToDutyShift(OrganisationCard organisation, PlanShifts.Planned shift, string by, DateTimeOffset now) =>
        new()
        {
            Id = NewId.Make(),
            OrganisationId = organisation.Id,
            OrganisationName = organisation.ShortName,
            Division = organisation.Division,
            Area = DivisionScope.Prefix(organisation.Division),
            Name = shift.Name,
            FromAt = shift.From,
            ToAt = shift.To,
            People = shift.People,
            EditedBy = by,
            EditedAt = now,
        };

    [Signals("duty")]
    private static async Task<Outcome<Changed>> Change(
        [ById<MonitoringDb>(ChecksVersion = true)] DutyShift shift,
        [Validated] Edit request,
        MonitoringDb db,
        IOfficers officers,
        CancellationToken ct
    )
    {
        if (shift.ToAt <= db.Now)
            return Refusal.Of("shift-over", "该班次已经结束，不能再改。");
        if (!(await LoadPeople(request.PersonIds, BeijingTime.DayOf(shift.FromAt), officers, ct)).Try(out var people, out var why))
            return why;
        var before = string.Join("、", shift.People.Select(each => each.Name));
        (shift.People, shift.EditedBy, shift.EditedAt) = (people, db.Caller.Name, db.Now);
        await db.Commit(
            new AuditRecord(
                "duty.swap",
                "duty-shift",
                shift.Id,
                $"{shift.OrganisationName}{BeijingTime.ClockOf(shift.FromAt):M月d日}{shift.Name}：{before}换为{string.Join("、", people.Select(each => each.Name))}"
            )
            {
                Reason = request.Reason.Trim(),
            },
            ct
        );
        return new Changed(shift.Id, shift.Version);
    }

    private static async Task<Outcome<IReadOnlyList<OnDuty>>> LoadPeople(IReadOnlyList<string> ids, DateOnly last, IOfficers officers, CancellationToken ct)
    {
        var people = new List<OnDuty>();
        foreach (var id in ids)
        {
            if (await officers.FindPerson(id, ct) is not { } person)
                return Refusal.OfField("person-unknown", "personIds", "值班人员中有不在册人员，请重新选择。");
            if (person.LeftOn is { } left && left < last)
                return Refusal.OfField("person-left", "personIds", $"{person.Name}的离岗日期是{BeijingTime.InChinese(left)}，此后不能排班，请另选人员。");
            people.Add(new(person.PersonId, person.Name));
        }
        return people;
    }
}
