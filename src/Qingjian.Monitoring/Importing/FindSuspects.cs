using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Importing;

/// <summary>Finds what earlier versions may have imported wrongly, as far as it can still be detected: they stored no file, one flag for all factors of a
/// period, and no converted values. Nothing is changed. A period leaves the list when it is imported again or its import is undone.</summary>
internal sealed class FindSuspects(GatewayDb db, ISources sources, ISourceRules rules, FactorWords words)
{
    private const int MaxRowsShown = 500;

    /// <inheritdoc cref="IExportKind.ListSuspects"/>
    public async Task<IReadOnlyList<SuspectRows>> ListSuspects(IReadOnlyList<(string Heading, string Column)> chosen, CancellationToken ct)
    {
        var columns = SeriesColumns.BuildColumns(await sources.FactorCodes(ct), rules);
        var (headings, codes) = (new SeriesHeadings(columns, words), SeriesColumns.TitlesByCode(columns).ToDictionary(each => each.Value, each => each.Key));
        // A heading that was read as the measured value of a factor, and is known today to be something else.
        var misreadColumns = chosen
            .Where(each =>
                codes.ContainsKey(each.Column)
                && headings.RecogniseColumns([
                    [each.Heading],
                ])
                    is [{ Length: > 0 } meant]
                && meant != each.Column
            )
            .Select(each => (Code: codes[each.Column], Why: $"曾将“{each.Heading}”一列读作{each.Column}的实测值，这些行中可能有按此方式存入的数值。"))
            .ToList();
        var suspects = new Dictionary<(string OutletId, string Why), (DateTimeOffset First, DateTimeOffset Last, int Rows)>();
        var notReimported = db
            .PastReadings.AsNoTracking()
            .Where(row => !db.ImportedRows.Any(later => later.OutletId == row.OutletId && later.Kind == row.Kind && later.Time == row.Time));
        await foreach (
            var row in (misreadColumns.Count > 0 ? notReimported : notReimported.Where(row => row.Flag != 'N')).AsAsyncEnumerable().WithCancellation(ct)
        )
        {
            var reasons = misreadColumns.Where(each => row.Figures.ContainsKey(each.Code)).Select(each => each.Why);
            foreach (var why in row is { Flag: not 'N', Figures.Count: > 1 } ? reasons.Append(OneFlagReason) : reasons)
            {
                var (first, last, rows) = suspects.GetValueOrDefault((row.OutletId, why), (row.Time, row.Time, 0));
                suspects[(row.OutletId, why)] = (row.Time < first ? row.Time : first, row.Time > last ? row.Time : last, rows + 1);
            }
        }
        var outlets = await sources.DutiesOf([.. suspects.Keys.Select(key => key.OutletId).Distinct()], db.Today, ct);
        return
        [
            .. (
                from each in suspects
                where outlets.ContainsKey(each.Key.OutletId)
                let outlet = outlets[each.Key.OutletId].Outlet
                let days = (First: BeijingTime.DayOf(each.Value.First), Last: BeijingTime.DayOf(each.Value.Last))
                orderby each.Value.Rows descending, outlet.Id
                select new SuspectRows(
                    $"{outlet.EnterpriseName} {outlet.Code}",
                    $"{days.First:yyyy-MM-dd}至{days.Last:yyyy-MM-dd}",
                    each.Value.Rows,
                    each.Key.Why,
                    $"/readings?outlets={outlet.Id}&period={days.First:yyyy-MM-dd}T00:00~{days.Last.AddDays(1):yyyy-MM-dd}T00:00"
                )
            ).Take(MaxRowsShown),
        ];
    }

    private const string OneFlagReason = "同一标记被写入同一时段的所有因子。原表每个因子各有标记的，其他因子的正常值会被视为无效，其原有标记则未存入。";
}
