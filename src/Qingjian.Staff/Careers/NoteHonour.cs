namespace Qingjian.Staff.Careers;

/// <summary>Enters an honour that the program knows of in the officer's file.</summary>
[StoredName("NoteHonour", Title = "把荣誉记入人员档案")]
internal sealed class NoteHonour(StaffDb db, LiveSignals live) : IHandle<OfficerHonoured>
{
    public async Task HandleEvent(OfficerHonoured message, CancellationToken ct)
    {
        var note = new CareerNote
        {
            Id = NewId.Make(),
            PersonId = message.PersonId,
            Kind = CareerNoteKind.Honour,
            Title = message.Title,
            Detail = message.Ground,
            FirstDay = message.On,
        };
        db.CareerNotes.Add(note);
        await db.Commit(new AuditRecord("career-note.add", "person", message.PersonId, $"登记{note.InTrail}（{message.Ground}）"), ct);
        live.Raise("people");
    }
}
