namespace Qingjian.Ambient.Release;

/// <summary>Releases, and the figures of one.</summary>
internal static class ListReleases
{
    internal sealed record Row(
        string Id,
        string Division,
        string Title,
        DateOnly Month,
        DataReleaseState State,
        string DraftedBy,
        DateTimeOffset DraftedAt,
        string? ReleasedBy,
        DateTimeOffset? ReleasedAt
    );

    public static readonly ListDefinition<DataRelease, Row> Definition = new("统一发布", Permission.ReadReports, each => each.DraftedAt)
    {
        ["title"] = new("名称", 40) { SortsBy = "month" },
        ["state"] = new("状态"),
        ["draftedBy"] = new("核对人"),
        ["draftedAt"] = new("开始核对"),
        ["releasedBy"] = new("批准人") { EmptyText = "未批准" },
        ["releasedAt"] = new("发布时间") { EmptyText = "未发布" },
    };

    private static readonly SheetColumns<ReleaseLine> Columns = new()
    {
        ["place"] = new("点位", line => line.Place.Place, 24),
        ["kind"] = new("要素", line => line.Place.Kind.InChinese(), 12),
        ["factor"] = new("因子", line => line.Place.Factor),
        ["mean"] = new("月平均", line => (object?)line.Holds?.Mean ?? "差异待说明", 12),
        ["unit"] = new("单位", line => line.Place.Unit, 10),
        ["department"] = new("采信部门", line => line.Holds?.Department),
        ["values"] = new("有效数据个数", line => line.Holds?.Values, 14),
        ["others"] = new(
            "其他部门",
            line => string.Join('；', line.Place.Figures.Where(each => each != line.Holds).Select(each => $"{each.Department} {each.Mean}")),
            24
        ),
        ["reason"] = new("差异原因", line => line.Outdated ? null : line.Explanation?.Reason, 50),
    };

    public static async Task<Outcome<List<ReleaseLine>>> ListLines(string id, AmbientDb db, ComparePlaces compare, CancellationToken ct) =>
        await Find(id, db, ct) is { } release ? await BuildLines(release, compare, ct) : Refusal.NotFound;

    public static async Task<Outcome<FileStreamHttpResult>> Export(
        string id,
        [AsParameters] SheetRequest sheet,
        AmbientDb db,
        ComparePlaces compare,
        CancellationToken ct
    ) =>
        await Find(id, db, ct) is { } release
            ? await sheet.Answer(
                release.Title,
                release.State.InChinese(),
                Columns,
                await BuildLines(release, compare, ct),
                new AuditRecord("data-release.export", "data-release", id, $"导出{release.Title}"),
                ct
            )
            : Refusal.NotFound;

    private static Task<DataRelease?> Find(string id, AmbientDb db, CancellationToken ct) =>
        db.Set<DataRelease>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct);

    private static async Task<List<ReleaseLine>> BuildLines(DataRelease release, ComparePlaces compare, CancellationToken ct)
    {
        var places = release.ReleasedAt is null ? await compare.ListAll(release.Division, release.Days(), ct) : release.Places;
        return [.. places.Select(place => ReleaseLine.Of(place, release.Explanations))];
    }
}
