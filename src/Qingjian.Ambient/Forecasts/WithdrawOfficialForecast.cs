namespace Qingjian.Ambient.Forecasts;

/// <summary>撤回: an earlier forecast of the same day holds again. For the time in which this one stood, it is still checked.</summary>
internal sealed class WithdrawOfficialForecast : EntityAction<OfficialForecast, ReasonRequest>
{
    public override Task<Refusal?> Execute(OfficialForecast entity, ReasonRequest request, UnitOfWork work)
    {
        entity.WithdrawnAt = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}
