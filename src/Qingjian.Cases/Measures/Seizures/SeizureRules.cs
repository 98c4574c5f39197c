using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>A seizure that is proposed, approved or carried out, as the rules about its ground see it.</summary>
/// <param name="GroundId">Null for a seizure that was proposed before grounds were held against the file.</param>
/// <param name="HasOwnProof">Evidence was named or uploaded for the seizure itself.</param>
internal sealed record IntendedSeizure(CaseWork Work, string? GroundId, bool HasOwnProof)
{
    public static IntendedSeizure Of(ProcedureWork<Seizure> it) => new(it.Work, it.Procedure.GroundId, it.Procedure.GroundProofs.Count > 0);
}

/// <summary>The rules that several steps of a seizure share.</summary>
internal static class SeizureRules
{
    public static readonly Rule<ProcedureWork<Seizure>> NotOverdue = new(
        "seizure-overdue",
        "查封、扣押的期限尚未届满",
        "行政强制法第二十五条、第二十八条",
        it => it.Procedure.CheckNotOverdue(it.Today)
    );

    public static readonly Rule<ProcedureWork<Seizure>> NotRejected = new(
        "seizure-rejected",
        "法制审核和集体审议没有否定",
        "行政强制法第十六条、查封扣押办法第十条",
        it => it.Procedure is { Review.Founded: false } or { Deliberation.Agreed: false },
        "法制审核认为所报情形不成立，或集体审议未过半数同意，不能查封、扣押。请负责人决定“不予实施”；补充证据后可以另行提请。"
    );

    /// <summary>What must be true before a seizure is extended, upheld or paused for a test.</summary>
    public static readonly Rule<ProcedureWork<Seizure>>[] MayGoOn =
    [
        ReleaseCall.CaseStands.For<ProcedureWork<Seizure>>(it => it.Work),
        NotOverdue,
        new("premises-overdue", "场所、设施不扣除检测期间，其期限尚未届满", "行政强制法第二十五条", it =>
            it.Procedure.FindLastDayOfPremises() is { } lastDay && lastDay < it.Today
                ? $"场所、设施不扣除检测期间，其期限已于{BeijingTime.InChinese(lastDay)}届满。请负责人先“部分解除”。"
                : null
        ),
    ];

    /// <summary>Builds the rules that hold a seizure against the file, from its proposal until it is carried out.</summary>
    public static Rule<IntendedSeizure>[] BuildGroundRules(SeizureLaw law) =>
        [
            new("ground-contradicted", "所选情形与本案的违法行为不矛盾", "行政强制法第十六条、查封扣押办法第四条", it =>
                it.GroundId is { } id && law.On(it.Work.Today).Compare(id, it.Work.Case) == SeizureGroundFit.Contradicted
                    ? $"本案的违法行为是“{it.Work.Case.JoinDistinct(one => one.ShortName())}”，不属于所选的查封、扣押情形。请改选情形；如另有违法排污行为，请先“增列违法行为”或另行立案。"
                    : null
            )
            {
                Field = "groundId",
            },
            new(
                "ground-contradicted",
                "调查报告没有认为违法事实不能成立",
                "行政强制法第二十八条",
                it => it.Work.Case.Report is { NoViolation: true },
                "调查报告认为违法事实不能成立，不能查封、扣押。如有新证据，请先退回补充调查。"
            ),
            new(
                "violation-ended",
                "违法行为尚未改正；为保全证据的除外",
                "行政强制法第二十八条、查封扣押办法第十九条",
                it => IsGroundGone(law, it.Work.Case, it.GroundId, it.Work.Today),
                "复查已认定违法行为改正，不再需要查封、扣押。如又发现违法排污，请先“增列违法行为”或另行立案。"
            ),
            new(
                "no-evidence",
                "实施以前已经调查取证",
                "查封扣押办法第九条",
                async it => !it.HasOwnProof && (await it.Work.LoadEvidence()).All(piece => piece.IsBackground()),
                "案卷中没有证明违法行为的证据，不能查封、扣押。请先登记证据，或在提请时上传现场笔录、照片等材料。"
            ),
        ];

    /// <summary>Builds the rule that a seizure does not go on once the discharge for which it was made is corrected.</summary>
    public static Rule<ProcedureWork<Seizure>> BuildUncorrectedRule(SeizureLaw law) =>
        new(
            "violation-ended",
            "违法行为尚未改正；为保全证据的除外",
            "行政强制法第二十八条、查封扣押办法第十九条",
            it => IsGroundGone(law, it.Case, it.Procedure.GroundId, it.Today),
            "复查已认定违法行为改正，应当解除，不能维持或延长。如又发现违法排污，请先“增列违法行为”或另行立案。"
        );

    /// <summary>After the decision, only a party that goes on with the violation gives a reason for a new seizure.</summary>
    public static readonly Rule<CaseWork> StillNeeded = new(
        "case-decided",
        "尚未作出处罚决定，或复查发现拒不改正",
        "行政强制法第二十八条",
        it => it.Case.Decision is not null && !it.Case.HasDefiedOrder(),
        "本案已作出处罚决定，不再需要查封、扣押。如违法行为仍在继续，请先“登记复查”或另行立案。"
    );

    private static bool IsGroundGone(SeizureLaw law, Case caseFile, string? groundId, DateOnly today) =>
        ReleaseCall.IsCorrected(caseFile) && law.On(today).FindGround(groundId) is { AllCauses: false };
}
