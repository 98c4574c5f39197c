namespace Qingjian.Monitoring.Ingestion.Enrolling;

/// <summary>The logger has taken its MN. The request says how that is known.</summary>
internal sealed class FinishEnrolment : EntityAction<LoggerEnrolment, string>
{
    public override Task<Refusal?> Execute(LoggerEnrolment entity, string ask, UnitOfWork work)
    {
        entity.Trouble = null;
        work.AddHistory(ask);
        return Task.FromResult<Refusal?>(null);
    }
}
