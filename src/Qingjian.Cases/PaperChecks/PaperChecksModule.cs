using Microsoft.AspNetCore.Mvc;
using Qingjian.Cases.PaperChecks.Files;
using Qingjian.Judgement.Proofreading;

namespace Qingjian.Cases.PaperChecks;

/// <summary>文书核查: a second reader of notices and decisions, wherever they were made.</summary>
internal static class PaperChecksModule
{
    public static IServiceCollection AddPaperChecks(this IServiceCollection services) =>
        services
            .AddRows(model =>
                model.Entity<PaperCheck>(check =>
                {
                    check.Property(each => each.Reading).AsJson();
                    check.Property(each => each.Report).AsJson();
                    check.Property(each => each.Reviews).AsJson();
                })
            )
            .AddSingleton<IStatuteShelf, StatuteShelf>()
            .AddScoped<SecondReader>()
            .AddScoped<BeginPaperCheck>();

    public static void MapPaperChecks(this IEndpointRouteBuilder app)
    {
        var checks = app.MapGroup("/api/paper-checks").WithTags("文书核查");
        ListPaperChecks.Map(checks);
        checks
            .MapPost("/", (BeginPaperCheck.Pasted request, BeginPaperCheck begin, CancellationToken ct) => begin.BeginFromText(request, ct))
            .Requires(Permission.CheckPapers)
            .WithSummary("核查一份粘贴的告知书或者决定书");
        checks
            .MapPost("/files", (IFormFile file, [FromForm] string? batch, BeginPaperCheck begin, CancellationToken ct) => begin.BeginFromFile(file, batch, ct))
            .Requires(Permission.CheckPapers)
            .DisableAntiforgery()
            .WithMetadata(new FileSizeLimit(PaperFileText.MaxBytes, Margin: PaperFileText.MaxBytes))
            .WithSummary("核查一份告知书或者决定书的文件（Word、有文字的 PDF、OFD）");
        checks.MapPost("/remove-batch", RemovePaperCheck.RemoveBatch).Requires(Permission.CheckPapers).WithSummary("删除一批文书核查");
        checks.MapGet("/{id}", ReadPaperCheck.Handle).Requires(Permission.CheckPapers).WithSummary("一份文书的原文、读出的内容和核查结果");
        checks.MapGet("/{id}/opinion", ReviewOpinionOnPaper.Handle).Requires(Permission.CheckPapers).WithSummary("下载评查意见（Word）");
        checks.MapGet("/{id}/commented", CommentOnPaper.Handle).Requires(Permission.CheckPapers).WithSummary("下载带批注的文书（Word）");
        checks.MapPost("/{id}/reading", CorrectPaperReading.Handle).Requires(Permission.CheckPapers).WithSummary("更正读出的内容并重新核查");
        checks.MapPost("/{id}/review", ReviewPaperFinding.Handle).Requires(Permission.CheckPapers).WithSummary("确认或者排除核查出的一处问题");
        checks.MapDelete("/{id}", RemovePaperCheck.RemoveOne).Requires(Permission.CheckPapers).WithSummary("删除一份文书核查");
    }
}
