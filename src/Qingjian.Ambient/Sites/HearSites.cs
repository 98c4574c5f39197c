using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Sites;

/// <summary>Passes the hourly values that the gateway has stored from site loggers through ValueGate. Processing an hour twice changes nothing, so the position
/// in the list of changes is advanced after the commit.</summary>
[Job("接收点位数采仪的小时值")]
internal sealed class HearSites(AmbientDb db, IReadings readings, ValueGate gate, SiteLaw law, LiveSignals live) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(30);

    private const int ChangesAtOnce = 5_000;

    public async Task Run(CancellationToken ct)
    {
        var loggerSites = db.Sites.AsNoTracking().Where(site => site.Mn != null);
        if (!await loggerSites.AnyAsync(ct))
            return;
        var position = (await db.Database.SqlQuery<long>($"""SELECT up_to AS "Value" FROM ambient_heard""").ToListAsync(ct))[0];
        while (readings.ListChanges(position, ChangesAtOnce) is { Count: > 0 } changes)
        {
            // The sites are read after the changes, so that a logger set up in the meantime is not skipped.
            var sites = await loggerSites.ToDictionaryAsync(site => site.Mn!, StringComparer.OrdinalIgnoreCase, ct);
            var audits = new List<AuditRecord>();
            foreach (var hours in changes.Where(change => change.Kind is PeriodKind.Hour && sites.ContainsKey(change.Mn)).GroupBy(change => sites[change.Mn]))
                if (
                    await gate.Admit(hours.Key, SitePeriod.Hour, [.. BuildEntries(hours.Key, hours.Select(change => change.Time).Distinct())], ct)
                    is > 0
                        and var entered
                )
                    audits.Add(new("site.values", "site", hours.Key.Id, $"接收{hours.Key.Name}数采仪的{entered}条数据"));
            if (audits.Count > 0)
            {
                await db.CommitAll(audits, ct);
                db.ChangeTracker.Clear();
                live.Raise(Site.Topic);
            }
            position = changes[^1].Position;
            await db.Database.ExecuteSqlAsync($"UPDATE ambient_heard SET up_to = {position}", ct);
        }
    }

    private IEnumerable<(DateTimeOffset At, ValueEntry Entry)> BuildEntries(Site site, IEnumerable<DateTimeOffset> hours)
    {
        var network = law.GetNetwork(site.Kind);
        return from hour in hours
            where gate.CheckAccepts(site, SitePeriod.Hour, hour) is null
            from reading in readings.Of(site.Mn!, PeriodKind.Hour, hour, hour.AddSeconds(1))
            from packet in reading.Factors.GroupBy(factor => factor.RawPacketId)
            let values = ReadValues(site, network, packet)
            select (hour, new ValueEntry(ValueWay.Logger, site.Mn!, packet.First().ReceivedAt, packet.Key.ToString(CultureInfo.InvariantCulture), values));
    }

    private static Dictionary<string, SiteValue> ReadValues(Site site, SiteLaw.Network network, IEnumerable<FactorReading> factors)
    {
        var values = new Dictionary<string, SiteValue>();
        foreach (var factorReading in factors)
        {
            if (network.Find(factorReading.Code) is not { } factor || ReadNumber(factorReading) is not { } number)
                continue;
            var unit = site.SentIn.GetValueOrDefault(factorReading.Code) ?? factor.SentIn ?? factor.Unit;
            if (factor.Read(number, unit) is not { } value)
                continue;
            // A value above the instrument's range counts, because leaving out the worst hours would make the air look better.
            values[factorReading.Code] = factorReading is { Flag: 'N', FlagIsState: false }
                ? value
                : value with
                {
                    Sent = FormattableString.Invariant($"{number} {unit} {factorReading.FlagName}"),
                    Flaw = factorReading.Flag == 'T' ? value.Flaw : ValueFlaw.Flagged,
                };
        }
        return values;
    }

    // Noise levels arrive as Leq-Data.
    private static decimal? ReadNumber(FactorReading factorReading) =>
        factorReading.Value
        ?? (decimal.TryParse(factorReading.Others.GetValueOrDefault("Data"), NumberStyles.Float, CultureInfo.InvariantCulture, out var level) ? level : null);
}
