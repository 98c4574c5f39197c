namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>未能入卷: the notebook is whole and gets its receipt; a person decides what becomes of it.</summary>
internal sealed class ParkNotebook(MattersDb db, Intake intake) : ActOn<Notebook, ParkNotebook.Unfit>
{
    internal sealed record Unfit(string Reason) : IReasoned;

    public override async Task<Refusal?> Do(Notebook thing, Unfit ask, Work work)
    {
        (thing.Closed, thing.CompleteAt, thing.Obstacle) = (true, thing.CompleteAt ?? work.Now, ask.Reason);
        // Without an end the record would keep both officers from beginning another.
        if (await intake.RecordOf(thing, work.Cancellation) is { OnPhone: true, EndedAt: null } record)
            record.EndedAt = (await Noted.Of(db, thing, work.Cancellation)).Notes[^1].At is var last && last > record.StartedAt && last < work.Now ? last : work.Now;
        work.Fixed(thing.Head);
        return null;
    }
}
