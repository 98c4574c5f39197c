using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>现场结束: the officers are free for the next visit while the files of this visit are still being uploaded.</summary>
internal sealed class CloseNotebook(MattersDb db, Intake intake) : EntityAction<Notebook, CloseNotebook.Closing>
{
    internal sealed record Closing;

    public override async Task<Refusal?> Execute(Notebook entity, Closing request, UnitOfWork work)
    {
        entity.Closed = true;
        var parsed = await ParsedNotebook.Load(db, entity, work.Cancellation);
        if (await intake.FindRecord(entity, work.Cancellation) is { OnPhone: true } record)
            record.EndedAt = parsed.Sheet?.EndedAt ?? work.Now;
        work.AddHistory($"现场结束，共 {entity.Count} 条记录").AttachDigest(entity.Head);
        // A user who only uploads someone else's notebook cannot discard the record. Discarding then waits until the notebook is complete, and for a person to
        // decide.
        return parsed.Abandoned is null || !work.Caller.Is(entity.PersonId) ? null : await Discard(parsed, work);
    }

    /// <summary>Discards the record of a visit that was given up, so that its task waits for the visit again.</summary>
    public async Task<Refusal?> Discard(ParsedNotebook parsed, UnitOfWork work) =>
        await intake.FindRecord(parsed.Book, work.Cancellation) is { State: InspectionState.Draft, OnPhone: true } record
            ? await work.RunAction<Inspection, DiscardInspection, ReasonRequest>(record, new(record.Version, parsed.Abandoned!))
            : null;
}
