using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Matters;

/// <summary>Overview cards for the clues and tasks that are waiting or overdue.</summary>
internal sealed class MattersOverview(MattersDb db) : IOverviewSource
{
    public int Order => 30;

    public async Task<IReadOnlyList<OverviewCard>> Read(string area, CancellationToken ct)
    {
        var clues = db.Clues.AsNoTracking().Where(c => c.Division.StartsWith(area));
        var tasks = db.Tasks.AsNoTracking().Where(t => t.Division.StartsWith(area));

        var now = db.Now;
        var today = BeijingTime.DayOf(now);
        return
        [
            ClueCard(
                    "clues-registered",
                    "待初核线索",
                    "已登记、尚未初核的线索",
                    await clues.CountAsync(c => c.State == ClueState.Registered, ct),
                    "/clues?state=registered"
                )
                .NearAboveZero(),
            ClueCard(
                    "clues-overdue",
                    "立案期限已过",
                    "立案期限已过、既没有立案也没有了结的线索",
                    await clues.CountAsync(
                        c => c.FilingDone == null && c.FilingDue != null && c.FilingDue < today && ClueStateMachine.Open.Contains(c.State),
                        ct
                    ),
                    "/clues?overdue=true"
                )
                .BadAboveZero(),
            TaskCard(
                    "tasks-initiated",
                    "待研判任务",
                    "已发起、尚未研判的任务",
                    await tasks.CountAsync(t => t.State == TaskState.Initiated, ct),
                    "/tasks?state=initiated"
                )
                .NearAboveZero(),
            TaskCard(
                    "tasks-dispatched",
                    "已派发待接受",
                    "已派发、执法人员尚未接受的任务",
                    await tasks.CountAsync(t => t.State == TaskState.Dispatched, ct),
                    "/tasks?state=dispatched"
                )
                .NearAboveZero(),
            TaskCard(
                    "tasks-late",
                    "本环节超期任务",
                    "现在所处环节的期限已过的任务",
                    await tasks.CountAsync(t => t.StepDue != null && t.StepDue < now, ct),
                    "/tasks?late=true"
                )
                .BadAboveZero(),
        ];

        static OverviewCard ClueCard(string key, string title, string definition, int value, string path) =>
            new(key, "线索与任务", title, value, "条", definition, path, Permission.ReadClues);
        static OverviewCard TaskCard(string key, string title, string definition, int value, string path) =>
            new(key, "线索与任务", title, value, "件", definition, path, Permission.ReadClues);
    }
}
