namespace Qingjian.Matters.Help.Lessons;

internal static class ListLessons
{
    internal sealed record Row(
        string Id,
        string Division,
        string EnterpriseId,
        string EnterpriseName,
        string Title,
        string Text,
        IReadOnlyList<string> FileIds,
        string PublishedBy,
        DateTimeOffset PublishedAt,
        DateTimeOffset DueAt,
        IReadOnlyList<LessonReader> Readers,
        LessonState State
    );

    public static readonly ListDefinition<Lesson, Row> Definition = new("培训", Permission.ReadOrders, l => l.PublishedAt)
    {
        ["title"] = new("培训", 34),
        ["enterpriseName"] = new("企业", 31),
        ["state"] = new("状态"),
        ["dueAt"] = new("学习期限") { IsRunning = row => row.State is LessonState.Waiting },
        ["readers"] = new(
            "已学人员",
            row => string.Join('、', row.Readers.Select(reader => $"{reader.Name}（{BeijingTime.ClockOf(reader.At):yyyy-MM-dd HH:mm}）")),
            23
        )
        {
            EmptyText = "无人学习",
        },
        ["publishedBy"] = new("发布人", 14),
        ["publishedAt"] = new("发布时间"),
    };
}
