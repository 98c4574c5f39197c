using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;

namespace Qingjian.Cases.Measures;

/// <summary>An event of a case that calls for the release of what is seized or preserved in it (强制法 art 28, 办法30 art 33).</summary>
/// <param name="Why">The event, in Chinese and without a full stop.</param>
/// <param name="Ground">The ground of release that fits the event.</param>
/// <param name="Binding">The measure has to end. Otherwise the head may uphold it with a reason.</param>
internal sealed record ReleaseCall(string Why, ReleaseGround Ground, bool Binding)
{
    /// <summary>The head has upheld the measure in spite of the event.</summary>
    public bool Answered { get; init; }

    /// <summary>No measure begins or goes on in a case that has ended without a penalty.</summary>
    public static readonly Rule<CaseWork> CaseStands = new("case-fallen", "案件没有因不予立案、撤销、终止、移送或不予处罚而结束", "行政强制法第二十八条", it =>
        FindBinding(it.Case, it.Case.State) is { } call ? $"{call.Why}，不能再采取或维持该措施。如已经实施，请立即解除。" : null
    );

    /// <summary>Finds the event that ends every measure of a case in the given state; null while the case stands.</summary>
    public static ReleaseCall? FindBinding(Case caseFile, CaseState state) =>
        state switch
        {
            CaseState.NotFiled => new("本案已决定不予立案", ReleaseGround.Other, Binding: true),
            CaseState.FilingRevoked => new("本案已撤销立案", ReleaseGround.Other, Binding: true),
            CaseState.Terminated => new("本案已终止调查", ReleaseGround.Other, Binding: true),
            CaseState.Transferred => new("本案已移送其他机关", ReleaseGround.Other, Binding: true),
            CaseState.Revoked => new("本案的处罚决定已被撤销", ReleaseGround.Other, Binding: true),
            _ when caseFile.Decision is { NoViolation: true } => new("本案已认定违法事实不能成立", ReleaseGround.NoViolation, Binding: true),
            _ when caseFile.Decision is { NoPenalty: true } => new("本案已决定不予处罚", ReleaseGround.Decided, Binding: true),
            _ => null,
        };

    /// <summary>Finds the event that calls for the release of a measure that began at the given instant; null if there is none.</summary>
    public static ReleaseCall? Find(Case caseFile, CaseState state, DateTimeOffset begunAt) =>
        FindBinding(caseFile, state)
        ?? (
            caseFile.Decision?.At >= begunAt ? new ReleaseCall("本案已作出处罚决定", ReleaseGround.Decided, Binding: false)
            : caseFile.Report is { NoViolation: true } ? new ReleaseCall("调查报告认为违法事实不能成立", ReleaseGround.NoViolation, Binding: false)
            : IsCorrected(caseFile) ? new ReleaseCall("复查认定违法行为已经改正", ReleaseGround.Corrected, Binding: false)
            : null
        );

    /// <summary>Whether a re-inspection found the only violation of the case corrected.</summary>
    public static bool IsCorrected(Case caseFile) => caseFile is { Further.Count: 0, Rectification.Finding: ReinspectionFinding.Corrected };
}

/// <summary>What a case now demands of one of its measures.</summary>
/// <param name="Call">Null if nothing calls for a release any more.</param>
internal sealed record CaseNews(ReleaseCall? Call);
