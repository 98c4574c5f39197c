namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>补正 of a decision, by whoever may decide.</summary>
internal sealed class CorrectDecision(CaseOffice office) : CorrectPaper(office)
{
    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.Decider;

    protected override Refusal? Not(CaseWork work, Paper paper) =>
        Uncorrectable(paper) ?? (paper.IsDecision() ? null : Refusal.Of("not-a-decision", $"《{paper.Title}》由本案承办人补正。"));
}
