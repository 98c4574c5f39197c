namespace Qingjian.Matters.Inquiry.Alerts;

/// <summary>An alert in force keeps covering the same sources when their label is renamed.</summary>
[StoredName("AlertsFollowLabel", Title = "战时的标签随之改名")]
internal sealed class FollowLabel(MattersDb db, Workflow<AlertMode> workflow) : IHandle<LabelRenamed>
{
    public async Task HandleEvent(LabelRenamed message, CancellationToken ct)
    {
        foreach (var alert in await db.Set<AlertMode>().Where(each => each.State == AlertState.On && each.Label == message.From).ToListAsync(ct))
        {
            alert.Label = message.To;
            await workflow.Commit(alert, workflow.BeginChange(alert, "rename-label", $"标签“{message.From}”改名为“{message.To}”", ct));
        }
    }
}
