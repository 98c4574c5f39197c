namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>A person on the case in a role that excludes others (<see cref="CaseSeparation"/>).</summary>
internal sealed record CaseRole(string PersonId, string Name, CaseRoleKind Role, string? Certificate, string Post, DateOnly From);

internal enum CaseRoleKind
{
    Investigator,
    FilingApprover,
    Reviewer,
    LegalReviewer,
    HearingChair,
    Voter,
    Decider,
    CloseApprover,

    /// <summary>Investigated until he was replaced; stays apart from all that an investigator does.</summary>
    FormerInvestigator,

    /// <summary>听证员, beside the chair.</summary>
    HearingAssessor,

    /// <summary>Was to sit in the hearing and withdrew.</summary>
    WithdrawnFromHearing,
}
