namespace Qingjian.Ambient.Ranking;

/// <summary>提交签发: the submitter shares responsibility for the bulletin and counts as one of its writers.</summary>
internal sealed class SubmitBulletin : EntityAction<QualityBulletin, EmptyRequest>
{
    public override Task<Refusal?> Execute(QualityBulletin entity, EmptyRequest request, UnitOfWork work)
    {
        entity.StandsSince = work.Now;
        entity.AddWriter(work.Caller);
        return Task.FromResult<Refusal?>(null);
    }
}
