using static Qingjian.Platform.Core.Workflows.Transition;
using Finding = Qingjian.Cases.Oversight.OversightFindingState;
using Round = Qingjian.Cases.Oversight.OversightState;

namespace Qingjian.Cases.Oversight;

/// <summary>The actions on an oversight and on each of its findings. Whoever reads cases may serve on a team; the actions check whether the caller
/// does.</summary>
internal static class OversightStateMachines
{
    public static readonly StateMachine<OversightRound, Round> OfRound = new StateMachine<OversightRound, Round>("oversight", "执法稽查")
        .UserAction<DrawSamples, DrawSamples.Request>("draw", "抽取", Permission.ScoreFiles, From(Round.Planned).To(Round.Examining))
        .UserAction<ExamineSample, ExamineSample.Request>("examine", "查毕", Permission.ReadCases, From(Round.Examining))
        .UserAction<NoteFinding, NoteFinding.Request>("find", "记录问题", Permission.ReadCases, From(Round.Examining))
        .UserAction<ConcludeOversight, ConcludeOversight.Request>("conclude", "提交稽查意见", Permission.ScoreFiles, From(Round.Examining).To(Round.Concluded))
        .UserAction<NameSample, NameSample.Request>("name-sample", "指定案卷", Permission.ScoreFiles, From(Round.Examining))
        .UserAction<JoinOversight, JoinOversight.Request>("add-member", "增加成员", Permission.ScoreFiles, From(Round.Planned, Round.Examining))
        .UserAction<IssueOpinion, EmptyRequest>("issue", "签发稽查意见书", Permission.DecideCases, From(Round.Concluded).To(Round.Mending).OrTo(Round.Closed))
        .UserAction<ReasonRequest>("send-back", "退回", Permission.DecideCases, From(Round.Concluded).To(Round.Examining), guard: (round, caller) =>
            round.CheckIsInspector(caller)
        )
        .UserAction<VoidOversight, ReasonRequest>("void", "撤销", Permission.ScoreFiles, From(Round.Planned, Round.Examining).To(Round.Void))
        .SystemAction<StateChange<OversightRound, EmptyRequest>, EmptyRequest>("close", "问题全部了结，稽查办结", From(Round.Mending).To(Round.Closed));

    public static readonly StateMachine<OversightFinding, Finding> OfFinding = new StateMachine<OversightFinding, Finding>("oversight-finding", "稽查问题")
        .UserAction<AssignFinding, AssignFinding.Request>(
            "assign",
            "明确责任人",
            Permission.DispatchTasks,
            From(Finding.Open, Finding.Mending).To(Finding.Mending)
        )
        .UserAction<ReportMending, ReportMending.Request>("report", "报告整改", Permission.HandleTasks, From(Finding.Mending).To(Finding.Reported))
        .UserAction<EndFinding, ReasonRequest>("accept", "验收销号", Permission.ScoreFiles, From(Finding.Reported).To(Finding.Accepted))
        .UserAction<ReturnFinding, ReturnFinding.Request>("send-back", "退回整改", Permission.ScoreFiles, From(Finding.Reported).To(Finding.Mending))
        .UserAction<ReasonRequest>("contest", "陈述申辩", Permission.DispatchTasks, From(Finding.Noted, Finding.Open), guard: (finding, caller) =>
            finding.CheckIsInspected(caller)
        )
        .UserAction<EndFinding, ReasonRequest>("drop", "撤销", Permission.ScoreFiles, From(Finding.Noted, Finding.Open, Finding.Mending).To(Finding.Dropped))
        .SystemAction<HandOverFinding, DateOnly>("hand-over", "列入稽查意见书，交办整改", From(Finding.Noted).To(Finding.Open))
        .SystemAction<StateChange<OversightFinding, EmptyRequest>, EmptyRequest>("void", "随稽查撤销", From(Finding.Noted).To(Finding.Dropped))
        .SystemAction<RemindOfFinding, EmptyRequest>("remind", "逾期未完成整改，已催办", From(Finding.Open, Finding.Mending));
}
