using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Matters.Recordings;

/// <summary>The share of sealed records that have a film of a body camera, for visits begun in some days: of the whole area, then by county.</summary>
internal static class FilmedShare
{
    /// <param name="Percent">Filmed records as a share of sealed records, to one decimal; null if no record was sealed.</param>
    internal sealed record Row(string Name, decimal? Percent, Figure Sealed, Figure Filmed, Figure Explained, Figure Missing);

    public static void Map(RouteGroupBuilder recordings) => recordings.MapGet("/share", Handle).Requires(Permission.ReadClues).WithSummary("检查的全程摄录率");

    private static async Task<Ok<List<Row>>> Handle(
        string? division,
        DateOnly? from,
        DateOnly? to,
        string? segment,
        MattersDb db,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        var query = new ListQuery(Division: division, From: from, To: to, Segment: segment);
        var records = db.SealedRecords().InDivision(division).Between(query, record => record.StartedAt);
        var counts = new List<Count>();
        foreach (var state in Enum.GetValues<FilmingState>())
            counts.AddRange(await CountByDivision(records.Where(db.HasFilmingState(state)), state, ct));
        // Records of the city level itself appear only in the total, because the city's code would open the rows of all counties.
        var counties = counts
            .GroupBy(count => count.Division[..6])
            .Where(county => !county.Key.EndsWith("00", StringComparison.Ordinal) && county.Key.Length >= (division?.Length ?? 0))
            .OrderBy(county => county.Key, StringComparer.Ordinal)
            .Select(county => BuildRow(divisions.Find(county.Key)?.Name ?? county.Key, [.. county], query with { Division = county.Key }));
        return TypedResults.Ok<List<Row>>([BuildRow("合计", counts, query), .. counties]);
    }

    private static async Task<IEnumerable<Count>> CountByDivision(IQueryable<Inspection> records, FilmingState state, CancellationToken ct) =>
        (await records.GroupBy(record => record.Division).Select(area => new { area.Key, Records = area.Count() }).ToListAsync(ct)).Select(area => new Count(
            area.Key,
            state,
            area.Records
        ));

    private static Row BuildRow(string name, List<Count> counts, ListQuery query)
    {
        int CountInState(FilmingState state) => counts.Where(count => count.State == state).Sum(count => count.Records);
        var all = counts.Sum(count => count.Records);
        return new(
            name,
            all == 0 ? null : Math.Round(100m * CountInState(FilmingState.Filmed) / all, 1, MidpointRounding.ToEven),
            new("已封存笔录", all, "份", "检查在该时段内开始、已经封存的现场检查笔录", BuildListPath(query, state: null)),
            new(
                "有记录仪录像",
                CountInState(FilmingState.Filmed),
                "份",
                "附有至少一段执法记录仪录像的笔录；不在检查时间内的录像，以及无人机、录音、照片和撤下的文件不算",
                BuildListPath(query, "filmed")
            ),
            new("已说明", CountInState(FilmingState.Explained), "份", "没有执法记录仪录像，执法人员已说明原因的笔录", BuildListPath(query, "explained")),
            new("未说明", CountInState(FilmingState.Missing), "份", "没有执法记录仪录像，也没有说明原因的笔录", BuildListPath(query, "missing"))
        );
    }

    private static string BuildListPath(ListQuery query, string? state) =>
        "/recordings"
        + QueryString.Create(
            new Dictionary<string, string?>
            {
                ["state"] = state,
                ["division"] = query.Division,
                ["segment"] = query.Segment,
                ["from"] = query.From?.ToString("O", CultureInfo.InvariantCulture),
                ["to"] = query.To?.ToString("O", CultureInfo.InvariantCulture),
            }.Where(part => !string.IsNullOrEmpty(part.Value))
        );

    private sealed record Count(string Division, FilmingState State, int Records);
}
