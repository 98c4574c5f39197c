using Qingjian.Monitoring.Judging.Exceedance;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>警情: the board, and what the person on duty did about each.</summary>
internal static class AnswerAlarm
{
    private const int MaxBatch = 200;

    internal sealed record Request([FormField("处置记录", MaxLength = 1000, Code = "note-missing")] string Note);

    /// <param name="Ids">Alarms answered by one note.</param>
    internal sealed record BatchRequest(IReadOnlyList<string> Ids, [FormField("处置记录", MaxLength = 1000, Code = "note-missing")] string Note);

    /// <param name="Answered">How many were answered.</param>
    /// <param name="Refused">Why others were not, each reason once.</param>
    internal sealed record Outcomes(int Answered, IReadOnlyList<string> Refused);

    internal sealed record Row(
        string Id,
        long Position,
        string Kind,
        string Division,
        string? EnterpriseId,
        string EnterpriseName,
        string Colour,
        string Title,
        int Times,
        string Sentence,
        string Path,
        DateTimeOffset At,
        DateTimeOffset? ToldAt,
        DateTimeOffset? AcknowledgedAt,
        string? AcknowledgedBy,
        string? Note,
        string OutletId
    );

    private static readonly ListDefinition<DutyAlarm, Row> Definition = new("值守报警", Permission.ReadDuty, ("duty.alarm.export", "list", "duty"), Rows)
    {
        Topic = "duty",
        SearchTexts = [a => a.EnterpriseName, a => a.Title, a => a.Note],
        DivisionOf = a => a.Division,
        At = a => a.At,
        Sort = "-at",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["at"] = a => a.Position,
            ["enterpriseName"] = a => a.EnterpriseName,
            ["acknowledgedAt"] = a => a.AcknowledgedAt,
        },
        Tabs = new() { { "open", "未处置", a => a.AcknowledgedAt == null }, { "answered", "已处置", a => a.AcknowledgedAt != null } },
        ["position"] = new("序号", 8),
        ["enterpriseName"] = new("企业", 29),
        ["title"] = new("报警", 27),
        ["times"] = new("次数", 11),
        ["colour"] = new("级别", r => AlarmColours.ToLabel(r.Colour) ?? new ColouredLabel("蓝色", Tone.Blue), 11) { FormatAs = CellKind.State },
        ["sentence"] = new("说明", 60),
        ["at"] = new("时间"),
        ["acknowledgedAt"] = new("处置时间") { EmptyText = "未处置" },
        ["acknowledgedBy"] = new("值班人员", 14),
        ["note"] = new("处置记录", 31),
    };

    public static void Map(RouteGroupBuilder alarms)
    {
        Definition.Map(alarms);
        alarms.MapPost("/{id}/acknowledge", Handle).Requires(Permission.StandDuty).WithSummary("处置一条报警");
        alarms.MapPost("/acknowledge", HandleMany).Requires(Permission.StandDuty).WithSummary("批量处置报警");
    }

    [Signals("duty")]
    private static Task<Refusal?> Handle([ById<MonitoringDb>] DutyAlarm alarm, [Validated] Request request, MonitoringDb db, CancellationToken ct) =>
        Acknowledge(alarm, request.Note, db, ct);

    [Signals("duty")]
    private static async Task<Outcome<Outcomes>> HandleMany([Validated] BatchRequest request, MonitoringDb db, CancellationToken ct)
    {
        if (request.Ids.Count is 0 or > MaxBatch)
            return Refusal.OfField("alarms-chosen", "ids", $"请选择要处置的报警，一次最多{MaxBatch}条。");
        var refused = new List<string>();
        var alarms = await db.Alarms.Where(a => request.Ids.Contains(a.Id)).OrderBy(a => a.Position).ToListAsync(ct);
        foreach (var alarm in alarms)
            refused.AddRange(await Acknowledge(alarm, request.Note, db, ct) is { } why ? [why.Message] : []);
        return new Outcomes(alarms.Count - refused.Count, [.. refused.Distinct()]);
    }

    private static async Task<Refusal?> Acknowledge(DutyAlarm alarm, string note, MonitoringDb db, CancellationToken ct)
    {
        var (now, me) = (db.Now, db.Caller.PersonId);
        var currentShifts = await db.Shifts.AsNoTracking().Where(s => s.FromAt <= now && s.ToAt > now).ToListAsync(ct);
        if (CheckCanAnswer(alarm, currentShifts, me) is { } why)
            return why;
        (alarm.AcknowledgedAt, alarm.AcknowledgedById, alarm.AcknowledgedBy, alarm.Note) = (now, me, db.Caller.Name, note.Trim());
        await db.Commit(
            new AuditRecord("duty.acknowledge", "duty-alarm", alarm.Id, $"处置报警：{alarm.EnterpriseName} {alarm.Title}") { Reason = alarm.Note },
            ct
        );
        return null;
    }

    /// <summary>Pure: returns why this person cannot answer the alarm now, or null.</summary>
    internal static Refusal? CheckCanAnswer(DutyAlarm alarm, IReadOnlyList<DutyShift> currentShifts, string personId)
    {
        if (alarm.AcknowledgedAt is not null)
            return Refusal.Of("alarm-answered", $"该条报警已由{alarm.AcknowledgedBy}处置。");
        var areaShifts = currentShifts.Where(shift => alarm.Division.StartsWith(shift.Area, StringComparison.Ordinal)).ToList();
        if (areaShifts.Any(shift => shift.Has(personId)))
            return null;
        return Refusal.Of(
            "not-on-duty",
            areaShifts.Count == 0
                ? "当前未排班，报警由值班人员处置；请先在值班表中排班。"
                : $"报警由在班人员处置，当前在班人员为{string.Join("、", areaShifts.SelectMany(shift => shift.People).Select(each => each.Name).Distinct())}。"
        );
    }

    private static IQueryable<DutyAlarm> Rows(MonitoringDb db) => db.Alarms.AsNoTracking();
}
