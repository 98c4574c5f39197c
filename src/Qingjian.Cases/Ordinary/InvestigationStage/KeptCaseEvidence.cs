using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>Checks that the digest of each piece of evidence was entered in the evidence log and, if the piece has a file, that it is that file's
/// digest.</summary>
internal sealed class KeptCaseEvidence(MattersDb db) : IKeptEvidence
{
    public Task Check(RowCheck check, CancellationToken ct) =>
        check.CheckEachRow(
            "matters_case_evidence",
            db.Set<CaseEvidence>().Where(piece => piece.Sha256 != null).OrderBy(piece => piece.Id),
            piece => piece.Id,
            (piece, place) => check.CheckEntered(place, $"case/{piece.CaseId}", "证据", piece.Sha256, piece.FileId, ct),
            ct
        );
}
