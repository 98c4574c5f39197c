namespace Qingjian.Matters.Inquiry.Alerts;

/// <summary>A heavy pollution warning puts the air-related tasks of its area on alert until the warning ends.</summary>
[StoredName("AlertsFollowWarning", Title = "随重污染天气预警进入、解除战时")]
internal sealed class FollowWarning(MattersDb db, BeginAlert begin, Workflow<AlertMode> workflow) : IHandle<PollutionWarningChanged>
{
    public async Task HandleEvent(PollutionWarningChanged message, CancellationToken ct)
    {
        var alert = await db.Set<AlertMode>().FirstOrDefaultAsync(each => each.EpisodeId == message.EpisodeId, ct);
        if (alert is null && !message.Over)
            await begin.StartAlert(
                new()
                {
                    Id = NewId.Make(),
                    Division = message.Division,
                    Title = $"重污染天气应急（{message.Number}）",
                    Element = "air",
                    EpisodeId = message.EpisodeId,
                    BegunBy = message.ByName,
                    BegunAt = db.Now,
                },
                ct
            );
        else if (alert is { State: AlertState.On } && message.Over)
            await workflow.Run<LiftAlert, ReasonRequest>(alert, new(alert.Version, message.Why), ct);
    }
}
