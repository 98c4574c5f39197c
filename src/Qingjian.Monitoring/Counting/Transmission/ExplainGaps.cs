using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using Rulebook = Qingjian.Judgement.Rulebook;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>Looks up what the program knows about intervals without values: silences, quarantine, values of shorter periods.</summary>
internal sealed class ExplainGaps(MonitoringDb db, GatherHours gather, IReadings readings, IRawStore raw, LinkBoard links, ReadOutages outages, Rulebook book)
{
    /// <summary>The outage for which an hour was left out; null when it was withdrawn and the day is not yet counted again.</summary>
    public async Task<GapCause?> ExplainExcusedHour(DateTime hour, CancellationToken ct) =>
        (await outages.LoadExcusedHours(ct)).Ours.FindOutageOfHour(BeijingTime.InstantOf(hour)) is { } outage
            ? new("outage", $"平台中断：{outage.FormatTimes()}（{outage.Note ?? outage.Cause.InChinese()}）。非企业原因，补传后照常计入")
            : null;

    /// <summary>Why an outlet has no hour values from a moment on.</summary>
    /// <param name="outletId">Outlet.</param>
    /// <param name="from">First missing hour, Beijing clock.</param>
    /// <param name="hours">How many, 1 or more.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<GapCause> FindCause(string outletId, DateTime from, int hours, CancellationToken ct)
    {
        var (start, end) = (BeijingTime.InstantOf(from), BeijingTime.InstantOf(from.AddHours(hours)));
        var boundStations = gather.ListStations(outletId, DateOnly.FromDateTime(from));
        if (boundStations.Count > 0 && boundStations.All(station => station.State == MonitorState.Disabled))
            return new("disabled", "数采仪处于停用状态，报文不计入数据");
        var monitors = boundStations.Select(station => station.MonitorId).ToList();
        var silence = await db
            .Silences.AsNoTracking()
            .Where(each => monitors.Contains(each.MonitorId) && each.Since < end && (each.EndedAt == null || each.EndedAt > start))
            .OrderBy(each => each.Since)
            .FirstOrDefaultAsync(ct);
        var (refused, refusalWord, minutes, moments) = (0, (string?)null, 0, 0);
        foreach (var station in boundStations)
        {
            // Counts refused packets that arrived while the value was due, or within the following hour.
            var quarantineQuery = new QuarantineQuery
            {
                Mn = station.Mn,
                From = start.ToUnixTimeMilliseconds(),
                Until = end.AddHours(1).ToUnixTimeMilliseconds(),
                Take = 200,
            };
            refused += raw.CountQuarantine(quarantineQuery);
            refusalWord ??= raw.ListQuarantine(quarantineQuery).GroupBy(entry => entry.Reason).MaxBy(group => group.Count())?.Key is { } reason
                ? RefusalReasons.WordOf(reason)
                : null;
            minutes += readings.Of(station.Mn, PeriodKind.Minute, start, end).Count;
            moments += minutes > 0 ? 0 : readings.Of(station.Mn, PeriodKind.Realtime, start, end).Count;
        }
        // A gap that lasts beyond the outage, or whose line was silent long enough for an order, has a cause of its own.
        var ourFault = await PlatformOutages.Read(db, ct);
        var outage = Enumerable.Range(0, hours).All(hour => ourFault.FindOutageOfHour(start.AddHours(hour)) is not null)
            ? ourFault.FindOutageOfHour(start)
            : null;
        var silentAround = outage is not null && (await outages.LoadExcusedHours(ct)).FindFactorsSent(outletId, from) is { Count: 0 };
        var cause = GapCause.Of(
            new(
                boundStations.Count > 0,
                boundStations.Any(station =>
                    links.Find(station.Mn)?.LastPacketAt is not null
                    || readings.FindLatest(station.Mn, PeriodKind.Hour, start.AddYears(-1), end.AddYears(1)) is not null
                ),
                minutes + moments == 0 && silence is not null ? BeijingTime.ClockOf(silence.Since) : null,
                refused,
                refusalWord,
                minutes,
                moments
            )
            {
                OutageSince = outage is null || silentAround || silence is not null ? null : BeijingTime.ClockOf(outage.Since),
            }
        );
        return silentAround && ExcusedHours.Margin(book, DateOnly.FromDateTime(from)) > TimeSpan.Zero
            ? cause with
            {
                Text = $"{cause.Text}。其间虽有平台中断，但中断前后也未按时收到该排放口的小时数据，因此不予剔除",
            }
            : cause;
    }
}
