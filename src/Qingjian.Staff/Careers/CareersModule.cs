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
            .AddWorkflow<StaffDb, Mentoring>(MentoringStateMachine.Table)
            .Corrects<Mentoring>(it => it.CorrectedBy("prolong", "sum-up").NotCorrected("如师傅或徒弟选错，请解除后重新结对。").WithdrawnBy("dissolve"))
            .AddWorkflow<StaffDb, Exemption>(ExemptionStateMachine.Table)
            .Corrects<Exemption>(it => it.NotCorrected("申请是本人的陈述，核查和认定以此为准。如有错误，请撤回后重新申请。").WithdrawnBy("withdraw"));
        services.AddHandler<OfficerHonoured, NoteHonour>();
    }

    public static void MapCareers(this IEndpointRouteBuilder app)
    {
        var files = app.MapGroup("/api/staff-files").WithTags("staff");
        files.MapGet("/mine", ReadCareer.GetOwnPersonId).Requires(Permission.ReadPeople).WithSummary("本人的人员档案");
        files.MapGet("/{id}", ReadCareer.Handle).Requires(Permission.ReadPeople).WithSummary("人员档案");
        files.MapPost("/{id}", KeepStaffFile.Handle).Requires(Permission.KeepStaffFiles).WithSummary("填写人员档案");
        files.MapPost("/{id}/notes", CareerNoteActions.Add).Requires(Permission.KeepStaffFiles).WithSummary("给人员档案增加记载");
        files.MapPost("/{id}/notes/{noteId}/end", CareerNoteActions.End).Requires(Permission.KeepStaffFiles).WithSummary("结束人员档案的一项记载");
        files.MapDelete("/{id}/notes/{noteId}", CareerNoteActions.Remove).Requires(Permission.KeepStaffFiles).WithSummary("删除人员档案的记载");

        var uniforms = app.MapGroup("/api/uniforms").WithTags("staff");
        ListUniforms.Map(uniforms);
        uniforms
            .MapGet("/garments", (UniformLaw law, TimeProvider clock) => TypedResults.Ok(law.On(BeijingTime.DayOf(clock.GetUtcNow()))))
            .Requires(Permission.ReadPeople)
            .WithSummary("制式服装的种类");
        uniforms.MapPost("/", IssueUniform.Handle).Requires(Permission.KeepStaffFiles).WithSummary("发放制式服装");
        uniforms.MapDelete("/{id}", IssueUniform.Remove).Requires(Permission.KeepStaffFiles).WithSummary("删除服装发放记录");

        var mentorings = app.MapGroup("/api/mentorings").WithTags("staff");
        mentorings.MapPost("/", PairOfficers.Handle).Requires(Permission.KeepStaffFiles).WithSummary("建立老带新结对");
        mentorings.MapWorkflow(MentoringStateMachine.Table, ListMentorings.Definition);

        var exemptions = app.MapGroup("/api/exemptions").WithTags("staff");
        exemptions.MapPost("/", ApplyForExemption.Handle).Requires(Permission.HandleTasks).WithSummary("申请尽职免责");
        exemptions.MapWorkflow(ExemptionStateMachine.Table, ListExemptions.Definition);
    }
}
