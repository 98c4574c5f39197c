using Qingjian.Judgement;
using Qingjian.Judgement.Electricity;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Devices.Meters.Controls;

namespace Qingjian.Monitoring.Devices.Meters;

/// <summary>Answers other modules' queries about electricity.</summary>
internal sealed class MeterQuestions(MonitoringDb db, MeterPower power, Rulebook book) : IElectricity
{
    private IQueryable<LinkageViolation> Violations => db.Set<LinkageViolation>().AsNoTracking().Where(v => v.WithdrawnAt == null);

    public async Task<IReadOnlyDictionary<string, PowerUse>> LoadPowerUse(
        IReadOnlyDictionary<string, (DateTimeOffset From, DateTimeOffset Until)> hours,
        CancellationToken ct
    )
    {
        var useByEnterprise = new Dictionary<string, PowerUse>();
        var enterpriseIds = hours.Keys.ToList();
        var meters = await db.Set<MeterPoint>().AsNoTracking().Where(m => enterpriseIds.Contains(m.EnterpriseId!) && m.RetiredAt == null).ToListAsync(ct);
        if (meters.Count == 0)
            return useByEnterprise;
        var (first, last) = (hours.Values.Min(each => each.From), hours.Values.Max(each => each.Until));
        var linkages = db.Set<MeterLinkage>().Where(linkage => enterpriseIds.Contains(linkage.EnterpriseId!)).Select(linkage => linkage.Id);
        var breaches = await Violations.Where(v => linkages.Contains(v.LinkageId) && v.FromAt < last && v.ToAt > first).OrderBy(v => v.FromAt).ToListAsync(ct);
        foreach (var plant in meters.GroupBy(meter => meter.EnterpriseId!))
        {
            var (since, until) = hours[plant.Key];
            useByEnterprise[plant.Key] = new(
                WasStopped([.. plant.Where(meter => meter.Kind is MeterKind.Production)], since, until),
                [.. breaches.Where(v => v.EnterpriseId == plant.Key && v.FromAt < until && v.ToAt > since).Select(v => v.Say)]
            );
        }
        return useByEnterprise;
    }

    public async Task<IReadOnlyList<PowerBreach>> ListBreaches(ListQuery query, CancellationToken ct)
    {
        var stretches = await Violations
            .InDivision(query.Division)
            .Between(query, v => v.FromAt)
            .WhereContains(query, v => v.EnterpriseName)
            .Select(v => new PowerBreach(v.Id, v.EnterpriseId!, v.EnterpriseName, v.Division, v.FromAt, v.Say, ""))
            .ToListAsync(ct);
        var days = await db.Set<ControlDay>()
            .Where(day => day.Result == ControlResult.NotExecuted)
            .InDivision(query.Division)
            .Between(query, day => day.Day)
            .Join(
                db.Set<ControlTarget>().WhereContains(query, target => target.EnterpriseName),
                day => day.TargetId,
                target => target.Id,
                (day, target) =>
                    new PowerBreach(
                        day.Id,
                        day.EnterpriseId!,
                        target.EnterpriseName,
                        day.Division,
                        BeijingTime.StartOf(day.Day),
                        "停限产指令未执行：" + day.Say,
                        "/control-orders/" + day.OrderId
                    )
            )
            .ToListAsync(ct);
        return [.. stretches.Select(each => each with { Path = $"/meters/plants/{each.EnterpriseId}?day={BeijingTime.DayOf(each.At):yyyy-MM-dd}" }), .. days];
    }

    private bool WasStopped(List<MeterPoint> production, DateTimeOffset since, DateTimeOffset until)
    {
        if (production.Count == 0 || book.ElectricityOn(BeijingTime.DayOf(since)) is not { } rule)
            return false;
        var powerByMeter = power.ReadPower(production, since, until, rule);
        return production.TrueForAll(meter =>
            MeterStates.BuildSpans(powerByMeter[meter.Id], meter.Thresholds, since, until, rule) is { Count: > 0 } spans
            && spans.All(span => span.State is MeterState.Off or MeterState.Idle)
        );
    }
}
