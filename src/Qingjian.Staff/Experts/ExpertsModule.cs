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
            .AddLife<StaffDb, Expert>(ExpertLife.Table)
            .AddLife<StaffDb, ExpertInvitation>(InvitationLife.Table)
            .AddAttachments<StaffDb, ExpertInvitation>(nameof(ExpertInvitation.Material), Duty.ReadCases, "id")
            .AddAttachments<StaffDb, ExpertInvitation>(nameof(ExpertInvitation.Enclosures), Duty.ReadCases, "id");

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
        experts.MapGet("/ladder", ListExperts.Count).Requires(Duty.ReadPeople);
        experts.MapGet("/candidates", Colleagues.Offer).Requires(Duty.KeepStaffFiles);
        experts.MapGet("/{id}/sessions", ReadExpert.Sessions).Requires(Duty.ReadPeople);
        experts.MapPost("/", EnrolExpert.Handle).Requires(Duty.KeepStaffFiles);
        experts.MapFile<Expert, ReadExpert.View>(Duty.ReadPeople, ReadExpert.Of);
        experts.MapLife(ExpertLife.Table);

        var invitations = app.MapGroup("/api/expert-invitations").WithTags("experts");
        ListInvitations.Map(invitations);
        invitations.MapGet("/{id}/files/{fileId}", ReadInvitation.File).Requires(Duty.ReadCases);
        invitations.MapPost("/", InviteExpert.Handle).Requires(Duty.ReadCases);
        invitations.MapFile<ExpertInvitation, ReadInvitation.View>(Duty.ReadCases, ReadInvitation.Of);
        invitations.MapLife(InvitationLife.Table);
        app.MapGet("/api/advised-matters/{id}", ReadInvitation.OnMatter).Requires(Duty.ReadCases).WithTags("experts");
    }
}
