using Qingjian.Cases.Corrections;
using Qingjian.Cases.Measures.Counts;
using Qingjian.Cases.Measures.Curbs;
using Qingjian.Cases.Measures.DailyFines;
using Qingjian.Cases.Measures.Preservations;
using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Measures;

/// <summary>配套措施: registration of evidence, seizure, limit and stop of production, daily fine.</summary>
internal static class MeasuresModule
{
    public static IServiceCollection AddMeasures(this IServiceCollection services)
    {
        services
            .AddRows(Map)
            .AddSingleton<MeasureLaw>()
            .AddSingleton<SeizureLaw>()
            .AddScoped<Ordinary.Law.IMandate, SeizureMandate>()
            .AddScoped<IAfterEachAction<Case>, UpdateMeasuresOfCase>()
            .AddFactSource<MeasureFact, MeasureFactSource>()
            .AddScoped<CurbTrust>()
            .AddSingleton<CurbGroundLaw>()
            .AddScoped<CurbFacts>()
            .AddScoped<CurbGrounds>()
            .AddScoped<IAfterEachAction<Case>, FollowPenalty<Curb>>()
            .AddScoped<IAfterEachAction<Case>, FollowUnlawfulDecision>()
            .AddScoped<IAfterEachAction<Case>, FollowFirstDecision>()
            .AddScoped<Platform.Messaging.Inbox.IInboxSource, CurbTrustInbox>()
            .AddScoped<DailyFineCalculator>()
            .AddSingleton<CountedKinds>()
            .AddScoped<ISigningBriefs, Seizures.SeizureBriefs>();
        services
            .AddTrack<Preservation, PreservationServed>(PreservationStateMachine.Table)
            .Corrects<Preservation>(it =>
                it.RequiresAny(Permission.InvestigateCases)
                    .NotFor(SubProcedureRegistration.IsNotHandler, SubProcedureRegistration.HandlersOnlyMessage)
                    .Field(x => x.Reason)
                    .OnlyWhile(x => x.State == PreservationState.Proposed)
                    .NotCorrected("批准以后以文书为准。如文字有误，请在案件中补正文书。")
                    .WithdrawnBy("refuse", "withdraw")
            );
        services
            .AddTrack<Seizure, SeizureServed>(SeizureStateMachine.Table)
            .Corrects<Seizure>(it =>
                it.RequiresAny(Permission.InvestigateCases)
                    .NotFor(SubProcedureRegistration.IsNotHandler, SubProcedureRegistration.HandlersOnlyMessage)
                    .Field(x => x.Reason)
                    .OnlyWhile(x => x.State == SeizureState.Proposed)
                    .Parts<CorrectSeizure>((finder, x, ct) => finder.ListParts(x, ct))
                    .AfterChange(correction => correction.Get<CorrectSeizure>().Correct(correction))
                    .NotCorrected("文书的送达日期在案件中更正。如文书文字有误，请在案件中补正文书。")
                    .WithdrawnBy("refuse", "release")
            );
        services
            .AddTrack<Curb, CurbServed>(CurbStateMachine.Table)
            .Corrects<Curb>(it => it.NotCorrected("限产停产以决定书为准。如文字有误，请在案件中补正文书。").WithdrawnBy("end"));
        services.AddSingleton(CountedKind.DailyFines);
        services.AddSingleton(CountedKind.Of<Seizure>("seizure", "查封扣押", "已实施的查封、扣押，按实施日期", nameof(Measure.InEffectAt)));
        services.AddSingleton(CountedKind.Of<Curb>("curb", "限产停产", "已送达的责令限制生产、停产整治，按送达日期", nameof(Measure.InEffectAt)));
        services.AddSingleton(CountedKind.Of<Preservation>("preservation", "先行登记保存", "已实施的先行登记保存，按实施日期", nameof(Measure.InEffectAt)));
        services.AddRecurring<WatchMeasures>(TimeSpan.FromMinutes(10));
        return services;
    }

    /// <summary>The actions on a case by which measures begin.</summary>
    public static void AddMeasureActions(this StateMachine<Case, CaseState> stateMachine) =>
        stateMachine
            .UserAction<ProposePreservation, ProposePreservation.Request>(
                "propose-preservation",
                "提请先行登记保存",
                Permission.InvestigateCases,
                From(CaseState.Filing, CaseState.Filed, CaseState.Investigating)
            )
            .UserAction<ProposeSeizure, ProposeSeizure.Request>(
                "propose-seizure",
                "提请查封扣押",
                Permission.InvestigateCases,
                From([CaseState.Filing, .. CaseStateMachine.Underway])
            )
            .UserAction<ForgoSeizure, ReasonRequest>("forgo-seizure", "说明不查封扣押的理由", Permission.InvestigateCases, From(CaseState.Investigating))
            .UserAction<OrderCurb, OrderCurb.Request>("order-curb", "责令限产停产", Permission.DecideCases, From(CaseStateMachine.Underway))
            .UserAction<ForgoCurb, ReasonRequest>("forgo-curb", "说明不限产停产的理由", Permission.InvestigateCases, From(CaseStateMachine.Underway))
            .UserAction<PlanReinspection, PlanReinspection.Request>(
                "plan-reinspection",
                "安排暗查",
                Permission.InvestigateCases,
                From(CaseStateMachine.Underway)
            )
            .UserAction<ProposeDailyFine, ProposeDailyFine.Request>(
                "propose-daily-fine",
                "提请按日连续处罚",
                Permission.InvestigateCases,
                From(CaseStateMachine.Underway)
            )
            .UserAction<ReportCorrection, ReportCorrection.Request>(
                "report-correction",
                "报告改正情况",
                Permission.InvestigateCases,
                From(CaseStateMachine.Underway),
                also: Permission.StateDefence
            )
            .SystemAction<NoteFirstFine, NoteFirstFine.Change>("note-first-fine", "原罚款决定有变化", From(Enum.GetValues<CaseState>()))
            .UserAction<RecountDailyFine, RecountDailyFine.Request>(
                "recount-daily-fine",
                "重新计罚",
                Permission.InvestigateCases,
                From(CaseState.Investigating)
            );

    public static void MapMeasures(this IEndpointRouteBuilder app)
    {
        Group("preservations").MapWorkflow(PreservationStateMachine.Table, ListPreservations.Definition);
        Group("seizures").MapWorkflow(SeizureStateMachine.Table, ListSeizures.Definition);
        Group("curbs").MapWorkflow(CurbStateMachine.Table, ListCurbs.Definition);
        ListDailyFines.Map(Group("daily-fines"));
        Group("cases").MapGet("/{id}/curb-grounds", CurbGrounds.ListFitting).Requires(Permission.ReadCases).WithSummary("与处罚决定相符的限产停产情形");
        Group("cases").MapGet("/{id}/seizure-grounds", ProposeSeizure.ListOffered).Requires(Permission.ReadCases).WithSummary("与案卷不矛盾的查封扣押情形");
        Group("cases").MapGet("/{id}/rounds", ReadRounds.Handle).Requires(Permission.ReadCases).WithSummary("历次责令改正及按日连续处罚");

        var measures = Group("measures");
        measures
            .MapGet("/rules", (MeasureLaw law, TimeProvider clock) => TypedResults.Ok(law.On(BeijingTime.DayOf(clock.GetUtcNow()))))
            .Requires(Permission.ReadCases)
            .WithSummary("配套措施的适用规则");
        CountMeasures.Map(measures);
        ListCounted.Map(measures);

        Group("my/cases").MapGet("/{id}/measures", PartyMeasures.Read).Requires(Permission.StateDefence).WithSummary("本企业案件中被采取的措施");
        Group("my/seizures").MapWorkflow<Seizure, PartyMeasures.Moved>(SeizureStateMachine.Table, Permission.StateDefence, PartyMeasures.ToResponse);
        Group("my/curbs").MapWorkflow<Curb, PartyMeasures.Moved>(CurbStateMachine.Table, Permission.StateDefence, PartyMeasures.ToResponse);
        Group("public/seizures").MapGet("/", PublicRestraints.List<Seizure>).Open().WithSummary("列出公开的查封扣押决定");
        Group("public/curbs").MapGet("/", PublicCurbs.List).Open().WithSummary("列出公开的限产停产决定");
        Group("public/daily-fines").MapGet("/", PublicDailyFines.List).Open().WithSummary("列出公开的按日连续处罚及其责令改正决定");

        RouteGroupBuilder Group(string path) => app.MapGroup($"/api/{path}").WithTags("case-measures");
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<Preservation>().Property(one => one.Things).AsJson();
        model.Entity<Preservation>().Property(one => one.FileIds).AsJson();
        model.Entity<Preservation>().Property(one => one.ReleaseCall).AsJson();
        model.Entity<Seizure>().Property(one => one.GroundProofs).AsJson();
        model.Entity<Seizure>().Property(one => one.Review).AsJson();
        model.Entity<Seizure>().Property(one => one.Deliberation).AsJson();
        model.Entity<Seizure>().Property(one => one.ReleaseCall).AsJson();
        model.Entity<Seizure>().Property(one => one.Things).AsJson();
        model.Entity<Seizure>().Property(one => one.Releases).AsJson();
        model.Entity<Seizure>().Property(one => one.Tests).AsJson();
        model.Entity<Seizure>().Property(one => one.FileIds).AsJson();
        model.Entity<Curb>().Property(one => one.Filings).AsJson();
        model.Entity<Curb>().Property(one => one.Fall).AsJson();
    }
}
