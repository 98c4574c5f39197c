using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Complaints;

/// <summary>信访举报月报: the complaints that came in a period and what has become of them by now, by county, kind and channel.</summary>
internal static class ComplaintTable
{
    private const int Months = 12;

    /// <param name="Part">合计, 区县, 类别 or 渠道.</param>
    /// <param name="Filter">The filter of the list that finds its rows, with <paramref name="Value"/>; null for all.</param>
    internal sealed record Line(
        string Part,
        string Name,
        string? Filter,
        string? Value,
        int Received,
        int Accepted,
        int Replied,
        int InTime,
        int Overdue,
        int Proved
    );

    /// <param name="From">Its first day.</param>
    /// <param name="Unknown">None of the period's days is on record, so its zeros mean nothing.</param>
    /// <param name="Partial">Too few of the month's days are on record to compare it with another month.</param>
    internal sealed record Month(DateOnly From, int Received, int Overdue, bool Unknown, bool Partial);

    /// <param name="Trend">The twelve months up to the end of the period.</param>
    /// <param name="Unknown">None of the period's days is on record, so its zeros mean nothing.</param>
    /// <param name="Incomplete">Says which of its days are on record; null where all are.</param>
    internal sealed record Table(DateOnly From, DateOnly To, IReadOnlyList<Line> Lines, IReadOnlyList<Month> Trend, bool Unknown, string? Incomplete);

    private sealed record Cell(ComplaintFigure? Figure, string County, Nuisance Kind, Channel Channel, int Count);

    private static readonly ComplaintFigure?[] Figures =
    [
        null,
        ComplaintFigure.Accepted,
        ComplaintFigure.Replied,
        ComplaintFigure.InTime,
        ComplaintFigure.Overdue,
        ComplaintFigure.Proved,
    ];

    private static readonly SheetColumns<Line> Columns = new()
    {
        ["part"] = new("分组", line => line.Part, 8),
        ["name"] = new("名称", line => line.Name, 18),
        ["received"] = new("收到（件）", line => line.Received, 12),
        ["accepted"] = new("已受理（件）", line => line.Accepted, 14),
        ["replied"] = new("已办结（件）", line => line.Replied, 14),
        ["inTime"] = new("按期办结（件）", line => line.InTime, 16),
        ["overdue"] = new("逾期（件）", line => line.Overdue, 12),
        ["proved"] = new("属实（件）", line => line.Proved, 12),
    };

    public static void Map(RouteGroupBuilder complaints)
    {
        complaints.MapGet("/monthly", Show).Requires(Permission.ReadCases).WithSummary("信访举报月报：按区县、类别和渠道");
        complaints.MapGet("/monthly/export", Export).Requires(Permission.ReadCases).WithSummary("导出信访举报月报");
    }

    private static async Task<Ok<Table>> Show([AsParameters] ListQuery query, MattersDb db, IDivisions divisions, IKnownDays days, CancellationToken ct)
    {
        query = ResolvePeriod(query, db.Today);
        var first = FirstOfMonth(query.To!.Value).AddMonths(1 - Months);
        var year = Rows(db, query with { From = first, To = first.AddMonths(Months).AddDays(-1) });
        var receivedByMonth = (await year.Select(one => one.ReceivedAt).ToListAsync(ct)).ToLookup(at => FirstOfMonth(BeijingTime.DayOf(at)));
        var overdue = await year.WhereFigure(ComplaintFigure.Overdue, db, ct);
        var overdueByMonth = (await overdue.Select(one => one.ReceivedAt).ToListAsync(ct)).ToLookup(at => FirstOfMonth(BeijingTime.DayOf(at)));
        var (from, to) = (query.From!.Value, query.To.Value);
        var known = await LoadKnownDays(query with { From = from < first ? from : first, To = first.AddMonths(Months).AddDays(-1) }, db, days, ct);
        var trend =
            from month in Enumerable.Range(0, Months).Select(first.AddMonths)
            let last = month.AddMonths(1).AddDays(-1)
            select new Month(
                month,
                receivedByMonth[month].Count(),
                overdueByMonth[month].Count(),
                known?.CountKnown(month, last) is 0,
                last > db.Today || known?.Covers(month, last) is false
            );
        return TypedResults.Ok(
            new Table(from, to, await LoadLines(query, db, divisions, ct), [.. trend], known?.CountKnown(from, to) is 0, Note(known, from, to))
        );
    }

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] SheetRequest sheet,
        MattersDb db,
        IDivisions divisions,
        IKnownDays days,
        CancellationToken ct
    )
    {
        query = ResolvePeriod(query, db.Today);
        var audit = new AuditRecord(
            "complaint.export",
            "complaint",
            "monthly",
            string.Create(CultureInfo.InvariantCulture, $"导出信访举报月报 {query.From:yyyy-MM}")
        );
        var (from, to, known) = (query.From!.Value, query.To!.Value, await LoadKnownDays(query, db, days, ct));
        var scope = Note(known, from, to) is { } missingDaysNote ? $"{query.Scope}。{missingDaysNote}" : query.Scope;
        return await sheet.Answer("信访举报月报", scope, Columns, known?.CountKnown(from, to) is 0 ? [] : await LoadLines(query, db, divisions, ct), audit, ct);
    }

    private static string? Note(KnownDays? known, DateOnly from, DateOnly to) =>
        known?.DescribeKnown(from, to) is { } brief ? known.Note($"该时段{brief}") : null;

    private static Task<KnownDays?> LoadKnownDays(ListQuery query, MattersDb db, IKnownDays days, CancellationToken ct) =>
        days.Find("Complaint", query, async slice => (await Rows(db, slice).Select(one => one.ReceivedAt).ToListAsync(ct)).Select(BeijingTime.DayOf), ct);

    // The period defaults to the present month. Future days are cut off, so that a running month is not mistaken for a whole one.
    private static ListQuery ResolvePeriod(ListQuery query, DateOnly today)
    {
        var from = query.From is { Year: >= 1990 and <= 2100 } first ? first : FirstOfMonth(query.To is { Year: >= 1990 and <= 2100 } only ? only : today);
        var to = query.To is { Year: >= 1990 and <= 2100 } last ? last : FirstOfMonth(from).AddMonths(1).AddDays(-1);
        return query with { From = from, To = from <= today && today < to ? today : to };
    }

    private static DateOnly FirstOfMonth(DateOnly day) => new(day.Year, day.Month, 1);

    private static IQueryable<Complaint> Rows(MattersDb db, ListQuery query) =>
        db.Set<Complaint>().AsNoTracking().InDivision(query.Division).Between(query, one => one.ReceivedAt);

    private static async Task<List<Line>> LoadLines(ListQuery query, MattersDb db, IDivisions divisions, CancellationToken ct)
    {
        List<Cell> cells = [];
        foreach (var figure in Figures)
        {
            var counted = await Rows(db, query).WhereFigure(figure, db, ct);
            var groups = await counted
                .GroupBy(one => new
                {
                    one.Division,
                    one.Kind,
                    one.Channel,
                })
                .Select(same => new { same.Key, Count = same.Count() })
                .ToListAsync(ct);
            cells.AddRange(groups.Select(same => new Cell(figure, ListComplaints.CountyOf(same.Key.Division), same.Key.Kind, same.Key.Channel, same.Count)));
        }
        return
        [
            SumLine("合计", "全部", filter: null, value: null, cells),
            .. cells
                .GroupBy(cell => cell.County)
                .OrderBy(same => same.Key, StringComparer.Ordinal)
                .Select(same => SumLine("区县", divisions.Find(same.Key)?.Name ?? same.Key, "county", same.Key, [.. same])),
            .. cells
                .GroupBy(cell => cell.Kind)
                .OrderBy(same => same.Key)
                .Select(same => SumLine("类别", same.Key.InChinese(), "kind", new EnumParameter<Nuisance>(same.Key).ToString(), [.. same])),
            .. cells
                .GroupBy(cell => cell.Channel)
                .OrderBy(same => same.Key)
                .Select(same => SumLine("渠道", same.Key.InChinese(), "channel", new EnumParameter<Channel>(same.Key).ToString(), [.. same])),
        ];
    }

    private static Line SumLine(string part, string name, string? filter, string? value, List<Cell> cells)
    {
        var sums = Array.ConvertAll(Figures, figure => cells.Where(cell => cell.Figure == figure).Sum(cell => cell.Count));
        return new(part, name, filter, value, sums[0], sums[1], sums[2], sums[3], sums[4], sums[5]);
    }
}
