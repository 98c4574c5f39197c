using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Importing;

/// <summary>Stores the rows of a file, and marks imports as to be judged or as undone. <see cref="JudgeImports"/> does the rest.</summary>
internal sealed class KeepImported(GatewayDb db, ISources sources, LiveSignals live)
{
    private readonly Dictionary<string, int> ranks = [];
    private readonly Dictionary<string, bool> isOwnByFile = [];
    private (string Id, SourceFile File) import = ("", new(Id: null, ""));

    public void Begin(string importId, SourceFile file)
    {
        import = (importId, file);
        ranks.Clear();
        isOwnByFile.Clear();
    }

    /// <summary>Adds a row to the pending changes.</summary>
    public async Task<AuditRecord?> Add(
        SourceOutlet outlet,
        PeriodKind kind,
        DateTime time,
        string place,
        IReadOnlyList<ReadValue> values,
        CancellationToken ct
    )
    {
        var day = DateOnly.FromDateTime(time);
        // The commit that began the span may have failed, and another import may have taken its rank.
        if (
            !ranks.TryGetValue(outlet.Id, out var rank)
            || await db.ImportedSpans.FindAsync([outlet.Id, rank], ct) is not { } span
            || span.ImportId != import.Id
        )
        {
            ranks[outlet.Id] = rank =
                1 + (await db.ImportedSpans.IgnoreQueryFilters().Where(each => each.OutletId == outlet.Id).MaxAsync(each => (int?)each.Rank, ct) ?? 0);
            span = new()
            {
                OutletId = outlet.Id,
                Rank = rank,
                Division = outlet.Division,
                EnterpriseId = outlet.EnterpriseId,
                ImportId = import.Id,
                FileId = import.File.Id ?? "",
                FileName = import.File.Name,
                FirstDay = day,
                LastDay = day,
                MadeAt = db.Now,
            };
            db.Add(span);
        }
        (span.FirstDay, span.LastDay, span.Rows) = (day < span.FirstDay ? day : span.FirstDay, day > span.LastDay ? day : span.LastDay, span.Rows + 1);
        db.Add(
            new ImportedRow
            {
                OutletId = outlet.Id,
                Kind = kind,
                Time = BeijingTime.InstantOf(time),
                Rank = rank,
                Line = span.Rows,
                Place = place,
                Figures = values.ToDictionary(value => value.Code, value => value.Value),
            }
        );
        return null;
    }

    public IQueryable<ImportedSpan> QueryActiveSpans(string importId) => db.ImportedSpans.Where(span => span.ImportId == importId && !span.Undone);

    /// <summary>Whether a file belongs to the import that is being checked or taken.</summary>
    public async Task<bool> IsOwn(string fileId, CancellationToken ct) =>
        isOwnByFile.TryGetValue(fileId, out var known)
            ? known
            : isOwnByFile[fileId] = await QueryActiveSpans(import.Id).AnyAsync(span => span.FileId == fileId, ct);

    public async Task MarkForJudging(string importId, CancellationToken ct)
    {
        db.ChangeTracker.Clear();
        await using var transaction = await db.Database.BeginTransactionAsync(ct);
        var outlets = await RescheduleSpans(QueryActiveSpans(importId), set => set.SetProperty(span => span.Judged, true), ct);
        await db.Commit(new AuditRecord("import.judge", "import", importId, $"判定导入的监测数据，{outlets}个排放口时段"), ct);
        await transaction.CommitAsync(ct);
        live.Raise("imports");
    }

    /// <summary>An import that is not judged itself may correct one that is, so the overlapping spans are scheduled for judging.</summary>
    public Task RejudgeCorrected(string importId, CancellationToken ct) =>
        RescheduleSpans(
            QueryActiveSpans(importId)
                .Where(span =>
                    !span.Judged
                    && db.ImportedSpans.Any(other =>
                        other.OutletId == span.OutletId && other.Judged && !other.Undone && other.LastDay >= span.FirstDay && other.FirstDay <= span.LastDay
                    )
                ),
            _ => { },
            ct
        );

    public async Task Undo(string importId, Func<AuditRecord>? record, UndoReport report, CancellationToken ct)
    {
        var spans = await QueryActiveSpans(importId).AsNoTracking().OrderBy(span => span.FileName).ThenBy(span => span.OutletId).ToListAsync(ct);
        var outlets = await sources.DutiesOf([.. spans.Select(span => span.OutletId).Distinct()], db.Today, ct);
        var outletsWithLater = await QueryActiveSpans(importId)
            .Where(span =>
                db.ImportedSpans.Any(later => later.OutletId == span.OutletId && later.Rank > span.Rank && later.ImportId != importId && !later.Undone)
            )
            .Select(span => span.OutletId)
            .ToHashSetAsync(ct);
        foreach (var span in spans)
        {
            var outlet = outlets.GetValueOrDefault(span.OutletId)?.Outlet;
            var name =
                $"{outlet?.EnterpriseName} {outlet?.Code} {span.FirstDay:yyyy-MM-dd}至{span.LastDay:yyyy-MM-dd}的{span.Rows}行{(span.Judged ? "，连同据此作出的判定" : "")}";
            if (outletsWithLater.Contains(span.OutletId))
                name += "；后续文件中的重复行在导入时已跳过，如需保留，请重新导入这些文件";
            report.AddUndone(new(span.FileName, name), span.Rows, 0);
        }
        if (record is null)
            return;
        await using var transaction = await db.Database.BeginTransactionAsync(ct);
        await RescheduleSpans(QueryActiveSpans(importId), set => set.SetProperty(span => span.Undone, true), ct);
        await db.Commit(record(), ct);
        await transaction.CommitAsync(ct);
        live.Raise("readings");
    }

    public async Task<ImportJudging> ReadProgress(string importId, CancellationToken ct)
    {
        var spans = await QueryActiveSpans(importId)
            .Select(span => new
            {
                span.OutletId,
                span.Judged,
                span.FirstDay,
                span.LastDay,
                span.NextDay,
                span.DueAt,
            })
            .ToListAsync(ct);
        if (spans.Count == 0)
            return new(Asked: false, 0, 0, Path: null);
        var outlet = spans.Select(span => span.OutletId).Distinct().ToList() is [var one] ? $"&outletId={one}" : "";
        return new(
            spans.TrueForAll(span => span.Judged),
            spans.Sum(span => span.LastDay.DayNumber - span.FirstDay.DayNumber + 1),
            spans.Where(span => span.DueAt <= db.Now).Sum(span => span.LastDay.DayNumber - span.NextDay!.Value.DayNumber + 1),
            $"/verdicts?from={spans.Min(span => span.FirstDay):yyyy-MM-dd}&to={spans.Max(span => span.LastDay):yyyy-MM-dd}{outlet}"
        );
    }

    // Increments the version, so that a run now working on these spans cannot overwrite this change with its progress.
    private Task<int> RescheduleSpans(
        IQueryable<ImportedSpan> spans,
        Action<Microsoft.EntityFrameworkCore.Query.UpdateSettersBuilder<ImportedSpan>> change,
        CancellationToken ct
    )
    {
        var now = db.Now;
        return spans.ExecuteUpdateAsync(
            set =>
                change(
                    set.SetProperty(span => span.NextDay, span => span.FirstDay)
                        .SetProperty(span => span.DueAt, now)
                        .SetProperty(span => span.Version, span => span.Version + 1)
                ),
            ct
        );
    }
}
