using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>Why a seizure is lifted (强制法 art 28, 查封办法 art 19).</summary>
internal enum ReleaseGround
{
    [Label("违法排放污染物行为已经改正")]
    Corrected,

    [Label("当事人没有违法行为")]
    NoViolation,

    [Label("查封、扣押的对象与违法行为无关")]
    Unrelated,

    [Label("已经作出处理决定，不再需要查封、扣押")]
    Decided,

    [Label("查封、扣押期限已经届满")]
    Expired,

    [Label("有其他不再需要查封、扣押的情形")]
    Other,
}

/// <summary>解除 (DOC33): by the head, at any time.</summary>
[Issues(PaperCode.SeizureRelease)]
internal sealed class ReleaseSeizure(CaseServices services) : SubProcedureAction<Seizure, ReleaseSeizure.Request>(services)
{
    internal sealed record Request(
        [FormField("解除情形", From = MeasureFact.ReleaseGround)] ReleaseGround Ground,
        [FormField("理由", MaxLength = 1000)] string Reason,
        long Version
    ) : IRequest, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    /// <summary>A release is always possible, but its paper does not state a ground that the file contradicts.</summary>
    public static readonly Rule<(Seizure Seizure, CaseWork Work, ReleaseGround Ground)> GroundFits = new(
        "release-ground",
        "解除情形与案卷不矛盾",
        "行政强制法第二十八条",
        it =>
            it.Ground switch
            {
                ReleaseGround.Expired
                    when !(it.Seizure.FindLastDayOfPremises() <= it.Work.Today || (it.Seizure.ServeExtensionBy ?? it.Seizure.EndsOn) <= it.Work.Today) =>
                    "查封、扣押的期限尚未届满。请改选解除情形。",
                ReleaseGround.Decided when it.Work.Case.Decision is null && ReleaseCall.FindBinding(it.Work.Case, it.Work.Case.State) is null =>
                    "本案尚未作出处理决定。请改选解除情形。",
                ReleaseGround.NoViolation when it.Work.Case.Decision is { NoPenalty: false } =>
                    "本案的处罚决定认定了违法行为。请改选解除情形，或先撤销处罚决定。",
                _ => null,
            }
    )
    {
        Field = "ground",
    };

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [GroundFits.For<ProcedureRequest<Seizure, Request>>(it => (it.Procedure, it.Work, it.Request.Ground))];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        await Lift(procedure, work, DescribeReason(procedure, request.Ground, request.Reason, "清单所列对象"), CiteBasis(request.Ground));
        work.AddHistory($"解除{procedure.Word}：{request.Ground.InChinese()}");
        return null;
    }

    /// <summary>Describes the finding and its consequence for the released items.</summary>
    public static string DescribeReason(Seizure procedure, ReleaseGround ground, string reason, string things) =>
        $"经审查：{Passages.WithFullStop(reason)}我局认为，"
        + ground switch
        {
            ReleaseGround.Corrected => $"违法排放污染物的行为已经改正，{things}不再需要{procedure.Word}。",
            ReleaseGround.NoViolation => "你（单位）没有违法行为。",
            ReleaseGround.Unrelated => $"{things}与违法行为无关。",
            ReleaseGround.Decided => $"对违法行为已经作出处理决定，{things}不再需要{procedure.Word}。",
            ReleaseGround.Expired => $"{procedure.Word}期限已经届满。",
            _ => $"{things}不再需要{procedure.Word}。",
        };

    /// <summary>The articles that a release on this ground rests on.</summary>
    public static string CiteBasis(ReleaseGround ground) =>
        "行政强制法第28条第1款"
        + ground switch
        {
            ReleaseGround.NoViolation => "第1项",
            ReleaseGround.Unrelated => "第2项",
            ReleaseGround.Decided => "第3项",
            ReleaseGround.Expired => "第4项",
            ReleaseGround.Corrected => "第5项；环境保护主管部门实施查封、扣押办法第19条",
            _ => "第5项",
        };

    /// <summary>Issues the release, ends the running clocks and starts the clock for serving it.</summary>
    public static async Task Lift(Seizure procedure, CaseWork work, string reasonText, string article)
    {
        await procedure.End(work, work.Today, "已解除");
        var paper = await procedure.RecordIssue(
            work.Issue(PaperCode.SeizureRelease, head => SeizurePapers.BuildRelease(work.Case, procedure, reasonText, article, head))
        );
        await work.StartClock(Seizure.Service, work.Today, paper);
    }
}
