namespace Qingjian.Monitoring.Ingestion.Enrolling;

/// <summary>An enrolled logger asks again, from the address in the request. It was reset and may stand at another plant now, so a person
/// decides anew.</summary>
internal sealed class ReopenEnrolment : EntityAction<LoggerEnrolment, string>
{
    public override Task<Refusal?> Execute(LoggerEnrolment entity, string ask, UnitOfWork work)
    {
        work.AddHistory($"从 {ask} 再次申请，原来的 MN 为 {entity.Mn}");
        (entity.Peer, entity.AskedAt) = (ask, work.Now);
        entity.Assign(null);
        return Task.FromResult<Refusal?>(null);
    }
}
