namespace Qingjian.Monitoring.Ingestion.Damage;

/// <summary>The block can be read again, as after its file was put back from a backup.</summary>
internal sealed class EndDamage : EntityAction<DamagedBlock, EmptyRequest>
{
    public override Task<Refusal?> Execute(DamagedBlock entity, EmptyRequest request, UnitOfWork work)
    {
        work.AddHistory("复查时已能完整读出；损坏期间跳过的解析、存证和转发不会自动补做");
        return Task.FromResult<Refusal?>(null);
    }
}
