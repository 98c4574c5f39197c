namespace Qingjian.Matters.Inquiry.Alerts;

/// <summary>A warning of heavy pollution puts the tasks about air of its area on alert, until it ends.</summary>
[StoredName("AlertsFollowWarning", Title = "随重污染天气预警进入、解除战时")]
internal sealed class FollowWarning(MattersDb db, BeginAlert begin, Workflow<AlertMode> workflow) : IHear<PollutionWarningChanged>
{
    public async Task Hear(PollutionWarningChanged fact, CancellationToken ct)
    {
        var alert = await db.Set<AlertMode>().FirstOrDefaultAsync(each => each.EpisodeId == fact.EpisodeId, ct);
        if (alert is null && !fact.Over)
            await begin.Enter(
                new()
                {
                    Id = NewId.Make(),
                    Division = fact.Division,
                    Title = $"重污染天气应急（{fact.Number}）",
                    Element = "air",
                    EpisodeId = fact.EpisodeId,
                    BegunBy = fact.ByName,
                    BegunAt = db.Now,
                },
                ct
            );
        else if (alert is { State: AlertState.On } && fact.Over)
            await workflow.Run<LiftAlert, ReasonRequest>(alert, new(alert.Version, fact.Why), ct);
    }
}
