namespace Qingjian.Matters.Permits;

/// <summary>Takes back the last answer on each of some items. A request or a clue is withdrawn on its own page, which opens its question again.</summary>
internal static class TakeBackPermitNotes
{
    internal sealed record Request(IReadOnlyList<string> Ids, [FormField("理由", MaxLength = 500)] string Reason);

    [Signals("permits", "inbox")]
    public static async Task<Outcome<PermitTally>> Handle(Request request, MattersDb db, CancellationToken ct)
    {
        if ((FormFields.Validate(request) ?? PermitTally.CheckSelection(request.Ids)) is { } fault)
            return fault;
        var notes = await PermitNotes.Read(db, PermitItem.FirmsOf(request.Ids), ct);
        var ids = request.Ids.Distinct().ToList();
        var lastNotes = ids.Select(id =>
                notes.FindLast(id, PermitNoteKind.Done, PermitNoteKind.Missed, PermitNoteKind.Waived, PermitNoteKind.Claimed, PermitNoteKind.Settled)
                ?? notes.FindLast(id, PermitNoteKind.Reminded)
            )
            .OfType<PermitNote>()
            .ToList();
        if (lastNotes.Count == 0)
            return PermitTally.NothingToDo;
        foreach (var note in lastNotes)
            db.Attach(note).Entity.TakenBackAt = db.Now;
        await db.CommitAll(
            [
                .. lastNotes
                    .CountBy(note => note.EnterpriseId)
                    .Select(firm => new AuditRecord("permit.take-back", "permit", firm.Key, $"撤回{firm.Value}项排污许可核对结论")
                    {
                        Reason = request.Reason.Trim(),
                    }),
            ],
            ct
        );
        return new PermitTally(lastNotes.Count, ids.Count - lastNotes.Count);
    }
}
