using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Mobile.Phones;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>The shared first and last steps of every call from a phone: finding the notebook that the caller may add to, unwrapping its key, and reporting its
/// status.</summary>
internal sealed class Intake(
    MattersDb db,
    InstallationKeys keys,
    ArriveByPhone arriving,
    Workflow<FieldTask> tasks,
    TakeSighting sightings,
    PrintedRecord printed
)
{
    /// <param name="Have">The number of notes received; the phone continues with the next.</param>
    /// <param name="Confirmed">The files received in full: SHA-256 by id.</param>
    /// <param name="Record">Number of its record; null while it has none.</param>
    /// <param name="Obstacle">Why the notebook will not become a record automatically.</param>
    /// <param name="RecordOnForm">The id of its sealed record, if that is printed on the bureau's own form.</param>
    internal sealed record NotebookStatus(
        NotebookState State,
        int Have,
        IReadOnlyDictionary<string, string> Confirmed,
        string? Record,
        string? Obstacle,
        SightingStatus? Sighting,
        string? RecordOnForm
    );

    /// <summary>What has come of a notebook that was begun without a task.</summary>
    /// <param name="Clue">Number of its clue; null while it has none that the caller may read.</param>
    internal sealed record SightingStatus(string Id, SightingState State, bool Withdrawn, string? RefusedFor, string? ClueId, string? Clue);

    /// <summary>A notebook is sent by its own officer; a dispatcher may also import it from an export.</summary>
    public static bool MayCarry(Caller caller, string personId) => caller.Is(personId) || caller.May(Permission.DispatchTasks);

    public async Task<Notebook?> Find(string id, CancellationToken ct) =>
        await db.Set<Notebook>().FirstOrDefaultAsync(book => book.Id == id, ct) is { } found
        && (MayCarry(db.Caller, found.PersonId) || await IsOwnPhone(found.PhoneId, ct))
        && (found.IsSighting() || db.Caller.May(Permission.HandleTasks))
            ? found
            : null;

    // A notebook that began to arrive while the caller's account was joined to the wrong person names that person, so the phone's owner is checked too.
    private async Task<bool> IsOwnPhone(string id, CancellationToken ct) =>
        db.Caller.Is(await db.Set<Phone>().Where(phone => phone.Id == id).Select(phone => phone.PersonId).FirstOrDefaultAsync(ct));

    public async Task<AesGcm> UnwrapKey(Notebook book, CancellationToken ct) =>
        new((await keys.Get(ct)).Unwrap(Convert.FromBase64String(book.WrappedKey))!, PhoneSeal.TagBytes);

    /// <summary>Begins the record of a notebook that writes a record and has none yet. Tried at each call, because an earlier obstacle may have gone.</summary>
    /// <returns>The obstacle, if any.</returns>
    public async Task<Refusal?> BeginRecord(Notebook book, CancellationToken ct, bool ended = false)
    {
        if (!book.Writes || book is { CompleteAt: not null, State: not NotebookState.Unapproved })
            return null;
        if (book.IsSighting() && await sightings.SyncSighting(book, ended, ct) is not { State: SightingState.Approved })
            return null;
        if (book.Sent.Crew.Count == 0 || await FindRecord(book, ct) is not null)
            return null;
        var first = await db.Set<NotebookNote>().AsNoTracking().Where(note => note.NotebookId == book.Id && note.N == 1).ToListAsync(ct);
        if (new ParsedNotebook(book, first, []).AsArrival() is not { } arrival)
            return null;
        if (await db.Tasks.EvenWithheld().FirstOrDefaultAsync(task => task.Id == book.TaskId, ct) is not { } task)
            return Refusal.Of("task-moved-on", "该项任务已经转到其他辖区。");
        return await CheckPhoneNotLost(book, ct)
            ?? await arriving.CheckVisitCounts(task, arrival, ct)
            ?? await db.RunAsDoneBy(book.GetWriter(), () => tasks.Run<ArriveByPhone, ArriveByPhone.Arrival>(task, arrival, ct));
    }

    public async Task<Refusal?> CheckPhoneNotLost(Notebook book, CancellationToken ct) =>
        await db.Set<Phone>().IgnoreQueryFilters().AnyAsync(phone => phone.Id == book.PhoneId && phone.State == PhoneState.Lost, ct)
            ? Refusal.Of("phone-lost", "该手机已经报失，其上传的记录须由负责人核实。")
            : null;

    public Task<Inspection?> FindRecord(Notebook book, CancellationToken ct) =>
        db
            .Inspections.Where(record => record.NotebookId == book.Id)
            .OrderBy(record => record.State == InspectionState.Discarded)
            .ThenByDescending(record => record.CreatedAt)
            .FirstOrDefaultAsync(ct);

    public async Task<NotebookStatus> BuildStatus(Notebook book, Refusal? hindrance, CancellationToken ct)
    {
        var record = await FindRecord(book, ct);
        return new(
            book.State,
            book.Count,
            await db.Set<NotebookFile>()
                .AsNoTracking()
                .Where(file => file.NotebookId == book.Id && file.StoredId != null)
                .ToDictionaryAsync(file => file.FileId, file => file.Sha256, ct),
            record?.Number,
            book.Obstacle ?? hindrance?.Message,
            book.IsSighting() ? await FindSightingStatus(book, ct) : null,
            record is { SealedAt: not null } && await printed.HasForm(record, ct) ? record.Id : null
        );
    }

    private async Task<SightingStatus?> FindSightingStatus(Notebook book, CancellationToken ct) =>
        await sightings.FindSighting(book, ct) is { } it
            ? new(
                it.Id,
                it.State,
                await db.Withdrawals.AnyAsync(mark => mark.Id == it.Id, ct),
                it.RefusedFor,
                it.ClueId,
                await db.Clues.Where(clue => clue.Id == it.ClueId).Select(clue => clue.Number).FirstOrDefaultAsync(ct)
            )
            : null;
}
