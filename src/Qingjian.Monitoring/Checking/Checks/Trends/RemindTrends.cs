using Qingjian.Judgement;
using Qingjian.Judgement.Checks;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Checking.Checks.Trends;

/// <summary>苗头性问题提醒: when the newest hour of an outlet has come, looks for trends towards a limit and notifies the enterprise, once a day for each. The
/// position in the list of changes is stored, so that an hour that comes while the program is down is looked at afterwards.</summary>
[Job("苗头性问题提醒")]
internal sealed class RemindTrends(
    MonitoringDb db,
    GatherSeries gather,
    ISources sources,
    IReadings readings,
    IStations stations,
    Rulebook book,
    LiveSignals live,
    TimeProvider clock
) : IRecurringJob
{
    /// <summary>How often arrived hours are looked at.</summary>
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(10);

    /// <summary>Position in the list of changes.</summary>
    public const string CursorKey = "trend-cursor";

    private const int LookBackDays = 2;
    private const int ChangesAtOnce = 20_000;

    public async Task Run(CancellationToken ct)
    {
        var now = BeijingTime.ClockOf(clock.GetUtcNow());
        var fullHour = now.Date.AddHours(now.Hour);
        var storedCursor = (await db.States.AsNoTracking().FirstOrDefaultAsync(state => state.Key == CursorKey, ct))?.Value ?? 0;
        var (arrived, cursor) = FindArrivedOutlets(storedCursor, fullHour.AddHours(-1));
        if (cursor == storedCursor)
            return;
        if (arrived.Count > 0)
            await CheckOutlets(fullHour, arrived, ct);
        await db.SavePosition(CursorKey, cursor, ct);
    }

    // Considers only the hour that has just ended. Older hours that arrive late are left to the verdicts.
    private (HashSet<string> Outlets, long Cursor) FindArrivedOutlets(long cursor, DateTime hour)
    {
        var outlets = new HashSet<string>(StringComparer.Ordinal);
        while (readings.ListChanges(cursor, ChangesAtOnce) is { Count: > 0 } changes)
        {
            foreach (var change in changes)
            {
                if (change.Kind != PeriodKind.Hour || BeijingTime.ClockOf(change.Time) != hour || stations.Find(change.Mn) is not { } station)
                    continue;
                outlets.UnionWith(station.Bindings.Where(binding => binding.IsValidOn(DateOnly.FromDateTime(hour))).Select(binding => binding.OutletId));
            }
            cursor = changes[^1].Position;
        }
        return (outlets, cursor);
    }

    /// <summary>Looks at outlets as they stood at a full hour (Beijing clock).</summary>
    internal async Task CheckOutlets(DateTime now, IReadOnlyCollection<string> outlets, CancellationToken ct)
    {
        var day = DateOnly.FromDateTime(now.AddTicks(-1));
        if (book.TrendsOn(day) is not { } rule)
            return;
        var duties = await sources.DutiesOf(outlets, day, ct);
        var stops = (await CheckHours.LoadStopMarks(db, outlets, now, ct)).ToLookup(mark => mark.OutletId);
        var sentReminders = (
            await db
                .Reminders.AsNoTracking()
                .Where(reminder => reminder.Day == day && outlets.Contains(reminder.OutletId))
                .Select(reminder => new
                {
                    reminder.OutletId,
                    reminder.Factor,
                    reminder.Kind,
                })
                .ToListAsync(ct)
        ).Select(reminder => (reminder.OutletId, reminder.Factor, reminder.Kind)).ToHashSet();
        foreach (var id in outlets)
        {
            if (!duties.TryGetValue(id, out var duty) || duty.Outlet.Closed || OutletLaw.Of(book, duty) is not { } law)
                continue;
            var gathered = gather.Load(duty, now, now, [.. stops[id]], LookBackDays);
            foreach (var series in gathered.Factors)
            {
                var (hourly, daily) = (FindUpperLimit(law, series.Factor, LimitPeriod.Hour), FindUpperLimit(law, series.Factor, LimitPeriod.Day));
                if (hourly is null && daily is null)
                    continue;
                var hours = series.Hours.Where(hour => hour.Value is not null).Select(hour => (hour.Start, hour.Value!.Value)).ToList();
                foreach (var trend in Judgement.Checks.Trends.FindTrends(hours, now, hourly?.Range.High, daily?.Range.High, rule))
                    if (sentReminders.Add((id, series.Factor, trend.Kind)))
                        await SendReminder(duty, series.Factor, trend, (trend.Kind == TrendKind.Rising ? hourly : daily)!, now, rule, ct);
            }
        }
    }

    private async Task SendReminder(OutletDuties duty, string factor, Trend trend, Limit limit, DateTime now, TrendRule rule, CancellationToken ct)
    {
        var (outlet, name, day) = (duty.Outlet, GatherSeries.NameOf(factor), DateOnly.FromDateTime(now.AddTicks(-1)));
        var reminder = new TrendReminder
        {
            Id = NewId.Make(),
            Kind = trend.Kind,
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            Division = outlet.Division,
            OutletId = outlet.Id,
            OutletName = $"{outlet.Code} {outlet.Name}",
            Factor = factor,
            FactorName = name,
            Day = day,
            At = db.Now,
            Value = Math.Round(trend.Value, 4),
            Expected = Math.Round(trend.Expected, 4),
            Limit = trend.Limit,
            LimitName = limit.Name,
            Unit = limit.Unit,
            HoursLeft = trend.HoursLeft,
            Say = trend.Say,
            RuleDigest = rule.Rule.Digest,
        };
        db.Reminders.Add(reminder);
        var summary = $"{outlet.EnterpriseName}{outlet.Name}{name}{trend.Say}（{limit.Name}）。请及时检查，避免超标。";
        await db.Commit(
            new AuditRecord("trend.remind", "reminder", reminder.Id, $"苗头提醒 {outlet.EnterpriseName} {outlet.Code} {name}")
                .AddEvidence(
                    "case.step",
                    new
                    {
                        reminder.Id,
                        reminder.OutletId,
                        reminder.Factor,
                        kind = reminder.Kind,
                        reminder.Day,
                        reminder.At,
                        reminder.Value,
                        reminder.Expected,
                        reminder.Limit,
                        rule = reminder.RuleDigest,
                    }
                )
                .Publish(
                    new OutsideNotice("trend.reminder", "", "", outlet.Division, outlet.EnterpriseId, ["enterprise"]) { Path = "/reminders", InPerson = true }
                )
                .Publish(new TrendReminded(reminder.Id, outlet.Id, outlet.EnterpriseId, outlet.Division, factor, name, summary, reminder.At))
                .Publish(BuildWarningEvent(reminder, limit, now, summary, rule)),
            ct
        );
        db.ChangeTracker.Clear();
        live.RaiseFor(db, "reminders", "inbox");
    }

    // The supervision rules say what a trend leads to: a warning for the 24-hour watch and among the orders, closed automatically.
    private static SupervisionEvent BuildWarningEvent(TrendReminder reminder, Limit limit, DateTime now, string summary, TrendRule rule) =>
        new(
            $"trend-{reminder.Id}",
            "trend",
            reminder.OutletId,
            reminder.Factor,
            reminder.FactorName,
            BeijingTime.InstantOf(now.AddHours(-1)),
            BeijingTime.InstantOf(now),
            summary,
            "blue",
            rule.Rule.Trust.Word()
        )
        {
            Value = reminder.Value,
            Limit = limit.Text,
            LimitName = reminder.LimitName,
            Unit = reminder.Unit,
        };

    // Ranges (pH) are skipped, because they have no single limit that a value rises towards.
    private static Limit? FindUpperLimit(OutletLaw law, string factor, LimitPeriod period) =>
        law
            .Rules.Limits.ListFor(factor, period)
            .Where(limit => limit is { ManualOnly: false, IsBinding: true, Range.Low: null })
            .MinBy(limit => limit.Range.High);
}
