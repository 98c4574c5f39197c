using Qingjian.Monitoring.Supervision.Orders;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>交接班: whoever goes off shift writes down what is open, and whoever comes on signs for it. What is open is counted by the program, not remembered by
/// people.</summary>
internal static class HandOver
{
    /// <param name="ShiftId">The shift that ends.</param>
    internal sealed record Give(
        string ShiftId,
        [FormField(
            "本班情况",
            MaxLength = 4000,
            Code = "note-missing",
            Example = "例如：夜间两家企业超标，均已通知；3号数采仪断线待恢复。没有特别情况请填写“无异常”。"
        )]
            string Note
    );

    internal sealed record Take(long Version, [FormField("接班意见", Optional = true, MaxLength = 1000)] string Note = "") : IRequest;

    internal sealed record View(
        string Id,
        long Version,
        string Division,
        string OrganisationName,
        string ShiftName,
        DateTimeOffset FromAt,
        DateTimeOffset ToAt,
        string Note,
        IReadOnlyList<OpenItem> OpenItems,
        int Handled,
        string GivenBy,
        DateTimeOffset GivenAt,
        string? TakenBy,
        DateTimeOffset? TakenAt,
        string? TakenNote
    );

    public static readonly ListDefinition<DutyHandover, View> Definition = new(
        "交接班记录",
        Permission.ReadDuty,
        ("duty.handover.export", "list", "duty"),
        Rows
    )
    {
        Topic = "duty",
        SearchTexts = [h => h.OrganisationName, h => h.GivenBy, h => h.Note],
        Sort = "-givenAt",
        Tabs = new() { { "waiting", "待接班", h => h.TakenAt == null }, { "taken", "已接班", h => h.TakenAt != null } },
        ["organisationName"] = new("单位", 24),
        ["shiftName"] = new("班次", 13),
        ["fromAt"] = new("开始"),
        ["toAt"] = new("结束"),
        ["handled"] = new("处置报警（条）"),
        ["open"] = new("移交事项（项）", r => r.OpenItems.Count) { FormatAs = CellKind.Number },
        ["note"] = new("交班记录", 31),
        ["givenBy"] = new("交班人", 14),
        ["givenAt"] = new("交班时间"),
        ["takenBy"] = new("接班人", 14) { EmptyText = "待接班" },
        ["takenAt"] = new("接班时间") { EmptyText = "待接班" },
        ["takenNote"] = new("接班意见", 30),
    };

    public static void Map(RouteGroupBuilder handovers)
    {
        Definition.Map(handovers);
        handovers.MapPost("/", GiveOver).Requires(Permission.StandDuty).WithSummary("交班");
        handovers.MapPost("/{id}/take", TakeOver).Requires(Permission.StandDuty).WithSummary("接班");
    }

    [Signals("duty")]
    private static async Task<Outcome<RosterActions.Changed>> GiveOver(Give request, MonitoringDb db, CancellationToken ct)
    {
        if (await db.Shifts.AsNoTracking().FirstOrDefaultAsync(s => s.Id == request.ShiftId, ct) is not { } shift)
            return Refusal.NotFound;
        if (CheckCanGive(shift, db.Caller.PersonId, db.Now, await db.Handovers.AnyAsync(h => h.ShiftId == shift.Id, ct)) is { } why)
            return why;
        if (FormFields.Validate(request) is { } invalid)
            return invalid;
        var handover = new DutyHandover
        {
            Id = NewId.Make(),
            ShiftId = shift.Id,
            OrganisationId = shift.OrganisationId,
            OrganisationName = shift.OrganisationName,
            Division = shift.Division,
            ShiftName = shift.Name,
            FromAt = shift.FromAt,
            ToAt = shift.ToAt,
            Note = request.Note.Trim(),
            OpenItems = await ListOpenItems(db, shift, ct),
            Handled = await db.Alarms.CountAsync(a => a.Division.StartsWith(shift.Area) && a.AcknowledgedAt >= shift.FromAt && a.AcknowledgedAt <= db.Now, ct),
            GivenById = db.Caller.PersonId,
            GivenBy = db.Caller.Name,
            GivenAt = db.Now,
        };
        db.Handovers.Add(handover);
        await db.Commit(
            new AuditRecord(
                "duty.give",
                "duty-handover",
                handover.Id,
                $"{shift.OrganisationName}{BeijingTime.ClockOf(shift.FromAt):M月d日}{shift.Name}交班，移交{handover.OpenItems.Count}项"
            ).AddEvidence(
                "case.step",
                new
                {
                    handover.Id,
                    handover.ShiftId,
                    handover.GivenById,
                    handover.GivenAt,
                    handover.Note,
                    handover.OpenItems,
                }
            ),
            ct
        );
        return new RosterActions.Changed(handover.Id, handover.Version);
    }

    [Signals("duty")]
    private static async Task<Outcome<RosterActions.Changed>> TakeOver(
        [ById<MonitoringDb>(ChecksVersion = true)] DutyHandover handover,
        [Validated] Take request,
        MonitoringDb db,
        CancellationToken ct
    )
    {
        var next = await db
            .Shifts.AsNoTracking()
            .Where(s => s.OrganisationId == handover.OrganisationId && s.FromAt >= handover.ToAt)
            .OrderBy(s => s.FromAt)
            .FirstOrDefaultAsync(ct);
        if (CheckCanTake(handover, next, db.Caller.PersonId) is { } why)
            return why;
        (handover.TakenById, handover.TakenBy, handover.TakenAt, handover.TakenNote) = (db.Caller.PersonId, db.Caller.Name, db.Now, request.Note.Trim());
        await db.Commit(
            new AuditRecord(
                "duty.take",
                "duty-handover",
                handover.Id,
                $"{handover.OrganisationName}{BeijingTime.ClockOf(handover.FromAt):M月d日}{handover.ShiftName}由{handover.TakenBy}接班"
            ).AddEvidence(
                "case.step",
                new
                {
                    handover.Id,
                    handover.TakenById,
                    handover.TakenAt,
                    handover.TakenNote,
                }
            ),
            ct
        );
        return new RosterActions.Changed(handover.Id, handover.Version);
    }

    /// <summary>Pure: why a shift cannot be handed over now by this person; null when it can.</summary>
    internal static Refusal? CheckCanGive(DutyShift shift, string personId, DateTimeOffset now, bool given)
    {
        if (given)
            return Refusal.Of("handed-over", "本班已经交班，等待接班人签收。");
        if (!shift.Has(personId))
            return Refusal.Of("not-your-shift", "只有本班的值班人员可以交班。");
        return now < shift.FromAt ? Refusal.Of("shift-not-begun", "该班次尚未开始。") : null;
    }

    /// <summary>Pure: returns why this person cannot take over, or null. The person who handed over cannot also take over.</summary>
    internal static Refusal? CheckCanTake(DutyHandover handover, DutyShift? next, string personId)
    {
        if (handover.TakenAt is not null)
            return Refusal.Of("taken-over", $"已由{handover.TakenBy}接班。");
        if (personId == handover.GivenById)
            return Refusal.Of("own-handover", "交班人不能自己接班。");
        return next?.Has(personId) == true
            ? null
            : Refusal.Of(
                "not-next-shift",
                next is null
                    ? "下一班尚未排班，请先排班再接班。"
                    : $"下一班（{next.Name}）的值班人员是{string.Join("、", next.People.Select(each => each.Name))}，应由其接班。"
            );
    }

    private static async Task<List<OpenItem>> ListOpenItems(MonitoringDb db, DutyShift shift, CancellationToken ct)
    {
        var now = db.Now;
        var alarms = await db
            .Alarms.AsNoTracking()
            .Where(a => a.Division.StartsWith(shift.Area) && a.AcknowledgedAt == null)
            .OrderBy(a => a.Position)
            .Take(200)
            .ToListAsync(ct);
        var orders = await db
            .Orders.AsNoTracking()
            .Where(o => o.Division.StartsWith(shift.Area) && OrderStateMachine.WaitingStates.Contains(o.State) && o.DueAt < now)
            .OrderBy(o => o.DueAt)
            .Take(200)
            .ToListAsync(ct);
        return
        [
            .. alarms.Select(a => new OpenItem("报警", $"{a.EnterpriseName} {a.Title}", a.Path)),
            .. orders.Select(o => new OpenItem("逾期督办", $"{o.Number} {o.EnterpriseName}", $"/orders/{o.Id}")),
        ];
    }

    // It takes the query, so that the chosen county does not narrow the list.
    private static IQueryable<DutyHandover> Rows(MonitoringDb db, ListQuery query) => db.Handovers.AsNoTracking().Between(query, h => h.GivenAt);
}
