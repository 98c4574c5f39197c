using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>历史数据: what a bureau did before it used this program.</summary>
internal static class PastModule
{
    public static IServiceCollection AddPast(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton(new SearchedTable(typeof(BroughtIn), "at", scope => scope.GetRequiredService<MattersDb>()))
            .AddScoped<PastImportServices>()
            .AddScoped<PastReader>()
            .AddScoped<PastNumbers>()
            .AddScoped<IEarlierNumbers, PastNumbers>()
            .AddScoped<IKnownDays, FindKnownDays>()
            .AddScoped<IOpeningSource, PastOpening>()
            .AddPastImport<ImportPastInspections>()
            .AddPastImport<ImportPastComplaints>()
            .AddPastImport<ImportPastProblems>();

    public static IServiceCollection AddPastImport<T>(this IServiceCollection services)
        where T : class, IPastImport => services.AddScoped<IImportKind, T>().AddScoped<IPastImport, T>();

    public static void MapPast(this IEndpointRouteBuilder app)
    {
        var past = app.MapGroup("/api/past").WithTags("历史数据");
        ListPast.Map(past);
        CorrectPast.Map(past);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<BroughtIn>().Property(each => each.Cells).AsJson();
        model.Entity<BroughtIn>().Property(each => each.FormerCells).AsJson();
    }
}
