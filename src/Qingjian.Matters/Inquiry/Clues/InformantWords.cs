using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>The original text of a complaint or clue, where it could identify the informant. The complaint or clue itself is read with the masked text, so
/// lists, search, tasks and papers never see the original.</summary>
internal sealed class InformantWords
{
    public required string Id { get; init; }

    /// <summary>Id of the complaint or clue.</summary>
    public required string ObjectId { get; init; }

    /// <summary>Which text it is, in Chinese.</summary>
    public required string Label { get; init; }

    [Encrypted("举报的原文")]
    public required string Words { get; init; }
    public DateTimeOffset At { get; init; }
}

/// <summary>A sealed text, for somebody who may look at the informant.</summary>
internal sealed record OriginalWords(string Label, string Text);

/// <summary>Seals and opens the words of informants.</summary>
internal static class InformantSeal
{
    /// <summary>The suffix of the label under which a file's original name is sealed.</summary>
    public const string FileLabelSuffix = "的原名";

    /// <summary>Returns the masked text. If it differs from the original, the next commit stores the original.</summary>
    public static string Seal(this MattersDb db, string objectId, string label, string text, InformantMask mask, bool officePhones = false)
    {
        var maskedText = mask.Hide(text, officePhones);
        if (maskedText != text)
            db.StoreSealed(objectId, label, text);
        return maskedText;
    }

    public static void StoreSealed(this MattersDb db, string objectId, string label, string text) =>
        db.Add(
            new InformantWords
            {
                Id = NewId.Make(),
                ObjectId = objectId,
                Label = label,
                Words = text,
                At = db.Now,
            }
        );

    public static void StoreFileName(this MattersDb db, string objectId, int index, string originalName) =>
        db.StoreSealed(objectId, InformantFiles.PlainName(originalName, index) + FileLabelSuffix, SentName.Sanitise(originalName));

    public static Task<bool> HasSealed(this MattersDb db, string objectId, CancellationToken ct) =>
        db.Set<InformantWords>().AnyAsync(each => each.ObjectId == objectId, ct);

    /// <summary>Oldest first.</summary>
    public static async Task<List<OriginalWords>> ListOriginals(this MattersDb db, string objectId, CancellationToken ct) =>
        [
            .. (await db.Set<InformantWords>().AsNoTracking().Where(each => each.ObjectId == objectId).ToListAsync(ct))
                .OrderBy(each => each.At)
                .ThenBy(each => each.Label, StringComparer.Ordinal)
                .Select(each => new OriginalWords(each.Label, each.Words))
                .Distinct(),
        ];

    /// <summary>Whether the caller is or was sent to investigate a clue. Such a caller must not learn who reported it (法典 art 146), even if a seal now hides
    /// the visit from them.</summary>
    public static Task<bool> IsInvestigator(this MattersDb db, string? clueId, CancellationToken ct)
    {
        var me = db.Caller.PersonId;
        return db
            .Tasks.IgnoreQueryFilters()
            .AnyAsync(task => (task.LeadPersonId == me || task.SecondPersonId == me) && db.Clues.Any(clue => clue.Id == clueId && clue.TaskId == task.Id), ct);
    }
}
