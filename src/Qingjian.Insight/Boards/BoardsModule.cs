using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Insight.Boards;

/// <summary>Boards, and the reports that are made of them.</summary>
internal static class BoardsModule
{
    public static IServiceCollection AddBoards(this IServiceCollection services) =>
        services
            .AddSingleton(new KindWord(Board.Type, "看板"))
            .AddMessageKind(MakeIssue.Message, "定时报告")
            .AddScoped<ExportBoard>()
            .AddScoped<MakeIssue>()
            .AddRecurring<MakeDueIssues>(MakeDueIssues.Every);

    public static void Map(ModelBuilder model)
    {
        model.Entity<Board>().Property(board => board.Pieces).AsJson();
        model.Entity<HomeBoard>().HasKey(home => home.PersonId);
        model.Entity<BoardSchedule>();
        model.Entity<BoardIssue>().Property(issue => issue.Sections).AsJson();
    }

    public static void MapBoards(this IEndpointRouteBuilder app)
    {
        var boards = app.MapGroup("/api/boards").WithTags("boards");
        ManageBoards.Map(boards);
        boards.MapGet("/{id}/file", ExportBoard.Handle).Requires(Permission.ReadReports).WithSummary("下载看板");
        ChooseHome.Map(app.MapGroup("/api/home-board").WithTags("boards"));
        ManageSchedules.Map(app.MapGroup("/api/board-schedules").WithTags("boards"));
        ReadIssues.Map(app.MapGroup("/api/board-issues").WithTags("boards"));
    }
}
