namespace Qingjian.Staff.Careers;

internal enum CareerNoteKind
{
    [Label("履历")]
    Position,

    [Label("借出", Tone.Near)]
    Lent,

    [Label("借入", Tone.Blue)]
    Borrowed,

    [Label("荣誉", Tone.Good)]
    Honour,

    [Label("保险", Tone.Accent)]
    Insurance,

    [Label("体检", Tone.Accent)]
    Checkup,
}

/// <summary>A dated line in the file of a person.</summary>
internal sealed class CareerNote
{
    public required string Id { get; init; }
    public required string PersonId { get; init; }
    public CareerNoteKind Kind { get; init; }
    public required string Title { get; init; }
    public required string Detail { get; init; }
    public DateOnly FirstDay { get; init; }

    /// <summary>Inclusive; null while the period continues, and for an event of one day.</summary>
    public DateOnly? LastDay { get; set; }

    public bool IsSecondment => Kind is CareerNoteKind.Lent or CareerNoteKind.Borrowed;

    public bool Lasts => Kind is not (CareerNoteKind.Honour or CareerNoteKind.Checkup);

    /// <summary>Visible only to the person concerned and to those who maintain the files.</summary>
    public bool IsPrivate => Kind is CareerNoteKind.Insurance or CareerNoteKind.Checkup;

    /// <summary>The note's name in the audit log, which more people read than the staff file.</summary>
    public string InTrail => IsPrivate ? "保障记录" : $"{Kind.InChinese()}：{Title}";

    /// <summary>The number of days from the first day to the last, or to the given day if that is earlier.</summary>
    public int CountDaysUntil(DateOnly day) => Math.Max(0, (LastDay < day ? LastDay.Value : day).DayNumber - FirstDay.DayNumber + 1);
}

internal static class Secondments
{
    public static IQueryable<CareerNote> SecondedOn(this IQueryable<CareerNote> notes, DateOnly day) =>
        notes.Where(note =>
            (note.Kind == CareerNoteKind.Lent || note.Kind == CareerNoteKind.Borrowed) && note.FirstDay <= day && (note.LastDay == null || note.LastDay >= day)
        );
}
