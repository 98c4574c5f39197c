using Qingjian.Matters.Contract;
using Qingjian.Staff.Experts.Invitations;

namespace Qingjian.Staff.Experts;

/// <summary>Experts, trainers and lawyers, and what they are asked on cases and tasks.</summary>
internal static class ExpertsModule
{
    public static IServiceCollection AddExperts(this IServiceCollection services) =>
        services
            .AddSingleton<TalentLaw>()
            .AddScoped<ExpertForm>()
            .AddScoped<InviteExpert>()
            .AddScoped<IExpertAdvice, AdviceOnMatters>()
            .AddWorkflow<StaffDb, Expert>(ExpertStateMachine.Table)
            .Corrects<Expert>(it => it.CorrectedBy("amend").WithdrawnBy("retire"))
            .AddWorkflow<StaffDb, ExpertInvitation>(InvitationStateMachine.Table)
            .Corrects<ExpertInvitation>(it =>
                it.RequiresAny(Permission.ReadCases)
                    .NotFor((x, caller) => x.PersonId is null && x.CheckIsInviter(caller) is not null, "代外聘专家录入的意见由邀请人或执法负责人更正。")
                    .FieldOnceSet(x => x.Opinion)
                    .OnlyWhile(x => x.PersonId is null)
                    .NeedsApprovalWhen(_ => true, "专家意见是案卷的一部分")
                    .AfterChange(correction => correction.Get<CorrectOpinion>().Correct(correction))
                    .NotCorrected("专家本人提交的意见不改写，如有需要，请再次邀请。如问题有误，请撤回邀请，重新邀请。")
                    .WithdrawnBy("withdraw")
            )
            .AddAttachments<StaffDb, ExpertInvitation>(nameof(ExpertInvitation.Material), Permission.ReadCases, "id")
            .AddAttachments<StaffDb, ExpertInvitation>(nameof(ExpertInvitation.Enclosures), Permission.ReadCases, "id");

    public static void MapExperts(this ModelBuilder model)
    {
        model.Entity<Expert>().Property(expert => expert.Roles).AsJson();
        model.Entity<Expert>().Property(expert => expert.Fields).AsJson();
        model.Entity<ExpertInvitation>().Property(invitation => invitation.Material).AsJson();
        model.Entity<ExpertInvitation>().Property(invitation => invitation.Enclosures).AsJson();
    }

    public static void MapExperts(this IEndpointRouteBuilder app)
    {
        var experts = app.MapGroup("/api/experts").WithTags("experts");
        ListExperts.Map(experts);
        experts.MapGet("/ladder", ListExperts.Count).Requires(Permission.ReadPeople).WithSummary("专家的等级和专业领域");
        experts.MapGet("/candidates", Colleagues.ListChoices).Requires(Permission.KeepStaffFiles).WithSummary("可以入库的本单位人员");
        experts.MapGet("/{id}/sessions", ReadExpert.ListSessions).Requires(Permission.ReadPeople).WithSummary("专家授课的培训班");
        experts.MapPost("/", EnrolExpert.Handle).Requires(Permission.KeepStaffFiles).WithSummary("专家入库");
        experts.MapDetails<Expert, ReadExpert.View>(Permission.ReadPeople, ReadExpert.ToView);
        experts.MapWorkflow(ExpertStateMachine.Table);

        var invitations = app.MapGroup("/api/expert-invitations").WithTags("experts");
        ListInvitations.Map(invitations);
        invitations.MapGet("/{id}/files/{fileId}", ReadInvitation.DownloadFile).Requires(Permission.ReadCases).WithSummary("下载专家咨询的材料");
        invitations.MapPost("/", InviteExpert.Handle).Requires(Permission.ReadCases).WithSummary("邀请专家");
        invitations.MapDetails<ExpertInvitation, ReadInvitation.View>(Permission.ReadCases, ReadInvitation.ToView);
        invitations.MapWorkflow(InvitationStateMachine.Table);
        app.MapGroup("/api")
            .MapGet("/advised-matters/{id}", ReadInvitation.ListForMatter)
            .Requires(Permission.ReadCases)
            .WithTags("experts")
            .WithSummary("一个案件或任务的专家咨询情况");
    }
}
