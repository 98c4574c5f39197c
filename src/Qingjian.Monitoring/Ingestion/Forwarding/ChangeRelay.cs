namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Changes the terms of a relay. The new terms also apply to the packets that are still waiting.</summary>
internal sealed class ChangeRelay(CheckTerms check) : EntityAction<Relay, RelayTerms>
{
    public override Task<Refusal?> Execute(Relay entity, RelayTerms request, UnitOfWork work)
    {
        var why = check.Apply(request, entity);
        work.AddHistory($"修改设置，转发到{entity.Name}（{entity.Address}:{entity.Port}）").AddEvidenceDetail(request);
        return Task.FromResult(why);
    }
}
