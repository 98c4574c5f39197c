namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>A mark that took effect ends in favour of the one made in its place.</summary>
internal sealed class GiveWay : EntityAction<Mark, GiveWay.To>
{
    /// <param name="Later">The mark that stands from now on.</param>
    internal sealed record To(Mark Later);

    public override Task<Refusal?> Execute(Mark entity, To request, UnitOfWork work)
    {
        work.AddHistory($"由“{request.Later.Name}” {request.Later.Span}代替")
            .WithReason(request.Later.Note)
            .AddEvidenceDetail(entity.ToEvidence())
            .EndMark(entity);
        return Task.FromResult<Refusal?>(null);
    }
}
