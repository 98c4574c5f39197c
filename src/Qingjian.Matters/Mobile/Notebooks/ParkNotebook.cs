namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>未能入卷: the notebook is complete and gets its receipt; a person decides what becomes of it.</summary>
internal sealed class ParkNotebook(MattersDb db, Intake intake) : EntityAction<Notebook, ParkNotebook.ParkReason>
{
    internal sealed record ParkReason(string Reason) : IHasReason;

    public override async Task<Refusal?> Execute(Notebook entity, ParkReason request, UnitOfWork work)
    {
        (entity.Closed, entity.CompleteAt, entity.Obstacle) = (true, entity.CompleteAt ?? work.Now, request.Reason);
        // Without an end the record would keep both officers from beginning another.
        if (await intake.FindRecord(entity, work.Cancellation) is { OnPhone: true, EndedAt: null } record)
            record.EndedAt =
                (await ParsedNotebook.Load(db, entity, work.Cancellation)).Notes[^1].At is var last && last > record.StartedAt && last < work.Now
                    ? last
                    : work.Now;
        work.AttachDigest(entity.Head);
        return null;
    }
}
