using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Documents.Papers.Templates;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Issuing, reading and checking papers.</summary>
internal static class PapersModule
{
    public static IServiceCollection AddPapers(this IServiceCollection services) =>
        services
            .AddScoped<PaperIssuer>()
            .AddScoped<ICheckCodeSource, IssuedPapers>()
            .AddSingleton(all => new PdfConverter(
                all.GetRequiredService<MainDatabase>(),
                all.GetRequiredService<PaperFaces>(),
                all.GetRequiredService<FontFiles>(),
                all.GetRequiredService<DataKeys>(),
                all.GetRequiredService<TimeProvider>()
            ))
            .AddRecurring<ConvertNewPapers>(ConvertNewPapers.Interval)
            .AddSingleton<PaperFaces>()
            .AddSingleton<FontFiles>()
            .AddScoped<OwnAgency>()
            .AddScoped<TemplateExamples>()
            .AddScoped<RecordTemplates>()
            .AddScoped<PaperForms>()
            .AddScoped<NumberBook>()
            .AddScoped<BoundFile>()
            .AddScoped<IKeptEvidence, KeptPapers>()
            .AddHttpContextAccessor()
            .AddSingleton<PublicSite>();

    public static void MapPapers(this IEndpointRouteBuilder app)
    {
        ReadPaper.Map(app.MapGroup("/api/papers").WithTags("papers"));
        var templates = app.MapGroup("/api/paper-templates").WithTags("papers");
        ReadTemplates.Map(templates);
        ReadForm.Map(templates);
        ChangeTemplates.Map(templates);
        var numbers = app.MapGroup("/api/paper-numbers").WithTags("papers");
        ListNumbers.Map(numbers);
        NumberSeries.Map(numbers);
        CheckPaper.Map(app.MapGroup("/api/public/papers").WithTags("public"));
    }
}
