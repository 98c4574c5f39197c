using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Importing;

/// <summary>导入监测数据: exports of other platforms are read, stored and judged. The routes are those of all imports.</summary>
public static class ImportingModule
{
    /// <summary>Needs the line's readings and judging.</summary>
    public static IServiceCollection AddImporting(this IServiceCollection services)
    {
        services.AddScoped<IImportKind, ImportReadings>().AddScoped<KeepImported>().AddScoped<PreviewVerdicts>().AddScoped<FindSuspects>();
        // A file may hold the values of many firms, so it opens for the bureau alone.
        services.AddAttachments<GatewayDb>(Permission.ReadVerdicts, (db, fileId) =>
            db.ImportedSpans.Where(span => span.FileId == fileId && db.Caller.EnterpriseId == null)
        );
        services.AddRecurring<JudgeImports>(JudgeImports.Every);
        return services;
    }
}
