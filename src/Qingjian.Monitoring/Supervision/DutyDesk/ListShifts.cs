namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>值班表: shifts of the area, and who is on duty now.</summary>
internal static class ListShifts
{
    internal sealed record Row(
        string Id,
        long Version,
        string Division,
        string OrganisationId,
        string OrganisationName,
        string Name,
        DateTimeOffset FromAt,
        DateTimeOffset ToAt,
        IReadOnlyList<OnDuty> People,
        string State,
        bool Mine,
        string EditedBy,
        DateTimeOffset EditedAt
    )
    {
        public string Names => string.Join("、", People.Select(each => each.Name));
    }

    /// <param name="Shifts">The shifts that are running now.</param>
    /// <param name="Next">The shift that follows each of them.</param>
    /// <param name="Mine">The caller's current shift, or the caller's shift that ended less than two hours ago without a handover.</param>
    /// <param name="Waiting">A handover that waits for the caller to take it.</param>
    /// <param name="Open">Alarms nobody has answered yet.</param>
    internal sealed record Now(IReadOnlyList<Row> Shifts, IReadOnlyList<Row> Next, Row? Mine, HandOver.View? Waiting, int Open);

    private static readonly ListDefinition<DutyShift, Row> Definition = new("值班表", Permission.ReadDuty, ("duty.export", "list", "duty"), WithTabs)
    {
        SearchTexts = [s => s.OrganisationName, s => s.Name],
        DivisionOf = s => s.Division,
        Topic = "duty",
        ToRows = (DutyShift s, MonitoringDb db) => ToRow(s, db.Now, db.Caller.PersonId),
        Sort = "fromAt",
        OnlyDeclaredSortKeys = true,
        SortKeys = { ["fromAt"] = s => s.FromAt, ["organisationName"] = s => s.OrganisationName },
        ["organisationName"] = new("单位", 24),
        ["name"] = new("班次", 13),
        ["fromAt"] = new("开始", 20),
        ["toAt"] = new("结束", 20),
        ["names"] = new("值班人员", r => r.Names, 30),
        ["state"] = new("状态", r => r.State switch
            {
                "now" => new ColouredLabel("在班", Tone.Good),
                "past" => new ColouredLabel("已过", Tone.Paused),
                _ => new ColouredLabel("未到", Tone.Blue),
            }) { FormatAs = CellKind.State },
    };

    public static void Map(RouteGroupBuilder duty)
    {
        duty.MapGet("/now", GetCurrentDuty).Requires(Permission.ReadDuty).WithSummary("当前的值班情况");
        Definition.Map(duty, "/shifts");
    }

    private static TabbedQuery<DutyShift> WithTabs(MonitoringDb db, ListQuery query) => new(Rows(db, query), BuildTabs(db.Now));

    private static async Task<Ok<Now>> GetCurrentDuty(MonitoringDb db, CancellationToken ct)
    {
        var (now, me) = (db.Now, db.Caller.PersonId);
        var nearbyShifts = await db
            .Shifts.AsNoTracking()
            .Where(s => s.ToAt > now.AddHours(-2) && s.FromAt < now.AddHours(24))
            .OrderBy(s => s.Area)
            .ThenBy(s => s.FromAt)
            .ToListAsync(ct);
        var currentShifts = nearbyShifts.FindAll(s => s.FromAt <= now && s.ToAt > now);
        var next = currentShifts
            .Select(s => nearbyShifts.Find(other => other.OrganisationId == s.OrganisationId && other.FromAt >= s.ToAt))
            .OfType<DutyShift>();
        var myShift = currentShifts.Find(s => s.Has(me));
        if (nearbyShifts.Find(s => s.Has(me) && s.ToAt <= now) is { } ended && !await db.Handovers.AnyAsync(h => h.ShiftId == ended.Id, ct))
            myShift = ended;
        var myOrganisations = nearbyShifts.Where(s => s.Has(me)).Select(s => s.OrganisationId).ToList();
        var waiting = (
            await db
                .Handovers.AsNoTracking()
                .Where(h => h.TakenAt == null && myOrganisations.Contains(h.OrganisationId) && h.GivenById != me)
                .OrderBy(h => h.GivenAt)
                .ToListAsync(ct)
        ).FirstOrDefault();
        return TypedResults.Ok(
            new Now(
                [.. currentShifts.Select(s => ToRow(s, now, me))],
                [.. next.Select(s => ToRow(s, now, me))],
                myShift is null ? null : ToRow(myShift, now, me),
                waiting is null ? null : HandOver.Definition.ApplyView(waiting),
                await db.Alarms.CountAsync(a => a.AcknowledgedAt == null, ct)
            )
        );
    }

    private static IQueryable<DutyShift> Rows(MonitoringDb db, ListQuery query) => db.Shifts.AsNoTracking().Between(query, s => s.FromAt, s => s.ToAt);

    private static Tabs<DutyShift> BuildTabs(DateTimeOffset now) =>
        new()
        {
            ["now"] = s => s.FromAt <= now && s.ToAt > now,
            ["coming"] = s => s.FromAt > now,
            ["past"] = s => s.ToAt <= now,
        };

    private static Row ToRow(DutyShift s, DateTimeOffset now, string me) =>
        new(
            s.Id,
            s.Version,
            s.Division,
            s.OrganisationId,
            s.OrganisationName,
            s.Name,
            s.FromAt,
            s.ToAt,
            s.People,
            s.ToAt <= now ? "past"
                : s.FromAt <= now ? "now"
                : "coming",
            s.Has(me),
            s.EditedBy,
            s.EditedAt
        );
}
