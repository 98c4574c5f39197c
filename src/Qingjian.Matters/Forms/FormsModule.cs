namespace Qingjian.Matters.Forms;

/// <summary>The questions that officers ask: checklists and question banks.</summary>
internal static class FormsModule
{
    public static IServiceCollection AddForms(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<QuestionBanks>()
            .AddScoped<ChecklistsInForce>()
            .AddScoped<ChecklistDrafts>()
            .AddWorkflow<MattersDb, OwnChecklist>(ChecklistStateMachine.Table)
            .Corrects<OwnChecklist>(it => it.CorrectedBy("edit", "reopen").WithdrawnBy("withdraw", "retire"))
            .AddAttachments<MattersDb>(Permission.ReadClues, (db, file) => db.Set<OwnChecklist>().Where(row => row.FileId == file))
            .AddRecurring<WatchChecklists>(TimeSpan.FromMinutes(10));

    public static void MapForms(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapGet("/question-banks", (QuestionBanks banks, TimeProvider clock) => TypedResults.Ok(banks.ListInForce(BeijingTime.DayOf(clock.GetUtcNow()))))
            .WithTags("checklists")
            .Requires(Permission.ReadClues)
            .WithSummary("询问笔录的问题库");
        var ownChecklists = app.MapGroup("/api/checklists").WithTags("checklists");
        ownChecklists.MapPost("/", ImportChecklist.Handle).Requires(Permission.DispatchTasks).WithSummary("导入检查清单");
        ownChecklists.MapPost("/drafts", BeginChecklist.Handle).Requires(Permission.DispatchTasks).WithSummary("新建或者复制检查清单的草稿");
        ownChecklists.MapWorkflow(ChecklistStateMachine.Table, ShowChecklists.Definition);
        ShowChecklists.Map(ownChecklists, app.MapGroup("/api/shipped-checklists").WithTags("checklists"));
    }

    private static void Map(ModelBuilder model) =>
        model.Entity<OwnChecklist>(checklist =>
        {
            checklist.Property(c => c.Form).AsJson();
            checklist.Property(c => c.Remarks).AsJson();
        });
}
