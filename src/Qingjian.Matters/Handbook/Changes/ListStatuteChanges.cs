namespace Qingjian.Matters.Handbook.Changes;

/// <summary>The list of the repeals and suspensions that the legal desk has entered.</summary>
internal static class ListStatuteChanges
{
    internal sealed record Row(
        string Id,
        string Law,
        LawStopKind Kind,
        DateOnly FirstDay,
        DateOnly? LastDay,
        string Articles,
        string? ReplacedBy,
        string Document,
        bool KeepsPapers,
        string EnteredByName,
        DateTimeOffset EnteredAt,
        string? ConfirmedByName,
        StatuteChangeState State,
        long Version
    );

    public static readonly ListDefinition<StatuteChange, Row> Definition = new("法规废止与暂停", Permission.ReadDrafts, change => change.EnteredAt)
    {
        ["law"] = new("法规", 36),
        ["state"] = new("状态"),
        ["kind"] = new("变更类型"),
        ["articles"] = new("涉及条文", 16) { EmptyText = "整部法规" },
        ["firstDay"] = new("起始日期"),
        ["document"] = new("依据文件", 36),
        ["enteredByName"] = new("登记人", 14),
        ["enteredAt"] = new("登记时间"),
        ["confirmedByName"] = new("核对人", 14) { EmptyText = "未核对" },
    };
}
