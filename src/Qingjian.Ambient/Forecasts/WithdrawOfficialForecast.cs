namespace Qingjian.Ambient.Forecasts;

/// <summary>撤回: an earlier forecast for the same day applies again. The withdrawn forecast is still verified for the time during which it was in
/// force.</summary>
internal sealed class WithdrawOfficialForecast : EntityAction<OfficialForecast, ReasonRequest>
{
    public override Task<Refusal?> Execute(OfficialForecast entity, ReasonRequest request, UnitOfWork work)
    {
        entity.WithdrawnAt = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}
