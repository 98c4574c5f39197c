namespace Qingjian.Matters.Assistance;

/// <summary>Evidence that another bureau obtains.</summary>
internal static class AssistanceModule
{
    /// <param name="InHouse">The bureau that is asked answers here itself.</param>
    internal sealed record Row(
        string Id,
        string Number,
        string Asker,
        string Helper,
        bool InHouse,
        string ClueId,
        string Target,
        string Matter,
        string Contact,
        DateTimeOffset AskedAt,
        DateOnly DueOn,
        string? Answer,
        IReadOnlyList<Custody> Custodies,
        AssistState State
    );

    private static readonly ListDefinition<AssistRequest, Row> Definition = new(
        "协助调查",
        Permission.ReadCases,
        r => r.AskedAt,
        r => new Row(
            r.Id,
            r.Number,
            r.Asker,
            r.Helper,
            r.HelperDivision != null,
            r.ClueId,
            r.Target,
            r.Matter,
            r.Contact,
            r.AskedAt,
            r.DueOn,
            r.Answer,
            r.Custodies,
            r.State
        )
    )
    {
        SearchNumbers = [each => each.Number],
        ["number"] = new("编号", 27),
        ["state"] = new("状态"),
        ["target"] = new("调查对象", 31),
        ["asker"] = new("请求单位", 27),
        ["helper"] = new("协助单位", 27),
        ["matter"] = new("协助事项", 50),
        ["dueOn"] = new("期限") { IsRunning = row => row.State is AssistState.Asked or AssistState.Taken },
    };

    public static IServiceCollection AddAssistance(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddWorkflow<MattersDb, AssistRequest>(AssistStateMachine.Table)
            .Corrects<AssistRequest>(it =>
                it.RequiresAny(Permission.HandleTasks)
                    .NotWhen(x => x.State != AssistState.Asked, "对方已经签收。如内容有误，请撤回后重新发函，或请求补充。")
                    .Field(x => x.Matter)
                    .Field(x => x.Contact)
                    .Field(x => x.DueOn)
                    .WithdrawnBy("withdraw")
            )
            .AddAttachments<MattersDb, AssistRequest>(nameof(AssistRequest.Custodies), Permission.ReadCases, "fileId");

    public static void MapAssistance(this IEndpointRouteBuilder app)
    {
        var requests = app.MapGroup("/api/assist-requests").WithTags("clues");
        AskForAssist.Map(requests);
        requests.MapGet("/{id}/exhibits/{file}", DownloadExhibit).Requires(Permission.ReadCases).WithSummary("下载协助调查的证据材料");
        requests.MapWorkflow(AssistStateMachine.Table, Definition);
    }

    private static void Map(ModelBuilder model) => model.Entity<AssistRequest>().Property(request => request.Custodies).AsJson();

    private static async Task<Outcome<FileStreamHttpResult>> DownloadExhibit(
        string id,
        string file,
        MattersDb db,
        FileStore files,
        HttpContext http,
        CancellationToken ct
    ) =>
        await db.Set<AssistRequest>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } request
        && request.Custodies.SelectMany(each => each.Exhibits).Any(each => each.FileId == file)
            ? await files.ShowNamed(file, http, ct)
            : Refusal.NotFound;
}
