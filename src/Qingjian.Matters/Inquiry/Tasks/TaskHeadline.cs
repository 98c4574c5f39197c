namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>How a task is shown in the inbox and the workbench.</summary>
internal static class TaskHeadline
{
    /// <summary>What is wrong: before the visit what is suspected, afterwards what was found.</summary>
    public static string DescribeMatter(FieldTask task) =>
        task switch
        {
            { State: TaskState.Feedback or TaskState.Verified or TaskState.Closed, Found: false } => "未发现问题",
            { State: TaskState.Feedback or TaskState.Verified or TaskState.Closed, Found: true } =>
                $"发现问题：{Headline.Of(task.Findings ?? DescribeRequest(task))}",
            { State: TaskState.AwaitingResults } => "已采样，待监测结果",
            { State: TaskState.Returned, ReturnReason: { } why } => $"任务被退回：{Headline.Of(why)}",
            { State: TaskState.Rework } => $"检查反馈被退回：{DescribeRequest(task)}",
            { State: TaskState.OnSite } => $"已到现场，尚未提交反馈：{DescribeRequest(task)}",
            _ => DescribeRequest(task),
        };

    /// <summary>Where it came from, in a word.</summary>
    public static string GetTag(FieldTask task) =>
        task.DrawId is not null ? "双随机"
        : task.CampaignId is not null ? "专项"
        : task.ProblemId is not null ? "回头看"
        : task.Title.EndsWith("复查", StringComparison.Ordinal) ? "复查"
        : task.ClueId is not null ? "线索"
        : "日常";

    /// <summary>A key shared by tasks that wait for the same action for the same reason. Tasks with findings, and tasks that follow a clue, are handled
    /// singly.</summary>
    public static string? GetBatchKey(FieldTask task) =>
        task switch
        {
            { State: TaskState.Dispatched } => "accept",
            { State: TaskState.Feedback, Found: false } => "review",
            { State: TaskState.Verified, Found: false } => "close",
            { State: TaskState.Triaged, DrawId: not null } => $"send:{task.DrawId}",
            { State: TaskState.Triaged, CampaignId: not null } => $"send:{task.CampaignId}",
            _ => null,
        };

    private static string DescribeRequest(FieldTask task) =>
        Headline.Of(
            task.Facts.Length == 0 || task.DrawId is not null ? task.Title
                : task.FollowsUp ? task.Facts
                : $"{task.Title}：{task.Facts}",
            task.Target
        );
}
