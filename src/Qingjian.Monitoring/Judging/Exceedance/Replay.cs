using Qingjian.Judgement;
using Qingjian.Monitoring.Judging.Incineration;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Judges one outlet and day again from what is stored, and writes nothing.</summary>
internal sealed class Replay(MonitoringDb db, Rulebook book, ISources sources, GatherHours gather, JudgeDays days, JudgeFurnace furnaces, JudgeMarking marking)
{
    /// <param name="Stored">The packed rows as they are kept, by period and beginning.</param>
    /// <param name="Now">The same rows as judged now.</param>
    public sealed record Result(IReadOnlyDictionary<(LimitPeriod, DateTime), JudgedRow> Stored, IReadOnlyList<JudgedNow> Now);

    /// <summary>Null for an outlet the caller may not see, or one without limits on the day.</summary>
    /// <param name="outletId">Outlet.</param>
    /// <param name="day">Day of the data.</param>
    /// <param name="rulesOf">Judge by the rules of another day instead, to see what their result would have been.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<Result?> RejudgeDay(string outletId, DateOnly day, DateOnly? rulesOf, CancellationToken ct)
    {
        if (await sources.DutiesOf(outletId, day, ct) is not { } duties || OutletLaw.Of(book, duties, rulesOf) is not { } law)
            return null;
        var rows = new JudgedRows(db);
        var first = JudgedRow.SlotOf(LimitPeriod.Hour, day.ToDateTime(TimeOnly.MinValue));
        var hours = (await rows.Read(LimitPeriod.Hour, [outletId], first, first + 23, ct)).Values.ToDictionary(row => row.Start);
        var slot = JudgedRow.SlotOf(LimitPeriod.Day, day.ToDateTime(TimeOnly.MinValue));
        var dayRows = await rows.Read(LimitPeriod.Day, [outletId], slot, slot, ct);
        var stored = hours.Values.Concat(dayRows.Values).ToDictionary(row => (row.Period, row.Start));

        var decisions = (await days.LoadDecisions([outletId], day, ct))(outletId);
        var values = gather.GatherByFactor(law, 0, 24, decisions, (factor, hour) => JudgeDays.FindValidMinutes(hours, factor, hour));
        var judgedNow = JudgeOutlet.JudgeHours(law, values).ToList();
        var markingVerdicts = (await marking.LoadDayJudge([outletId], day, ct))(law, values);
        if (JudgeOutlet.JudgeDay(law, values, dayRows.Count > 0, [.. await furnaces.JudgeDay(law, ct), .. markingVerdicts]) is { } judged)
            judgedNow.Add(judged);
        return new(stored, judgedNow);
    }
}
