namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>标记: the enterprise, on the marking page or through its own system, says what a stretch of time was. A mark that is in time and undisputed takes
/// effect at once.</summary>
internal static class MakeMark
{
    public static void Map(RouteGroupBuilder marks) => marks.MapPost("/", Handle).Requires(Permission.MarkData).WithSummary("标记数据");

    private static async Task<Outcome<StableCreatedMarks>> Handle(
        StableMarkRequest request,
        MonitoringDb db,
        OutletMarks outlets,
        PlaceMark place,
        Workflow<Mark> workflow,
        CancellationToken ct
    )
    {
        var wish = new MarkWish(request.Kind, request.From, request.To, request.Factors, request.Reason, request.FileIds);
        if (await outlets.Find(request.OutletId, request.Mn, DateOnly.FromDateTime(wish.Wanted.From), ct) is not { } outlet)
            return Refusal.NotFound;
        var key = UserInput.Optional(request.Key);
        if (key?.Length > 64)
            return Refusal.OfField("mark-key", "key", "key 不超过64个字符。");
        if (key is not null && await FindByClientKey(key, outlet, db, ct) is { Count: > 0 } earlierMarks)
            return
                earlierMarks[0].Kind == request.Kind
                && earlierMarks.Min(mark => mark.FromAt) == BeijingTime.InstantOf(wish.Wanted.From)
                && earlierMarks.Max(mark => mark.ToAt) == BeijingTime.InstantOf(wish.Wanted.To)
                ? new StableCreatedMarks(await StableMark.Of(earlierMarks, workflow, ct), "本次请求此前已经收到，未重复标记。", Again: true)
                : Refusal.OfField("mark-key-used", "key", "同一个 key 已经用于另一项标记；每项标记请用不同的 key。");

        if (!(await place.CreateMarks(outlet, wish, key, replacedMark: null, ct)).Try(out var rows, out var why))
            return why;
        db.NameForSigner(rows[0].OutletId, rows[0].OutletName);
        var work = workflow.BeginCreate(rows[0], "make", DescribeMark(rows[0]), ct).WithReason(rows[0].Note).AddEvidenceDetail(rows[0].ToEvidence());
        foreach (var row in rows.Skip(1))
            work.Create(row, "make", DescribeMark(row), row.ToEvidence());
        foreach (var row in rows.Where(row => row.State == MarkState.Standing))
            work.PublishAccepted(row);
        foreach (var row in rows)
            outlets.Events(work.Audit, row, outlet);
        await workflow.Commit(rows[0], work);
        return new StableCreatedMarks(await StableMark.Of(rows, workflow, ct), DescribeResult(rows), Again: false);
    }

    private static Task<List<Mark>> FindByClientKey(string key, MarkedOutlet outlet, MonitoringDb db, CancellationToken ct) =>
        db
            .Marks.AsNoTracking()
            .Where(mark => mark.ClientKey == key && mark.OutletId == outlet.Outlet.Id && mark.Replaces == null)
            .OrderBy(mark => mark.FromAt)
            .ToListAsync(ct);

    private static string DescribeMark(Mark mark) => $"标记“{mark.Name}” {mark.Span}{DescribePending(mark)}";

    internal static string DescribePending(Mark mark) =>
        mark.State == MarkState.Standing ? ""
        : mark.Late ? "（逾期，待审核）"
        : "（待审核）";

    internal static string DescribeResult(IReadOnlyList<Mark> rows)
    {
        var words = rows.Select(row =>
            row switch
            {
                { State: MarkState.Standing } => $"{row.Span}已标记为“{row.Name}”，即时生效",
                { Late: true } => $"{row.Span}超过了标记时限（{BeijingTime.ClockOf(row.DueAt!.Value):M月d日HH:mm}），须经审核采纳后生效",
                { Doubtful: true } => $"{row.Span}与数据不符（{row.Doubts.First(doubt => doubt.Doubtful).Say}），须经审核采纳后生效",
                _ => $"{row.Span}的“{row.Name}”须经审核采纳后生效",
            }
        );
        return string.Join("；", words) + "。";
    }
}
