namespace Qingjian.Ambient.Forecasts;

/// <summary>A reminder leaves the inbox because the official forecast now says otherwise.</summary>
internal sealed class LapseWarning : EntityAction<ForecastWarning, EmptyRequest>
{
    public override Task<Refusal?> Execute(ForecastWarning entity, EmptyRequest request, UnitOfWork work)
    {
        work.AddHistory("正式预报已经变化，这条提醒失效");
        return Task.FromResult<Refusal?>(null);
    }
}
