using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>设置、修改、停用、启用报警条件. Each change records the previous version of the condition and resets its standings, because states reached under the old rule do
/// not apply to the new one.</summary>
internal sealed class KeepCondition(MonitoringDb db, ISources sources, AlarmLock alarmLock, LiveSignals live)
{
    /// <param name="Version">Version the page was shown.</param>
    internal sealed record Switching(long Version, [FormField("原因", MaxLength = 500, Code = "reason-missing")] string Reason);

    internal sealed record SavedCondition(string Id, long Version);

    public static void Map(RouteGroupBuilder conditions)
    {
        conditions
            .MapPost("/", async Task<Outcome<SavedCondition>> (ConditionForm form, KeepCondition act, CancellationToken ct) => (await act.Create(form, ct)))
            .Requires(Permission.ManageMonitors)
            .WithSummary("设置报警条件");
        conditions
            .MapPut("/{id}", async Task<Outcome<SavedCondition>> (string id, ConditionForm form, KeepCondition act, CancellationToken ct) =>
                await act.Change(id, form, ct)
            )
            .Requires(Permission.ManageMonitors)
            .WithSummary("修改报警条件");
        conditions
            .MapPost("/{id}/enable", async Task<Outcome<SavedCondition>> (string id, Switching request, KeepCondition act, CancellationToken ct) =>
                await act.Switch(id, request, on: true, ct)
            )
            .Requires(Permission.ManageMonitors)
            .WithSummary("启用报警条件");
        conditions
            .MapPost("/{id}/disable", async Task<Outcome<SavedCondition>> (string id, Switching request, KeepCondition act, CancellationToken ct) =>
                await act.Switch(id, request, on: false, ct)
            )
            .Requires(Permission.ManageMonitors)
            .WithSummary("停用报警条件");
    }

    /// <summary>Creates a condition, switched on.</summary>
    public async Task<Outcome<SavedCondition>> Create(ConditionForm form, CancellationToken ct)
    {
        if (await ConditionForms.Validate(form, db.Caller.Division, sources, ct) is { } fault)
            return fault;
        await using var heldLock = await alarmLock.Take(db, ct);
        var condition = new AlarmCondition
        {
            Id = NewId.Make(),
            Number = 1 + (await db.Set<AlarmCondition>().IgnoreQueryFilters().MaxAsync(each => (int?)each.Number, ct) ?? 0),
            Name = form.Name.Trim(),
            Division = db.Caller.DivisionCode,
            Scope = form.Scope,
            Rule = form.Rule,
            Enabled = true,
            StartsAt = db.Now,
            MadeBy = db.Caller.Name,
            MadeAt = db.Now,
            EditedBy = db.Caller.Name,
            EditedAt = db.Now,
        };
        db.Add(condition);
        await Commit(condition, before: null, "alarm.make", $"设置报警条件“{condition.Name}”", form.Reason, ct);
        return new SavedCondition(condition.Id, condition.Version);
    }

    private async Task<Outcome<SavedCondition>> Change(string id, ConditionForm form, CancellationToken ct)
    {
        await using var heldLock = await alarmLock.Take(db, ct);
        if (await db.Set<AlarmCondition>().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } condition)
            return Refusal.NotFound;
        db.ExpectVersion(condition, form.Version);
        if (await ConditionForms.Validate(form, db.Caller.Division, sources, ct) is { } fault)
            return fault;
        var before = condition.Wording;
        (condition.Name, condition.Scope, condition.Rule) = (form.Name.Trim(), form.Scope, form.Rule);
        await Commit(condition, before, "alarm.change", $"修改报警条件“{condition.Name}”", form.Reason, ct);
        return new SavedCondition(id, condition.Version);
    }

    private async Task<Outcome<SavedCondition>> Switch(string id, Switching request, bool on, CancellationToken ct)
    {
        await using var heldLock = await alarmLock.Take(db, ct);
        if (await db.Set<AlarmCondition>().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } condition)
            return Refusal.NotFound;
        db.ExpectVersion(condition, request.Version);
        if (FormFields.Validate(request) is { } invalid)
            return invalid;
        if (condition.Enabled == on)
            return Refusal.Of("alarm-switched", on ? "该报警条件已经启用。" : "该报警条件已经停用。");
        var before = condition.Wording;
        condition.Enabled = on;
        await Commit(condition, before, on ? "alarm.enable" : "alarm.disable", $"{(on ? "启用" : "停用")}报警条件“{condition.Name}”", request.Reason, ct);
        return new SavedCondition(id, condition.Version);
    }

    private async Task Commit(AlarmCondition condition, AlarmWording? before, string kind, string title, string reason, CancellationToken ct)
    {
        (condition.EditedBy, condition.EditedAt, condition.StartsAt) = (db.Caller.Name, db.Now, db.Now);
        var change = new AlarmConditionChange
        {
            Id = NewId.Make(),
            ConditionId = condition.Id,
            Division = condition.Division,
            By = db.Caller.Name,
            Post = db.Caller.PostTitle,
            At = db.Now,
            Reason = reason.Trim(),
            Before = before,
            After = condition.Wording,
        };
        db.Add(change);
        db.RemoveRange(await db.Set<AlarmStanding>().IgnoreQueryFilters().Where(standing => standing.ConditionId == condition.Id).ToListAsync(ct));
        var audit = new AuditRecord(kind, "alarm-condition", condition.Id, title) { Reason = change.Reason }.AddEvidence(
            "config",
            new
            {
                condition.Id,
                before,
                after = condition.Wording,
                change.Reason,
            }
        );
        await db.RunUnderLock(() => db.Commit(audit, ct), ct);
        live.Raise("alarm-conditions");
    }
}
