using Qingjian.Matters.Complaints.Rewards;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Corrections;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Monitoring.Judging;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Messaging.Assistant;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Complaints;

/// <summary>信访举报: what people complain of, what they are told, and the reward where it proved true.</summary>
internal static class ComplaintsModule
{
    public static IServiceCollection AddComplaints(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<RewardLaw>()
            .AddRuleSheet<RewardSheet>()
            .AddScoped<ReceiveComplaint>()
            .AddScoped<ComplaintRules>()
            .AddScoped<SealInformant>()
            .AddScoped<IQuestionInformants, QuestionInformants>()
            .AddScoped<SuggestForComplaint>()
            .AddScoped<Timetable>()
            .AddScoped<CarryLastDay>()
            .AddScoped<ProposeDispatch>()
            .AddScoped<ComplaintProgress>()
            .AddScoped<IAfterEachAction<Complaint>, CarryLastDay>()
            .AddRecurring<RemoveDeclinedFiles>(TimeSpan.FromHours(6))
            .AddScoped<IDataset, ComplaintSet>()
            .AddScoped<IImportKind, ImportComplaints>()
            .AddScoped<Platform.Messaging.Upward.IReportable, ReportableComplaints>()
            .AddScoped<IMapLayer, ComplaintsOnMap>()
            .AddScoped<INuisances, ReportedNuisances>()
            .AddWorkflow<MattersDb, Complaint>(ComplaintStateMachine.Table)
            .Corrects<Complaint>(CorrectComplaint.Declare)
            .AddComplaintDues()
            .AddAttachments<MattersDb, Complaint>(nameof(Complaint.FileIds), Permission.ReadCases)
            .AddWorkflow<MattersDb, Reward>(RewardStateMachine.Table)
            .Corrects<Reward>(it => it.CorrectedBy("refuse").NotCorrected("奖励金额按等级和罚款计算。如等级有误，请不予批准后重新提出。").WithdrawnBy("refuse"))
            .AddRecurring<LapseRewards>(TimeSpan.FromHours(6));

    public static void MapComplaints(this IEndpointRouteBuilder app)
    {
        var complaints = app.MapGroup("/api/complaints").WithTags("complaints");
        RegisterComplaint.Map(complaints);
        ListComplaints.Map(complaints);
        LookAtInformant.Map(complaints);
        ProposeReward.Map(complaints);
        ReadOrderText.Map(complaints);
        SuggestForComplaint.Map(complaints);
        NoteSecrecy.Map(complaints);
        ProposeDispatch.Map(complaints);
        ComplaintProgress.Map(complaints);
        ComplaintTable.Map(complaints);
        complaints.MapWorkflow(ComplaintStateMachine.Table);
        app.MapGroup("/api/rewards").WithTags("complaints").MapWorkflow(RewardStateMachine.Table, ListRewards.Definition);
        var publicComplaints = app.MapGroup("/api/public/complaints").WithTags("public");
        SendComplaint.Map(publicComplaints);
        FollowComplaint.Map(publicComplaints);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<Complaint>().Property(complaint => complaint.FileIds).AsJson();
        model.Entity<Complaint>().Property(complaint => complaint.Appeals).AsJson();
        model.Entity<Informant>();
        model.Entity<InformantWords>();
        model.Entity<Reward>();
    }
}
