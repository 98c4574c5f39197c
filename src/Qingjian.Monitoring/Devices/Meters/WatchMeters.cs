using Qingjian.Judgement;
using Qingjian.Judgement.Electricity;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Devices.Meters;

/// <summary>用电巡查: finds stretches in which treatment was out of step with production, and counts the electricity of days. Each run rechecks the last hours, and
/// now and then the last days, so that late readings can correct earlier findings.</summary>
[Job("用电巡查")]
internal sealed class WatchMeters(MonitoringDb db, MeterPower power, CountMeterDays days, Rulebook book, WatchMeters.Pace pace, LiveSignals live)
    : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan UsualLookBack = TimeSpan.FromHours(12),
        DeepLookBack = TimeSpan.FromDays(4),
        NewMeterLookBack = TimeSpan.FromDays(31),
        DeepEvery = TimeSpan.FromHours(6),
        NewMeterAge = TimeSpan.FromHours(1);

    /// <summary>Remembers when the last days were last rechecked.</summary>
    internal sealed class Pace
    {
        public DateTimeOffset Deep { get; set; }
    }

    public async Task Run(CancellationToken ct)
    {
        var now = db.Now;
        if (book.ElectricityOn(BeijingTime.DayOf(now)) is not { } rule)
            return;
        var deep = now - pace.Deep >= DeepEvery;
        var meters = await db.Set<MeterPoint>().AsNoTracking().Where(meter => meter.RetiredAt == null).ToListAsync(ct);
        var linkages = (await db.Set<MeterLinkage>().AsNoTracking().Where(linkage => linkage.RetiredAt == null).ToListAsync(ct)).ToLookup(linkage =>
            linkage.EnterpriseId
        );
        foreach (var plant in meters.GroupBy(meter => meter.EnterpriseId))
        {
            var lookBack =
                now - plant.Max(meter => meter.CreatedAt) < NewMeterAge ? NewMeterLookBack
                : deep ? DeepLookBack
                : UsualLookBack;
            var from = BeijingTime.StartOf(BeijingTime.DayOf(now - lookBack));
            var powerByMeter = power.ReadPower([.. plant], from, now, rule);
            foreach (var linkage in linkages[plant.Key])
                await CheckLinkage(linkage, [.. plant], powerByMeter, from, now, rule, ct);
            await days.CountDays([.. plant], powerByMeter, DateOnly.FromDateTime(BeijingTime.ClockOf(from)), now, rule, ct);
            db.ChangeTracker.Clear();
        }
        if (deep)
            pace.Deep = now;
    }

    private async Task CheckLinkage(
        MeterLinkage linkage,
        List<MeterPoint> meters,
        IReadOnlyDictionary<string, IReadOnlyList<PowerReading>> powerByMeter,
        DateTimeOffset from,
        DateTimeOffset now,
        ElectricityRule rule,
        CancellationToken ct
    )
    {
        // Check only up to the newest reading, not up to now: that reading stays valid for a while, but whether a stretch has ended is not known yet.
        var newest = linkage
            .Production.Concat(linkage.Treatment)
            .SelectMany(id => powerByMeter.GetValueOrDefault(id) ?? [])
            .Select(reading => reading.At)
            .DefaultIfEmpty()
            .Max();
        if (newest <= from)
            return;
        var until = newest.AddMinutes(1) is var last && last < now ? last : now;
        var allFindings = Linkage.FindFaults(
            StatesOf(linkage.Production),
            StatesOf(linkage.Treatment),
            linkage.Relation,
            TimeSpan.FromMinutes(linkage.LeadMinutes),
            TimeSpan.FromMinutes(linkage.LagMinutes),
            rule
        );
        var storedViolations = await db.Set<LinkageViolation>()
            .Where(row => row.LinkageId == linkage.Id && (row.ToAt > from || row.GoingOn) && row.WithdrawnAt == null)
            .OrderBy(row => row.FromAt)
            .ToListAsync(ct);
        List<string> changes = [];
        // A violation that began before this window was found by an earlier run; this run can only find its end.
        foreach (var old in storedViolations.Where(row => row.FromAt <= from && row.GoingOn))
        {
            var continuesUntil = allFindings
                .Where(finding => finding.Fault == old.Fault && finding.From == from)
                .Select(finding => (DateTimeOffset?)finding.To)
                .FirstOrDefault();
            if (continuesUntil is null)
                (old.GoingOn, old.ToAt) = (false, old.ToAt > from ? from : old.ToAt);
            else
                (old.GoingOn, old.ToAt) = (continuesUntil >= until, continuesUntil.Value);
            if (!old.GoingOn)
                changes.Add($"{linkage.EnterpriseName}已结束");
        }
        var found = allFindings.Where(finding => finding.From > from).ToList();
        var unmatchedRows = storedViolations.Where(row => row.FromAt > from).ToList();
        var audit = new AuditRecord("linkage.find", "linkage", linkage.Id, "");
        foreach (var finding in found)
        {
            var productionKwh = linkage.Production.Sum(id => Energy.Between(powerByMeter.GetValueOrDefault(id) ?? [], finding.From, finding.To, rule).Kwh);
            var say = DescribeFinding(linkage, finding, productionKwh, meters);
            var goingOn = finding.To >= until;
            if (unmatchedRows.Find(row => row.Fault == finding.Fault && row.FromAt < finding.To && row.ToAt > finding.From) is { } before)
            {
                unmatchedRows.Remove(before);
                if (before.FromAt == finding.From && before.ToAt == finding.To && before.GoingOn == goingOn)
                    continue;
                (before.FromAt, before.ToAt, before.GoingOn, before.Kwh, before.Say) = (finding.From, finding.To, goingOn, productionKwh, say);
                changes.Add(goingOn ? $"{linkage.EnterpriseName}仍在继续" : $"{linkage.EnterpriseName}已结束，共{finding.Minutes:0}分钟");
                continue;
            }
            var row = new LinkageViolation
            {
                Id = NewId.Make(),
                LinkageId = linkage.Id,
                LinkageName = linkage.Name,
                EnterpriseId = linkage.EnterpriseId,
                EnterpriseName = linkage.EnterpriseName,
                Division = linkage.Division,
                Fault = finding.Fault,
                FromAt = finding.From,
                ToAt = finding.To,
                GoingOn = goingOn,
                Kwh = productionKwh,
                Say = say,
                Rule = rule.Rule.Digest,
                FoundAt = now,
            };
            db.Add(row);
            changes.Add(say);
            if (finding.Fault == LinkageFault.During && await IsClueDue(linkage, now, rule, ct))
            {
                row.ToldAt = now;
                audit.Publish(
                    new ElectricityBreach("treatment_off", row.Id, linkage.EnterpriseId!, linkage.Division, say, finding.From, finding.To, rule.Rule.Digest)
                );
            }
        }
        foreach (var gone in unmatchedRows)
        {
            gone.WithdrawnAt = now;
            changes.Add($"{gone.EnterpriseName}：后到的数据不再支持原认定（{gone.Say}）");
        }
        if (changes.Count == 0)
            return;
        await db.Commit(audit with { Title = $"治污设施联动：{changes[0]}{(changes.Count > 1 ? $"等{changes.Count}项" : "")}" }, ct);
        live.Raise("meters");

        IReadOnlyList<IReadOnlyList<MeterSpan>> StatesOf(IReadOnlyList<string> ids) =>
            [
                .. ids.Select(id => meters.Find(meter => meter.Id == id))
                    .OfType<MeterPoint>()
                    .Select(meter => MeterStates.BuildSpans(powerByMeter[meter.Id], meter.Thresholds, from, until, rule)),
            ];
    }

    // Limits how often a linkage raises a clue, so that a plant that offends every night causes one clue, not thirty.
    private async Task<bool> IsClueDue(MeterLinkage linkage, DateTimeOffset now, ElectricityRule rule, CancellationToken ct)
    {
        var since = now.AddDays(-rule.ClueAgainDays);
        return !await db.Set<LinkageViolation>().AnyAsync(row => row.LinkageId == linkage.Id && row.ToldAt > since, ct)
            && !db.Set<LinkageViolation>().Local.Any(row => row.LinkageId == linkage.Id && row.ToldAt > since);
    }

    private static string DescribeFinding(MeterLinkage linkage, LinkageFinding finding, decimal kwh, List<MeterPoint> meters)
    {
        string JoinNames(IReadOnlyList<string> ids) => string.Join('、', ids.Select(id => meters.Find(meter => meter.Id == id)?.Name).OfType<string>());
        var when = string.Create(
            CultureInfo.InvariantCulture,
            $"{BeijingTime.ClockOf(finding.From):yyyy-MM-dd HH:mm}至{BeijingTime.ClockOf(finding.To):HH:mm}"
        );
        var minutes = finding.Minutes.ToString("0", CultureInfo.InvariantCulture);
        return finding.Fault switch
        {
            LinkageFault.During =>
                $"{when}，生产设施（{JoinNames(linkage.Production)}）运行{minutes}分钟、用电{kwh.ToString("0.#", CultureInfo.InvariantCulture)}千瓦时，"
                    + $"治理设施（{JoinNames(linkage.Treatment)}）未同步运行",
            LinkageFault.Lead => $"{when}，治理设施（{JoinNames(linkage.Treatment)}）未在生产启动前{linkage.LeadMinutes}分钟运行",
            _ => $"{when}，治理设施（{JoinNames(linkage.Treatment)}）未在生产停止后继续运行{linkage.LagMinutes}分钟",
        };
    }
}
