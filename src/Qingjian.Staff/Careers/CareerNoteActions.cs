namespace Qingjian.Staff.Careers;

/// <summary>Adds a note to a staff file, sets its last day, or removes a wrong note.</summary>
internal static class CareerNoteActions
{
    internal sealed record Request(
        [FormField("类别")] CareerNoteKind Kind,
        [FormField("名称", MaxLength = 100)] string Title,
        [FormField("日期")] DateOnly FirstDay,
        [FormField("结束日期", Optional = true, Hint = "尚未结束时无需填写。")] DateOnly? LastDay = null,
        [FormField("说明", Optional = true, MaxLength = 500)] string? Detail = null
    );

    internal sealed record Ending([FormField("结束日期")] DateOnly LastDay);

    internal sealed record Added(string Id);

    [Signals("people")]
    public static async Task<Outcome<Added>> Add(string id, Request request, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        if (await personnel.Find(id, ct) is not { } person)
            return Refusal.NotFound;
        var note = new CareerNote
        {
            Id = NewId.Make(),
            PersonId = id,
            Kind = request.Kind,
            Title = UserInput.Line(request.Title),
            Detail = UserInput.Text(request.Detail),
            FirstDay = request.FirstDay,
            LastDay = request.LastDay,
        };
        if ((FormFields.Validate(request) ?? await ValidateNote(note, db, ct)) is { } fault)
            return fault;
        db.CareerNotes.Add(note);
        await db.Commit(new AuditRecord("career-note.add", "person", id, $"登记{person.Name}的{note.InTrail}"), ct);
        return new Added(note.Id);
    }

    [Signals("people")]
    public static async Task<Refusal?> End(string id, string noteId, Ending ending, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        if (await personnel.Find(id, ct) is not { } person || await Find(id, noteId, db, ct) is not { } note)
            return Refusal.NotFound;
        note.LastDay = ending.LastDay;
        if (await ValidateNote(note, db, ct) is { } fault)
            return fault;
        await db.Commit(new AuditRecord("career-note.end", "person", id, $"填写结束日期：{person.Name}的{note.InTrail}"), ct);
        return null;
    }

    [Signals("people")]
    public static async Task<Refusal?> Remove(string id, string noteId, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        if (await personnel.Find(id, ct) is not { } person || await Find(id, noteId, db, ct) is not { } note)
            return Refusal.NotFound;
        db.CareerNotes.Remove(note);
        await db.Commit(new AuditRecord("career-note.remove", "person", id, $"删除{person.Name}的{note.InTrail}"), ct);
        return null;
    }

    private static Task<CareerNote?> Find(string personId, string id, StaffDb db, CancellationToken ct) =>
        db.CareerNotes.SingleOrDefaultAsync(note => note.Id == id && note.PersonId == personId, ct);

    private static async Task<Refusal?> ValidateNote(CareerNote note, StaffDb db, CancellationToken ct)
    {
        if (note.LastDay < note.FirstDay)
            return Refusal.OfField("note-days", "lastDay", "结束日期早于开始日期，请改正。");
        if (!note.Lasts && note.LastDay is not null)
            return Refusal.OfField("note-days", "lastDay", $"{note.Kind.InChinese()}只有一个日期，请勿填写结束日期。");
        if (!note.Lasts && note.FirstDay > db.Today)
            return Refusal.OfField("note-days", "firstDay", $"{note.Kind.InChinese()}的日期不能晚于今天。");
        if (!note.IsSecondment)
            return null;
        var others = await db.CareerNotes.AsNoTracking().Where(each => each.PersonId == note.PersonId && each.Id != note.Id).ToListAsync(ct);
        return others.Find(each => each.IsSecondment && !(each.LastDay < note.FirstDay) && !(note.LastDay < each.FirstDay)) is { } other
            ? Refusal.Of("secondment-twice", $"该时段与{BeijingTime.InChinese(other.FirstDay)}开始的借调（{other.Title}）重叠，请核对两次借调的起止日期。")
            : null;
    }
}
