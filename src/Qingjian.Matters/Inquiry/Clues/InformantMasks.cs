using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Makes the mask for the informant of a complaint or clue, and seals the files that he sent.</summary>
internal sealed class InformantMasks(MattersDb db, ISources sources, InformantFiles files)
{
    public const string FromPublic = "public_complaint";

    /// <summary>Learns of him from his texts and the names of his files. The registered telephone of the firm that is complained of stays.</summary>
    /// <param name="informant">As he gave them; either may be empty.</param>
    /// <param name="enterpriseId">The firm, where somebody has said which it is. One that the texts name counts too.</param>
    /// <param name="fileIds">His files.</param>
    /// <param name="texts">What he wrote or said.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<InformantMask> Of(
        (string Name, string Phone) informant,
        string? enterpriseId,
        IReadOnlyList<string> fileIds,
        string[] texts,
        CancellationToken ct
    )
    {
        var said = string.Join('\n', texts);
        var firmPhones = enterpriseId is not null || said.Any(char.IsDigit) ? await sources.PhonesOf(enterpriseId, said, ct) : [];
        return InformantMask.Sparing(firmPhones, informant.Name, informant.Phone, [.. texts, .. await Names(fileIds, ct)]);
    }

    /// <summary>The mask for a clue that somebody reported; null where it tells of no informant, and its numbers are those of a firm. A grid worker
    /// passes on what his neighbours tell him.</summary>
    public async Task<InformantMask?> OfClue(NewClue what, bool byGridWorker, CancellationToken ct)
    {
        string[] texts = [what.Content, what.Place, what.Target];
        return what.SourceCode == FromPublic || byGridWorker || texts.Concat(await Names(what.FileIds, ct)).Any(InformantMask.IsNeededFor)
            ? await Of(("", ""), what.EnterpriseId, what.FileIds, texts, ct)
            : null;
    }

    /// <summary>The same for one that is stored.</summary>
    public Task<InformantMask?> OfClue(Clue clue, CancellationToken ct) =>
        OfClue(
            new NewClue
            {
                SourceCode = clue.SourceCode,
                FoundAt = clue.FoundAt,
                EnterpriseId = clue.EnterpriseId,
                Target = clue.Target,
                Division = clue.Division,
                Place = clue.Place,
                Element = clue.Element,
                Content = clue.Content,
                FileIds = clue.FileIds,
            },
            clue.PatrolId is not null || db.Caller.Role == Role.GridWorker,
            ct
        );

    /// <summary>Seals the files of a clue that came from the public, or that names an informant in its text or in the name of a file. What an officer or
    /// a grid worker has seen himself keeps its name and position.</summary>
    public async Task SealFiles(Clue clue, CancellationToken ct)
    {
        if (clue.FileIds.Count == 0)
            return;
        if (
            clue.SourceCode == FromPublic
            || await db.HasSealed(clue.Id, ct)
            || (await OfClue(clue, ct) is { } mask && (await Names(clue.FileIds, ct)).Exists(name => mask.Hide(name) != name))
        )
            await SealFiles("clue", clue.Id, clue.Number, clue.FileIds, ct);
    }

    /// <summary>Seals the names of files that were stored under their own, and has them shown without their position.</summary>
    public async Task SealFiles(string type, string id, string number, IReadOnlyList<string> fileIds, CancellationToken ct)
    {
        var open = await files.Unsealed(fileIds, ct);
        if (open.Count == 0)
            return;
        foreach (var file in open)
            db.KeepFileName(id, IndexOf(file), file.Name);
        await db.Commit(new AuditRecord($"{type}.seal", type, id, $"{number} 封存所附文件的原名"), ct);
        foreach (var file in open)
            await files.Seal(file, IndexOf(file), ct);

        int IndexOf(StoredFile file) => fileIds.TakeWhile(each => each != file.Id).Count();
    }

    private async Task<List<string>> Names(IReadOnlyList<string> fileIds, CancellationToken ct) =>
        (await files.Unsealed(fileIds, ct)).ConvertAll(file => Path.GetFileNameWithoutExtension(file.Name));
}
