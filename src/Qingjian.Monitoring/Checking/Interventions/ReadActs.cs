using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Audit;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Interventions;

/// <summary>Interventions in data that the audit log records: releases, rules, settings, commands. Who may see an audit record follows from its
/// object.</summary>
internal sealed class ReadActs(MonitoringDb db, VisibleStations stations, ISources sources)
{
    private const int MaxRows = 50_000;

    /// <summary>What an audit record is about, as far as the caller may see it.</summary>
    private sealed record AuditSubject(string? EnterpriseId, string? EnterpriseName, string Division, string? OutletId, string? OutletName, string? Path);

    public async Task<List<Intervention>> ListTraces(InterventionPeriod period, CancellationToken ct)
    {
        var (from, until, kinds) = (period.From, period.Until, ActTrace.Known.Keys.ToList());
        var rows = await db.Set<AuditRow>()
            .AsNoTracking()
            .Where(row => row.At >= from && row.At < until && row.Result == "done" && kinds.Contains(row.Kind) && row.PersonId != "system")
            .OrderByDescending(row => row.At)
            .ThenByDescending(row => row.Position)
            .Take(MaxRows)
            .ToListAsync(ct);
        var monitors = stations.All.ToDictionary(station => station.MonitorId);
        List<string> ObjectIdsOf(string type) => [.. rows.Where(row => row.ObjectType == type).Select(row => row.ObjectId).Distinct()];
        var outlets = await sources.LoadOutlets(ObjectIdsOf("outlet"), ct);
        var (findingIds, orderIds) = (ObjectIdsOf("finding"), ObjectIdsOf("order"));
        var findings = await db.Findings.AsNoTracking().Where(finding => findingIds.Contains(finding.Id)).ToDictionaryAsync(finding => finding.Id, ct);
        var orders = await db.Orders.AsNoTracking().Where(order => orderIds.Contains(order.Id)).ToDictionaryAsync(order => order.Id, ct);

        AuditSubject? FindSubject(AuditRow row) =>
            row.ObjectType switch
            {
                "monitor" => monitors.TryGetValue(row.ObjectId, out var station) ? ToSubject(station) : null,
                "outlet" => outlets.TryGetValue(row.ObjectId, out var outlet)
                    ? new(
                        outlet.EnterpriseId,
                        outlet.EnterpriseName,
                        outlet.Division,
                        outlet.Id,
                        $"{outlet.Code} {outlet.Name}",
                        $"/sources/{outlet.EnterpriseId}"
                    )
                    : null,
                "finding" => findings.TryGetValue(row.ObjectId, out var finding)
                    ? new(finding.EnterpriseId, finding.EnterpriseName, finding.Division, finding.OutletId, finding.OutletName, $"/findings/{finding.Id}")
                    : null,
                "order" => orders.TryGetValue(row.ObjectId, out var order)
                    ? new(order.EnterpriseId, order.EnterpriseName, order.Division, order.OutletId, order.OutletName, $"/orders/{order.Id}")
                    : null,
                // Rules are visible to everybody.
                "rule" => new(EnterpriseId: null, EnterpriseName: null, row.Division, OutletId: null, OutletName: null, $"/rules/{row.ObjectId}"),
                "rule-draft" => new(EnterpriseId: null, EnterpriseName: null, row.Division, OutletId: null, OutletName: null, $"/rule-drafts/{row.ObjectId}"),
                "calendar" => new(EnterpriseId: null, EnterpriseName: null, row.Division, OutletId: null, OutletName: null, "/calendar"),
                // Bytes from an unknown sender have no area, so the area of the post that handled them decides who sees the record.
                _ => row.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal)
                    ? new(EnterpriseId: null, EnterpriseName: null, row.Division, OutletId: null, OutletName: null, Path: null)
                    : null,
            };
        return
        [
            .. from row in rows
            let about = FindSubject(row)
            where about is not null
            let trace = ActTrace.Known[row.Kind]
            select new Intervention(
                $"act-{row.Position}",
                row.At,
                trace.Kind,
                trace.Risk,
                row.PersonName,
                row.Post,
                about.EnterpriseId,
                about.EnterpriseName,
                about.Division,
                about.OutletId,
                about.OutletName,
                DataFrom: null,
                DataTo: null,
                row.Title,
                row.Reason,
                trace.Before ?? DescribeDigest(row.BeforeDigest),
                trace.After ?? DescribeDigest(row.AfterDigest),
                row.ObjectType,
                row.ObjectId,
                about.Path
            ),
        ];
    }

    private static AuditSubject ToSubject(Station station)
    {
        var binding = station.Bindings.FirstOrDefault(each => each.Until is null) ?? (station.Bindings.Count > 0 ? station.Bindings[0] : null);
        return new(
            station.EnterpriseId,
            station.EnterpriseName,
            station.Division,
            binding?.OutletId,
            binding is null ? null : $"{binding.OutletCode} {binding.OutletName}",
            $"/links/{station.MonitorId}"
        );
    }

    // The audit log proves what changed without holding the content.
    private static string DescribeDigest(string? digest) => digest is null ? "没有记录" : $"登记内容校验值 {digest[..16]}…";
}
