namespace Qingjian.Staff.Careers;

/// <summary>Enters an honour that the house knows of in the file of the officer.</summary>
[StoredName("NoteHonour", Title = "把荣誉记入人员档案")]
internal sealed class NoteHonour(StaffDb db, LiveSignals live) : IHear<OfficerHonoured>
{
    public async Task Hear(OfficerHonoured fact, CancellationToken ct)
    {
        var note = new CareerNote
        {
            Id = NewId.Make(),
            PersonId = fact.PersonId,
            Kind = CareerNoteKind.Honour,
            Title = fact.Title,
            Detail = fact.Ground,
            FirstDay = fact.On,
        };
        db.CareerNotes.Add(note);
        await db.Commit(new AuditRecord("career-note.add", "person", fact.PersonId, $"登记{note.InTrail}（{fact.Ground}）"), ct);
        live.Raise("people");
    }
}
