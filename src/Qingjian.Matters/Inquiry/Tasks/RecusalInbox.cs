using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Notifies dispatchers of a visit that cannot begin because one of its officers has declared an interest since being dispatched. For drawn tasks, the
/// page of the draw shows this instead.</summary>
internal sealed class RecusalInbox(MattersDb db) : IInboxSource
{
    private const string Kind = "回避";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (
            box != InboxBox.Todo
            || !db.Caller.May(Permission.DispatchTasks)
            || await db.ListStandingRecusals(enterpriseId: null, ct) is not { Count: > 0 } recusals
        )
            return InboxSlice.Empty;
        var (firms, people) = (recusals.ConvertAll(each => each.Row.EnterpriseId), recusals.ConvertAll(each => each.PersonId));
        var tasks = await db
            .Tasks.AsNoTracking()
            .Where(task => firms.Contains(task.EnterpriseId!) && task.DrawId == null)
            .Where(task => people.Contains(task.LeadPersonId!) || people.Contains(task.SecondPersonId!))
            .Where(task => task.State == TaskState.Dispatched || task.State == TaskState.Accepted)
            .ToListAsync(ct);
        List<InboxItem> lines =
        [
            .. from task in tasks
            let recusal = recusals.FindRecusedOfficer(task)
            where recusal is not null
            orderby task.VisitOn, task.Number
            select new InboxItem(
                Kind,
                task.Id,
                $"{task.Number} {task.Target}",
                $"改派（{recusal.Value.Name}已申报回避）",
                recusal.Value.Name,
                recusal.Value.DeclaredAt,
                task.StepDue,
                "待改派",
                $"/tasks/{task.Id}?act=reassign"
            ),
        ];
        return new([.. lines.Take(max)], lines.Count);
    }
}
