using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Tracing;
using Qingjian.Platform.Core.Undo;

namespace Qingjian.Ambient.Release;

/// <summary>Imported values cannot be undone once a source tracing or a release is based on them. The daily means are updated automatically.</summary>
internal sealed class UndoValues(AmbientDb db) : UndoRule
{
    public override string Table => "ambient_site_values";

    public override string PathOf(ImportedRecord record) => $"/sites/{record.As<SiteValues>().SiteId}";

    public override async Task KeepNeededRecords(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        var (sites, since) = (records.Select(each => each.As<SiteValues>().SiteId).Distinct().ToList(), records[0].At);
        var traces = await db.Set<SourceTrace>()
            .IgnoreQueryFilters()
            .Where(each => sites.Contains(each.SiteId) && each.TracedAt >= since)
            .Select(each => new
            {
                each.Id,
                each.Number,
                each.SiteId,
                each.FromAt,
                each.UntilAt,
            })
            .ToListAsync(ct);
        var releases = await db.Set<DataRelease>()
            .IgnoreQueryFilters()
            .Where(each => each.State == DataReleaseState.Released && each.ReleasedAt >= since)
            .Select(each => new
            {
                each.Id,
                each.Title,
                each.Division,
                each.Month,
            })
            .ToListAsync(ct);
        foreach (var (record, values) in records.Select(each => (each, each.As<SiteValues>())))
        {
            var day = BeijingTime.DayOf(values.At);
            if (traces.Find(each => each.SiteId == values.SiteId && each.FromAt <= values.At && values.At < each.UntilAt) is { } trace)
                record.KeepBecause($"{trace.Number}据此溯源；如数据有误，请在点位的页面上审核为无效。", SourceTrace.Pages + trace.Id);
            else if (
                releases.Find(each =>
                    each.Month == day.AddDays(1 - day.Day) && values.Division.StartsWith(DivisionScope.Prefix(each.Division), StringComparison.Ordinal)
                ) is
                { } release
            )
                record.KeepBecause($"已经计入“{release.Title}”并发布；请先撤销该次发布，再撤销导入。", $"/data-releases/{release.Id}");
        }
    }
}
