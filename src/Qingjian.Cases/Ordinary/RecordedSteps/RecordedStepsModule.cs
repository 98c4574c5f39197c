using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Cases.Ordinary.RecordedSteps.StepState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Ordinary.RecordedSteps;

/// <summary>The one general step for the powers that a bureau uses rarely.</summary>
internal static class RecordedStepsModule
{
    public const string ActionWord = "办理其他法定事项";

    private static readonly StateMachine<RecordedStep, StepState> Table = new StateMachine<RecordedStep, StepState>(RecordedStep.Type, RecordedStep.Word)
        .AllOneAtATime("法定事项须逐件办理。")
        .UserAction<ApproveStep, ReasonRequest>("approve", "批准", Permission.DecideCases, From(Proposed).OrTo(Unserved, Open, Done))
        .UserAction<RefuseStep, ReasonRequest>("refuse", "不予批准", Permission.DecideCases, From(Proposed).To(Refused))
        .UserAction<RevokeStep, ReasonRequest>("revoke", "撤销", Permission.DecideCases, From(Unserved, Open, Done).To(Withdrawn))
        .SystemAction<PutStepIntoEffect, EmptyRequest>("take-effect", "生效", From(Proposed).OrTo(Unserved, Open, Done))
        .SystemAction<StepServed, PaperServed>("served", "文书已送达", From(Unserved, Open, Done, Withdrawn).OrTo(Open, Done))
        .SystemAction<StartStepAtClosing, EmptyRequest>("start-clock", "结案，期限起算", From(Open))
        .SystemAction<EndStep, RecordedStep>("end", "办结", From(Open).To(Done))
        .SystemAction<ReopenStep, EmptyRequest>("reopen", "后续事项已撤销", From(Done).To(Open));

    public static IServiceCollection AddRecordedSteps(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<StepLaw>()
            .AddScoped<EnforcementTimes>()
            .AddScoped<StepNeeds>()
            .AddScoped<StepRules>()
            .AddScoped<StepAnswerRules>()
            .AddScoped<StepPapers>()
            .AddTrack<RecordedStep, StepServed>(Table)
            .Corrects<RecordedStep>(it => it.NotCorrected("如登记有误，请由负责人作出不予批准或撤销的处理，再重新登记。").WithdrawnBy("refuse", "revoke"));

    public static void AddCaseActions(StateMachine<Case, CaseState> stateMachine)
    {
        CaseState[] states = [.. CaseStateMachine.ServingStates, CaseState.Closed];
        stateMachine
            .UserAction<RecordStep, RecordStep.Request>("record-step", ActionWord, Permission.InvestigateCases, From(states))
            .SystemAction<ApplyStepToCase, RecordedStep>("apply-step", RecordedStep.Word, From(states));
    }

    public static void MapRecordedSteps(this IEndpointRouteBuilder app)
    {
        var cases = app.MapGroup("/api/cases").WithTags("cases");
        cases.MapGet("/{id}/step-kinds", ReadSteps.ListKinds).Requires(Permission.ReadCases).WithSummary("案件可以办理的其他法定事项");

        var steps = app.MapGroup("/api/recorded-steps").WithTags("cases");
        steps.MapWorkflow(Table, ReadSteps.Definition);
        steps.MapGet("/{id}/files/{file}", ReadSteps.OpenFile).Requires(Permission.ReadCases).WithSummary("下载法定事项的证明材料");
    }

    private static void Map(ModelBuilder model) =>
        model.Entity<RecordedStep>(step =>
        {
            step.Property(each => each.Kind).AsJson();
            step.Property(each => each.Answers).AsJson();
            step.Property(each => each.FileIds).AsJson();
            step.Property(each => each.EarlierIds).AsJson();
        });
}
