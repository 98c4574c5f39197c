namespace Qingjian.Cases.Archiving;

/// <summary>Changes a volume's state in response to its case, its hand-over or the making of its package.</summary>
internal sealed class MoveVolume : EntityAction<CaseVolume, MoveVolume.To>
{
    /// <param name="Line">Text for the volume's history.</param>
    /// <param name="Obstacle">Why somebody has to act now.</param>
    /// <param name="Sha256">Of the package that was made or handed over.</param>
    internal sealed record To(VolumeState State, string Line, string? Obstacle = null, string? Sha256 = null);

    public override Task<Refusal?> Execute(CaseVolume entity, To request, UnitOfWork work)
    {
        (entity.State, entity.Obstacle, entity.ActedAt) = (request.State, request.Obstacle, work.Now);
        work.AddHistory(request.Line).WithReason(request.Obstacle);
        if (request.Sha256 is { } digest)
            work.AttachDigest(digest);
        return Task.FromResult<Refusal?>(null);
    }
}
