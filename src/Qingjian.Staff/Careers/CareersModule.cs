using Qingjian.Registry.Contract.Imports;
using Qingjian.Staff.Careers.Exemptions;
using Qingjian.Staff.Careers.Mentors;
using Qingjian.Staff.Careers.Uniforms;

namespace Qingjian.Staff.Careers;

/// <summary>The file of an officer, his uniforms, his mentor, and his protection.</summary>
internal static class CareersModule
{
    public static void AddCareers(this IServiceCollection services)
    {
        services.AddSingleton<UniformLaw>().AddScoped<IAssignmentBars, AssignmentBars>().AddScoped<IImportKind, ImportStaffFiles>();
        services
            .AddLife<StaffDb, Mentoring>(MentoringLife.Table)
            .Corrects<Mentoring>(it => it.CorrectedBy("prolong", "sum-up").NotCorrected("师傅或徒弟选错的，请解除后重新结对。").WithdrawnBy("dissolve"))
            .AddLife<StaffDb, Exemption>(ExemptionLife.Table)
            .Corrects<Exemption>(it => it.NotCorrected("申请是本人的陈述，核查和认定以它为准。写错的请撤回后重新申请。").WithdrawnBy("withdraw"));
        services.Hears<OfficerHonoured, NoteHonour>();
    }

    public static void MapCareers(this IEndpointRouteBuilder app)
    {
        var files = app.MapGroup("/api/staff-files").WithTags("staff");
        files.MapGet("/mine", ReadCareer.Mine).Requires(Duty.ReadPeople);
        files.MapGet("/{id}", ReadCareer.Handle).Requires(Duty.ReadPeople);
        files.MapPost("/{id}", KeepStaffFile.Handle).Requires(Duty.KeepStaffFiles);
        files.MapPost("/{id}/notes", CareerNoteActs.Add).Requires(Duty.KeepStaffFiles);
        files.MapPost("/{id}/notes/{noteId}/end", CareerNoteActs.End).Requires(Duty.KeepStaffFiles);
        files.MapDelete("/{id}/notes/{noteId}", CareerNoteActs.Remove).Requires(Duty.KeepStaffFiles);

        var uniforms = app.MapGroup("/api/uniforms").WithTags("staff");
        ListUniforms.Map(uniforms);
        uniforms
            .MapGet("/garments", (UniformLaw law, TimeProvider clock) => TypedResults.Ok(law.On(BeijingTime.DayOf(clock.GetUtcNow()))))
            .Requires(Duty.ReadPeople);
        uniforms.MapPost("/", IssueUniform.Handle).Requires(Duty.KeepStaffFiles);
        uniforms.MapDelete("/{id}", IssueUniform.Remove).Requires(Duty.KeepStaffFiles);

        var mentorings = app.MapGroup("/api/mentorings").WithTags("staff");
        mentorings.MapPost("/", PairOfficers.Handle).Requires(Duty.KeepStaffFiles);
        mentorings.MapLife(MentoringLife.Table, ListMentorings.Register);

        var exemptions = app.MapGroup("/api/exemptions").WithTags("staff");
        exemptions.MapPost("/", ApplyForExemption.Handle).Requires(Duty.HandleTasks);
        exemptions.MapLife(ExemptionLife.Table, ListExemptions.Register);
    }
}
