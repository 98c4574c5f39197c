namespace Qingjian.Cases.PaperChecks;

/// <summary>The table of all checks, or of one batch. No row and no tab says that a paper has passed.</summary>
internal static class ListPaperChecks
{
    internal sealed record Filter(string? Batch = null);

    internal sealed record Row(
        string Id,
        string Division,
        string Name,
        string? Batch,
        string? Unread,
        string? Party,
        string? Number,
        DateOnly? SignedOn,
        Money? Fine,
        int Grave,
        int Defects,
        int Doubts,
        int Unreviewed,
        string Summary,
        string NotChecked,
        string UploaderName,
        DateTimeOffset UploadedAt
    );

    private static readonly ListDefinition<PaperCheck, Row> Definition = new(
        "文书核查",
        Permission.CheckPapers,
        ("paper-check.export", "list", PaperCheck.Topic),
        QueryChecks
    )
    {
        Topic = PaperCheck.Topic,
        SearchNumbers = [check => check.Number],
        SearchTexts = [check => check.Name, check => check.Party, check => check.Batch, check => check.Summary],
        At = check => check.UploadedAt,
        Tabs = new()
        {
            { "grave", "可能导致撤销或变更", check => check.Grave > 0 },
            { "defect", "应当补正", check => check.Grave == 0 && check.Defects > 0 },
            { "doubt", "须查案卷", check => check.Grave == 0 && check.Defects == 0 && check.Doubts > 0 },
            { "nothing", "已核对部分未见问题", check => check.Unread == null && check.Grave == 0 && check.Defects == 0 && check.Doubts == 0 },
            { "unread", "读取失败", check => check.Unread != null },
        },
        ["name"] = new("文件", 28),
        ["result"] = new("结果", ResultLabel, 21) { FormatAs = CellKind.State },
        ["summary"] = new("问题", row => row.Unread ?? row.Summary, 36) { EmptyText = "未见" },
        ["party"] = new("当事人", 26) { EmptyText = "未读到" },
        ["number"] = new("文号", 24) { EmptyText = "未读到" },
        ["signedOn"] = new("落款日期") { EmptyText = "未读到" },
        ["fine"] = new("罚款（元）", 14) { EmptyText = "未读到" },
        ["grave"] = new("可能撤销（处）", 15) { Hidden = true },
        ["defects"] = new("应当补正（处）", 15) { Hidden = true },
        ["doubts"] = new("须查案卷（处）", 15) { Hidden = true },
        ["unreviewed"] = new("待确认（处）", 13),
        ["notChecked"] = new("未能核对", 44),
        ["batch"] = new("批次", 24) { EmptyText = "单份" },
        ["uploaderName"] = new("上传人", 10),
        ["uploadedAt"] = new("上传时间"),
    };

    public static void Map(RouteGroupBuilder checks) => Definition.Map<Filter>(checks);

    private static IQueryable<PaperCheck> QueryChecks(MattersDb db, Filter filter) =>
        PaperCheck.VisibleToCaller(db).AsNoTracking().WhereEquals(check => check.Batch, filter.Batch);

    private static ColouredLabel ResultLabel(Row row) =>
        row switch
        {
            { Unread: not null } => new("读取失败", Tone.Orange),
            { Grave: > 0 } => new("可能导致撤销或变更", Tone.Bad),
            { Defects: > 0 } => new("应当补正", Tone.Near),
            { Doubts: > 0 } => new("须查案卷", Tone.Paused),
            _ => new("已核对部分未见问题"),
        };
}
