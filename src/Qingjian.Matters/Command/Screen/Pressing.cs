using Qingjian.Matters.Complaints;
using Qingjian.Matters.Emergencies;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Screen;

/// <summary>Whether somebody is on a matter, the worst first.</summary>
internal enum Attention
{
    [Label("无人处置或已超期", Tone.Bad)]
    Nobody,

    [Label("已派人", Tone.Near)]
    Coming,

    [Label("已到场", Tone.Good)]
    There,
}

/// <summary>An item of the command screen that somebody has to deal with: an alarm, an emergency or late work.</summary>
/// <param name="Id">Stays while the matter goes from alarm to task.</param>
/// <param name="What">What is wrong.</param>
/// <param name="Word">Who is dealing with it; if nobody is, the text is shown after the elapsed time: 32 分钟没人接.</param>
/// <param name="Since">Since when the item has been in this state.</param>
/// <param name="Gravity">0 for what is only late, 1 to 4 as the colours of alarms, 5 for an emergency.</param>
internal sealed record Pressing(
    string Id,
    string Target,
    string Division,
    string What,
    Attention Attention,
    string Word,
    DateTimeOffset Since,
    int Gravity,
    string Path
)
{
    public const int EmergencyGravity = 5;

    public Whereabouts? Site { get; init; }
    public string? EnterpriseId { get; init; }
    public string? OutletId { get; init; }
    public string? ClueId { get; init; }
    public string? TaskId { get; init; }

    /// <summary>The task's version, so that a dispatch does not overwrite what a colleague has just done.</summary>
    public long? Version { get; init; }

    /// <summary>Names of those who were sent.</summary>
    public string? Crew { get; init; }

    /// <summary>A free pair can be sent for it.</summary>
    public bool Sendable { get; init; }

    /// <summary>The text for a clue about an alarm that has no task yet.</summary>
    public string? Facts { get; init; }
    public string? Element { get; init; }

    /// <summary>Combines the alarms of one source: the gravest gives the title, and the oldest the waiting time.</summary>
    public static Pressing Of(IReadOnlyList<OpenAlarm> alarms)
    {
        var worst = alarms.OrderByDescending(each => each.Gravity).ThenBy(each => each.At).First();
        var what = alarms.Count == 1 ? worst.Title : $"{worst.Title}等 {alarms.Count} 条";
        var since = alarms.Min(each => each.At);
        return new(
            worst.EnterpriseId ?? worst.OutletId,
            worst.EnterpriseName,
            worst.Division,
            what,
            Attention.Nobody,
            "未处置",
            since,
            worst.Gravity,
            worst.Path
        )
        {
            EnterpriseId = worst.EnterpriseId,
            OutletId = worst.OutletId,
            Sendable = worst.EnterpriseId is not null,
            Facts = $"值守报警：{worst.Title}。{worst.Sentence}",
        };
    }

    public static Pressing Of(FieldTask task, DateTimeOffset now)
    {
        var (late, crew) = (task.StepDue < now, string.Join("、", task.Crew.Select(member => member.Name)));
        var (attention, word) = task.State switch
        {
            TaskState.Initiated or TaskState.Triaged or TaskState.Returned => (Attention.Nobody, "未派发"),
            TaskState.Dispatched => late ? (Attention.Nobody, "无人接受") : (Attention.Coming, $"已派{crew}"),
            TaskState.Accepted or TaskState.Rework => late ? (Attention.Nobody, "未到现场") : (Attention.Coming, $"{crew}已接受"),
            TaskState.OnSite => (Attention.There, "执法人员在现场"),
            _ => (Attention.There, "已检查"),
        };
        var gravity = task.Priority.RaiseIfAlert(task.Alert) switch
        {
            TaskPriority.Critical => 4,
            TaskPriority.Urgent => 3,
            _ => 0,
        };
        return new(
            task.EnterpriseId ?? task.Id,
            task.Target,
            task.Division,
            task.Facts.Split('\n')[0],
            attention,
            word,
            task.StepSince,
            gravity,
            $"/tasks/{task.Id}"
        )
        {
            EnterpriseId = task.EnterpriseId,
            OutletId = task.OutletId,
            ClueId = task.ClueId,
            TaskId = task.Id,
            Version = task.Version,
            Crew = crew.Length > 0 ? crew : null,
            Sendable = task.State is TaskState.Initiated or TaskState.Triaged or TaskState.Returned || (late && task.State == TaskState.Dispatched),
        };
    }

    public static Pressing Of(Emergency emergency, DateTimeOffset now)
    {
        var next = emergency.Steps.Where(step => step.DoneAt is null).MinBy(step => step.DueAt);
        var late = next?.DueAt < now;
        return new(
            emergency.Id,
            emergency.Named,
            emergency.Division,
            $"{emergency.Level.InChinese()}突发环境事件",
            late ? Attention.Nobody : Attention.Coming,
            late ? $"未完成{next!.Name}" : "正在响应",
            emergency.ReportedAt,
            EmergencyGravity,
            $"/emergencies/{emergency.Id}"
        )
        {
            Site = Whereabouts.Of(emergency.Longitude, emergency.Latitude),
        };
    }

    public static Pressing Of(Complaint overdue) =>
        new(
            overdue.Id,
            overdue.EnterpriseName ?? overdue.Number,
            overdue.Division,
            $"{overdue.Kind.InChinese()}投诉",
            Attention.Nobody,
            overdue.State == ComplaintState.Received ? "未受理" : "未答复",
            overdue.ReceivedAt,
            0,
            $"/complaints/{overdue.Id}"
        )
        {
            Site = Whereabouts.Of(overdue.Longitude, overdue.Latitude),
            EnterpriseId = overdue.EnterpriseId,
        };
}
