using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures;

/// <summary>Adds the material produced by a measure to the evidence of a case.</summary>
internal static class Exhibits
{
    /// <summary>Adds a piece that the agency made itself: a stored file, or a paper by its id.</summary>
    public static void Add(CaseWork work, Case caseFile, int ordinal, string name, string proves, DateOnly on, StoredFile? stored, string? paperId = null) =>
        work.Db.Add(
            new CaseEvidence
            {
                Id = NewId.Make(),
                CaseId = caseFile.Id,
                Division = caseFile.Division,
                Ordinal = ordinal,
                Kind = stored?.Type.Split('/')[0] is "image" or "video" or "audio" ? EvidenceKind.AudioVisual : EvidenceKind.Documentary,
                Name = name,
                Origin = stored is null ? "paper" : "file",
                OriginId = stored?.Id ?? paperId!,
                FileId = stored?.Id,
                Sha256 = stored?.Sha256,
                TakenOn = on,
                Provider = caseFile.Agency.Name,
                Proves = proves,
                AddedAt = work.Now,
                AddedByName = work.Caller.Name,
            }
        );
}
