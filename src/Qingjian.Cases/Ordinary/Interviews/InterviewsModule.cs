using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Cases.Ordinary.Interviews.InterviewState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Ordinary.Interviews;

/// <summary>Interviews that are taken inside a case.</summary>
internal static class InterviewsModule
{
    internal sealed record Row(
        string Id,
        long Version,
        string Division,
        string CaseId,
        string CaseNumber,
        string Number,
        string PartyName,
        InterviewedAs Capacity,
        InterviewState State,
        IReadOnlyList<string> FileIds,
        DateTimeOffset BegunAt
    );

    /// <param name="Sheet">Null until the text is final.</param>
    internal sealed record Printed(ReadPaper.PaperSheet? Sheet);

    private static readonly StateMachine<CaseInterview, InterviewState> StateMachine = new StateMachine<CaseInterview, InterviewState>(
        "interview",
        "询问笔录",
        topic: "cases"
    )
        .AllOneAtATime("询问笔录须逐件办理。")
        .UserAction<FinishInterview, EmptyRequest>("finish", "定稿", Permission.InvestigateCases, From(Draft).To(Signing))
        .UserAction<FileInterview, FileInterview.Request>("file", "上传签名的笔录", Permission.InvestigateCases, From(Signing).To(Filed))
        .UserAction<UnfixInterview, ReasonRequest>("reopen", "退回修改", Permission.InvestigateCases, From(Signing).To(Draft))
        .UserAction<UnfixInterview, ReasonRequest>("drop", "作废", Permission.InvestigateCases, From(Draft, Signing).To(Dropped));

    private static readonly ListDefinition<CaseInterview, Row> Definition = new("询问笔录", Permission.ReadCases, each => each.BegunAt)
    {
        SearchNumbers = [each => each.Number, each => each.CaseNumber],
        ["number"] = new("编号", 32),
        ["partyName"] = new("案件当事人", 29),
        ["capacity"] = new("被询问人是", 24),
        ["state"] = new("状态"),
        ["begunAt"] = new("开始制作"),
    };

    public static IServiceCollection AddInterviews(this IServiceCollection services) =>
        services
            .AddRows(model =>
                model.Entity<CaseInterview>(interview =>
                {
                    interview.Property(each => each.Text).AsJson();
                    interview.Property(each => each.FileIds).AsJson();
                })
            )
            .AddTrack(StateMachine)
            .Corrects<CaseInterview>(it => it.CorrectedBy("reopen").NotCorrected("签名入卷的笔录不能改写，如有需要，请另行询问。").WithdrawnBy("drop"));

    public static void MapInterviews(this IEndpointRouteBuilder app)
    {
        var interviews = app.MapGroup("/api/interviews").WithTags("cases");
        interviews.MapWorkflow(StateMachine, Definition);
        interviews.MapGet("/{id}/draft", InterviewDraft.Read).Requires(Permission.InvestigateCases).WithSummary("询问笔录的草稿");
        interviews.MapPut("/{id}/draft", InterviewDraft.Save).Requires(Permission.InvestigateCases).WithSummary("保存询问笔录的草稿");
        interviews.MapGet("/{id}/sheet", ReadSheet).Requires(Permission.ReadCases).WithSummary("阅读定稿的询问笔录");
        interviews
            .MapGet("/{id}/sheet/docx", DownloadDocx)
            .Requires(Permission.ReadCases)
            .Produces<string>(StatusCodes.Status200OK, ReadPaper.DocxType)
            .WithSummary("下载定稿的询问笔录（Word）");
        interviews
            .MapGet("/{id}/sheet/pdf", DownloadPdf)
            .Requires(Permission.ReadCases)
            .Produces<string>(StatusCodes.Status200OK, LooseSheet.PdfType)
            .WithSummary("下载定稿的询问笔录（PDF）");
    }

    private static async Task<Outcome<Printed>> ReadSheet(string id, MattersDb db, LooseSheet sheets, CancellationToken ct) =>
        await db.Set<CaseInterview>().AnyAsync(each => each.Id == id, ct)
            ? new Printed(
                await LoadSheet(id, db, ct) is { } sheet
                    ? ReadPaper.PaperSheet.Of(sheet.Content.TemplateId is null ? sheet.Content : (await sheets.Print(sheet, ct)).Content)
                    : null
            )
            : Refusal.NotFound;

    private static async Task<Outcome<FileContentHttpResult>> DownloadDocx(string id, MattersDb db, LooseSheet sheets, CancellationToken ct) =>
        await sheets.Docx(await LoadSheet(id, db, ct), ct);

    private static async Task<Outcome<FileContentHttpResult>> DownloadPdf(string id, MattersDb db, LooseSheet sheets, CancellationToken ct) =>
        await sheets.Pdf(await LoadSheet(id, db, ct), ct);

    private static async Task<CodedSheet?> LoadSheet(string id, MattersDb db, CancellationToken ct) =>
        await db.Set<CaseInterview>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { Sheet: { } json } interview
            ? new(PaperContent.FromJson(json), interview.BuildSheetCode()!)
            : null;
}
