using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Builds the mask for the informant of a complaint or clue, and seals the files that the informant sent.</summary>
internal sealed class InformantMasks(MattersDb db, ISources sources, InformantFiles files)
{
    public const string FromPublic = "public_complaint";

    /// <summary>Builds the mask from the informant's texts and file names. The registered telephone number of the firm complained of is not masked.</summary>
    /// <param name="informant">The name and phone number as the informant gave them; either may be empty.</param>
    /// <param name="enterpriseId">The firm, if it has been identified. A firm that the texts name counts too.</param>
    /// <param name="fileIds">The informant's files.</param>
    /// <param name="texts">What the informant wrote or said.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<InformantMask> BuildMask(
        (string Name, string Phone) informant,
        string? enterpriseId,
        IReadOnlyList<string> fileIds,
        string[] texts,
        CancellationToken ct
    )
    {
        var joinedText = string.Join('\n', texts);
        var firmPhones = enterpriseId is not null || joinedText.Any(char.IsDigit) ? await sources.PhonesOf(enterpriseId, joinedText, ct) : [];
        return InformantMask.SparingFirmPhones(firmPhones, informant.Name, informant.Phone, [.. texts, .. await ListFileNames(fileIds, ct)]);
    }

    /// <summary>Builds the mask for a clue that somebody reported; null if the clue mentions no informant, so that its numbers are a firm's. A grid worker's
    /// clue is masked because it passes on what neighbours said.</summary>
    public async Task<InformantMask?> BuildClueMask(NewClue newClue, bool byGridWorker, CancellationToken ct)
    {
        string[] texts = [newClue.Content, newClue.Place, newClue.Target];
        return newClue.SourceCode == FromPublic || byGridWorker || texts.Concat(await ListFileNames(newClue.FileIds, ct)).Any(InformantMask.IsNeededFor)
            ? await BuildMask(("", ""), newClue.EnterpriseId, newClue.FileIds, texts, ct)
            : null;
    }

    /// <summary>Builds the mask for a stored clue.</summary>
    public Task<InformantMask?> BuildClueMask(Clue clue, CancellationToken ct) =>
        BuildClueMask(ClueRules.ToNewClue(clue) with { FileIds = clue.FileIds }, clue.PatrolId is not null || db.Caller.Role == Role.GridWorker, ct);

    /// <summary>Seals the files of a clue that came from the public, or that names an informant in its text or in a file name. Files of an officer's or a grid
    /// worker's own observations keep their name and position.</summary>
    public async Task SealFiles(Clue clue, CancellationToken ct)
    {
        if (clue.FileIds.Count == 0)
            return;
        if (
            clue.SourceCode == FromPublic
            || await db.HasSealed(clue.Id, ct)
            || (await BuildClueMask(clue, ct) is { } mask && (await ListFileNames(clue.FileIds, ct)).Exists(name => mask.Hide(name) != name))
        )
            await SealFiles("clue", clue.Id, clue.Number, clue.FileIds, ct);
    }

    /// <summary>Seals the names of files that were stored under their original names, and has the files shown without their position.</summary>
    public async Task SealFiles(string type, string id, string number, IReadOnlyList<string> fileIds, CancellationToken ct)
    {
        var unsealedFiles = await files.ListUnsealed(fileIds, ct);
        if (unsealedFiles.Count == 0)
            return;
        foreach (var file in unsealedFiles)
            db.StoreFileName(id, IndexOf(file), file.Name);
        await db.Commit(new AuditRecord($"{type}.seal", type, id, $"{number} 封存所附文件的原名"), ct);
        foreach (var file in unsealedFiles)
            await files.Seal(file, IndexOf(file), ct);

        int IndexOf(StoredFile file) => fileIds.TakeWhile(each => each != file.Id).Count();
    }

    private async Task<List<string>> ListFileNames(IReadOnlyList<string> fileIds, CancellationToken ct) =>
        (await files.ListUnsealed(fileIds, ct)).ConvertAll(file => Path.GetFileNameWithoutExtension(file.Name));
}
