using Qingjian.Judgement.AlarmConditions;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Audit;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>在历史数据上试: finds when the condition would have been raised, as far back as the values it evaluates are stored. The trial runs in the background and
/// reports its progress; no alarm is raised and nobody is notified.</summary>
internal static class TryCondition
{
    private const int DefaultDays = 7;

    /// <param name="Scope">Which outlets.</param>
    /// <param name="Rule">The condition as it stands in the form.</param>
    /// <param name="From">First day of the data, Beijing; null for the last seven days.</param>
    internal sealed record Request(AlarmScope Scope, AlarmRule Rule, DateOnly? From = null);

    internal sealed record Asked(string Id);

    /// <param name="Done">Stretches of outlets done.</param>
    /// <param name="Total">In all; 0 while it waits for another trial.</param>
    /// <param name="Result">The result; null while the trial runs.</param>
    /// <param name="Fault">Why the trial failed; null if it has not failed.</param>
    internal sealed record View(int Done, int Total, TrialResult? Result, string? Fault);

    public static void Map(RouteGroupBuilder conditions)
    {
        conditions.MapPost("/try", StartTrial).Requires(Permission.ManageMonitors).WithSummary("在历史数据上试算报警条件");
        conditions.MapGet("/try/{id}", ReadProgress).Requires(Permission.ManageMonitors).WithSummary("报警条件试算的进度和结果");
    }

    /// <summary>The number of days for which values of a period are stored. Hour values are stored indefinitely, but at most ten years are evaluated.</summary>
    public static int DaysKept(AlarmPeriod period, ReadingOptions kept) =>
        period switch
        {
            AlarmPeriod.Realtime => (int)kept.KeepRealtime.TotalDays,
            AlarmPeriod.Minute => (int)kept.KeepMinutes.TotalDays,
            _ => 3660,
        };

    private static async Task<Outcome<Asked>> StartTrial(
        Request request,
        MonitoringDb db,
        ISources sources,
        ConditionTrials trials,
        IOptions<ReadingOptions> kept,
        AuditTrail auditTrail,
        CancellationToken ct
    )
    {
        if (await ConditionForms.Validate(request.Scope, db.Caller.Division, sources, ct) is { } scopeRefusal)
            return scopeRefusal;
        if (ConditionForms.Validate(request.Rule) is { } fault)
            return fault;
        var now = BeijingTime.ClockOf(db.Now);
        var from = request.From is { } day ? day.ToDateTime(TimeOnly.MinValue) : now.AddDays(-DefaultDays);
        if (from >= now)
            return Refusal.OfField("try-from", "from", "起始日不能晚于今天，请选择以前的日期。");
        var shortest = request.Rule.Leaves().Select(leaf => leaf.Period).Distinct().MinBy(period => DaysKept(period, kept.Value));
        var earliest = now.Date.AddDays(-DaysKept(shortest, kept.Value));
        if (from < earliest)
            return Refusal.OfField(
                "try-from",
                "from",
                $"条件用到的{ReadSource.DescribeKind(GatherFeed.KindOf(shortest))}自{earliest:yyyy年M月d日}起才有记录，请选择该日或以后的日期。"
            );
        var trial = new ConditionTrial(NewId.Make(), db.Caller, request.Scope, request.Rule, from, now);
        await trials.Enqueue(trial, ct);
        await auditTrail.Record(new AuditRecord("alarm.try", "alarm-condition", "try", $"试算报警条件：{from:yyyy-MM-dd HH:mm}起的数据"), ct);
        return new Asked(trial.Id);
    }

    private static async Task<Outcome<View>> ReadProgress(string id, MonitoringDb db, ConditionTrials trials, CancellationToken ct) =>
        await trials.Find(id, db.Caller.PersonId, ct) is { } view
            ? view
            : Refusal.Of("trial-gone", "未找到本次试算：已超过一天，或已被新的试算取代。请重新试算。").WithStatus(StatusCodes.Status404NotFound);
}
