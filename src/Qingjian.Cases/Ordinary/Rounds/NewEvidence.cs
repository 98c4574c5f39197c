using Qingjian.Cases.Ordinary.Proof;

namespace Qingjian.Cases.Ordinary.Rounds;

/// <summary>Tells whether a further investigation found anything about the violation itself.</summary>
internal static partial class NewEvidence
{
    /// <summary>What does not count, as a sentence of a refusal.</summary>
    public const string Advice = "身份材料、申辩材料和重复登记的文件不是新的证据；书证请在“对应证据”中勾选其证明的要件。";

    [GeneratedRegex("身份证|身份证明|营业执照|户口|护照|授权委托书|送达地址|送达回证|执法证")]
    private static partial Regex IdentityPaperPattern { get; }

    /// <summary>Whether the file has evidence of the violation that is not among the known pieces.</summary>
    /// <param name="evidence">The evidence, without excluded pieces.</param>
    /// <param name="proofs">The elements with the evidence that proves them.</param>
    /// <param name="known">The pieces that the bureau had when it told the party or decided.</param>
    public static bool Exists(IReadOnlyList<CaseEvidence> evidence, IReadOnlyList<ElementProof> proofs, IReadOnlyList<CaseEvidence> known)
    {
        var provingIds = proofs.Where(proof => proof.Element.Id != "party").SelectMany(proof => proof.EvidenceIds).ToHashSet();
        return evidence.Any(piece =>
            !known.Any(other => IsSamePiece(piece, other))
            && !IsBesideViolation(piece)
            && (piece.Point is not null || piece.MonitoringReport || provingIds.Contains(piece.Id))
        );
    }

    // The pieces of one record share its digest, so only files are compared by theirs.
    private static bool IsSamePiece(CaseEvidence piece, CaseEvidence other) =>
        (piece.Origin, piece.OriginId) == (other.Origin, other.OriginId) || (piece is { FileId: not null, Sha256: not null } && piece.Sha256 == other.Sha256);

    private static bool IsBesideViolation(CaseEvidence piece) =>
        piece.IsBackground()
        || piece.Origin == "result-notice"
        || piece.Point is ProofPoint.Party or ProofPoint.Defence or ProofPoint.Correction
        || IdentityPaperPattern.IsMatch(piece.Name);
}
