using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Lists the inspection records of an area, or the caller's own.</summary>
internal static class ListInspections
{
    /// <param name="Mine">Only records the caller is on.</param>
    internal sealed record Filter([Offered("我制作的")] bool Mine = false, string? EnterpriseId = null);

    internal sealed record Row(
        string Id,
        string Number,
        InspectionState State,
        string TaskId,
        string Target,
        string Division,
        IReadOnlyList<string> Crew,
        DateTimeOffset StartedAt,
        DateTimeOffset? EndedAt,
        bool? Found,
        string? ChecklistTitle,
        DateTimeOffset? SealedAt,
        string? Sha256,
        int PutRight
    )
    {
        /// <summary>The record's encryption key is lost, so what was found and rectified is unknown.</summary>
        public bool Unreadable { get; init; }
        public bool AwaitsResults { get; init; }
    }

    private static readonly ListDefinition<Inspection, Row> Definition = new(
        "检查笔录",
        Permission.ReadClues,
        ("inspection.export", "inspection", "list"),
        QueryRecords
    )
    {
        ToRows = Views,
        ExportProjection = r => new
        {
            r.Id,
            r.Number,
            r.State,
            r.Target,
            r.Crew,
            r.StartedAt,
            r.EndedAt,
            r.Content,
            r.LaterFinding,
            r.ChecklistSha256,
            r.SealedAt,
            r.Sha256,
        },
        Topic = "inspections",
        SearchNumbers = [r => r.Number],
        SearchTexts = [r => r.Target],
        DivisionOf = r => r.Division,
        At = r => r.StartedAt,
        Tabs = new Tabs<Inspection, InspectionState>(r => r.State),
        Sort = "-startedAt",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["startedAt"] = r => r.StartedAt,
            ["number"] = r => r.Number,
            ["target"] = r => r.Target,
            ["sealedAt"] = r => r.SealedAt,
        },
        ["number"] = new("笔录编号", 27),
        ["state"] = new("状态"),
        ["target"] = new("被检查人", 34),
        ["crew"] = new("执法人员", 21),
        ["startedAt"] = new("开始时间"),
        ["endedAt"] = new("结束时间") { EmptyText = "未结束" },
        ["found"] = new(
            "检查结果",
            r => new ColouredLabel(r.Unreadable ? EncryptedAttribute.Unreadable : DescribeResult(r), r.Found == true ? Tone.Bad : Tone.Plain),
            20
        )
        {
            FormatAs = CellKind.State,
        },
        ["putRight"] = new("当场改正（项）", r => r.Unreadable ? (int?)null : r.PutRight, 14) { FormatAs = CellKind.Number },
        ["checklistTitle"] = new("检查清单", 29) { EmptyText = "无行业清单" },
        ["sealedAt"] = new("封存时间") { EmptyText = "未封存" },
        ["sha256"] = new("笔录校验值（SHA-256）", 29) { EmptyText = "未封存" },
    };

    public static void Map(RouteGroupBuilder records) => Definition.Map<Filter>(records);

    private static IQueryable<Inspection> QueryRecords(MattersDb db, Filter filter)
    {
        var rows = db.Inspections.AsNoTracking().WhereEquals(r => r.EnterpriseId, filter.EnterpriseId);
        var me = db.Caller.PersonId;
        if (filter.Mine)
            rows = rows.Where(r => r.LeadPersonId == me || r.SecondPersonId == me);
        return rows;
    }

    // Each record stores a copy of its whole checklist. An export reads only one copy for each digest.
    private static async Task<List<Row>> Views(IReadOnlyList<Inspection> records, MattersDb db, CancellationToken ct)
    {
        List<string> ids = [.. records.Where(r => r is { Checklist: null, ChecklistSha256: not null }).DistinctBy(r => r.ChecklistSha256).Select(r => r.Id)];
        var copies = db.Inspections.Where(r => ids.Contains(r.Id)).Select(r => new { r.ChecklistSha256, r.Checklist });
        var titles = ids.Count == 0 ? [] : await copies.ToDictionaryAsync(r => r.ChecklistSha256!, r => r.Checklist?.Title, ct);
        return [.. records.Select(r => View(r, r.Checklist?.Title ?? titles.GetValueOrDefault(r.ChecklistSha256 ?? "")))];
    }

    private static Row View(Inspection r, string? checklist) =>
        new(
            r.Id,
            r.Number,
            r.State,
            r.TaskId,
            r.Target,
            r.Division,
            [.. r.Crew.Select(c => c.Name)],
            r.StartedAt,
            r.EndedAt,
            r.GetFinding(),
            checklist,
            r.SealedAt,
            r.Sha256,
            r.Content.PutRight?.Count ?? 0
        )
        {
            Unreadable = r.Content.Place == EncryptedAttribute.Unreadable,
            AwaitsResults = r.Content.AwaitsResults == true && r.LaterFinding is null,
        };

    private static string DescribeResult(Row row) =>
        row.Found switch
        {
            true => "发现违法行为",
            false => "未发现违法行为",
            null => row.AwaitsResults ? "待监测结果" : "未填写",
        };
}
