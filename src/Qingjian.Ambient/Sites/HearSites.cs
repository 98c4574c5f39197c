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
        var heard = db.Sites.AsNoTracking().Where(site => site.Mn != null);
        if (!await heard.AnyAsync(ct))
            return;
        var position = (await db.Database.SqlQuery<long>($"""SELECT up_to AS "Value" FROM ambient_heard""").ToListAsync(ct))[0];
        while (readings.Changes(position, ChangesAtOnce) is { Count: > 0 } changes)
        {
            // The sites are read after the changes, so that a logger set up in the meantime is not skipped.
            var sites = await heard.ToDictionaryAsync(site => site.Mn!, StringComparer.OrdinalIgnoreCase, ct);
            var audits = new List<AuditRecord>();
            foreach (var hours in changes.Where(change => change.Kind is PeriodKind.Hour && sites.ContainsKey(change.Mn)).GroupBy(change => sites[change.Mn]))
                if (
                    await gate.Admit(hours.Key, SitePeriod.Hour, [.. Arrivals(hours.Key, hours.Select(change => change.Time).Distinct())], ct)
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

    private IEnumerable<(DateTimeOffset At, ValueEntry Entry)> Arrivals(Site site, IEnumerable<DateTimeOffset> hours)
    {
        var network = law.Of(site.Kind);
        return from hour in hours
            where gate.Bar(site, SitePeriod.Hour, hour) is null
            from reading in readings.Of(site.Mn!, PeriodKind.Hour, hour, hour.AddSeconds(1))
            from packet in reading.Factors.GroupBy(factor => factor.RawPacketId)
            let values = ValuesOf(site, network, packet)
            select (hour, new ValueEntry(ValueWay.Logger, site.Mn!, packet.First().ReceivedAt, packet.Key.ToString(CultureInfo.InvariantCulture), values));
    }

    private static Dictionary<string, SiteValue> ValuesOf(Site site, SiteLaw.Network network, IEnumerable<FactorReading> factors)
    {
        var values = new Dictionary<string, SiteValue>();
        foreach (var sent in factors)
        {
            if (network.Find(sent.Code) is not { } factor || NumberOf(sent) is not { } number)
                continue;
            var unit = site.SentIn.GetValueOrDefault(sent.Code) ?? factor.SentIn ?? factor.Unit;
            if (factor.Read(number, unit) is not { } value)
                continue;
            // A value above the instrument's range counts, because leaving out the worst hours would make the air look better.
            values[sent.Code] = sent is { Flag: 'N', FlagIsState: false }
                ? value
                : value with
                {
                    Sent = FormattableString.Invariant($"{number} {unit} {sent.FlagName}"),
                    Flaw = sent.Flag == 'T' ? value.Flaw : ValueFlaw.Flagged,
                };
        }
        return values;
    }

    // Noise levels arrive as Leq-Data.
    private static decimal? NumberOf(FactorReading sent) =>
        sent.Value ?? (decimal.TryParse(sent.Others.GetValueOrDefault("Data"), NumberStyles.Float, CultureInfo.InvariantCulture, out var level) ? level : null);
}
