using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>Each piece of evidence that names a digest names one that was entered, and with a file that file's.</summary>
internal sealed class KeptCaseEvidence(MattersDb db) : IKeptEvidence
{
    public Task Check(RowCheck check, CancellationToken ct) =>
        check.Each(
            "matters_case_evidence",
            db.Set<CaseEvidence>().Where(piece => piece.Sha256 != null).OrderBy(piece => piece.Id),
            piece => piece.Id,
            (piece, place) => check.Entered(place, $"case/{piece.CaseId}", "证据", piece.Sha256, piece.FileId, ct),
            ct
        );
}
