namespace Qingjian.Cases.Archiving;

/// <summary>A volume follows its case, its hand-over or the making of its package.</summary>
internal sealed class MoveVolume : ActOn<CaseVolume, MoveVolume.To>
{
    /// <param name="Line">For its time line.</param>
    /// <param name="Obstacle">Why somebody has to act now.</param>
    /// <param name="Sha256">Of the package that was made or handed over.</param>
    internal sealed record To(VolumeState State, string Line, string? Obstacle = null, string? Sha256 = null);

    public override Task<Refusal?> Do(CaseVolume entity, To ask, Work work)
    {
        (entity.State, entity.Obstacle, entity.ActedAt) = (ask.State, ask.Obstacle, work.Now);
        work.Say(ask.Line).Because(ask.Obstacle);
        if (ask.Sha256 is { } digest)
            work.Fixed(digest);
        return Task.FromResult<Refusal?>(null);
    }
}
