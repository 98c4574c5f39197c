namespace Qingjian.Insight.Portraits;

/// <summary>画像: an enterprise, an industry, a park or an agency among its peers, counted from the data model.</summary>
internal static class PortraitsModule
{
    public static void AddPortraits(this IServiceCollection services) => services.AddScoped<ListSubjects>().AddScoped<MeasureSubjects>();

    public static void MapPortraits(this IEndpointRouteBuilder app)
    {
        var portraits = app.MapGroup("/api/portraits").WithTags("portraits");
        portraits.MapGet("/{kind}", ListPortraits.Handle).Requires(Permission.ReadReports).WithSummary("列出一类对象的画像");
        portraits.MapGet("/{kind}/{key}", ReadPortrait.Handle).Requires(Permission.ReadReports).WithSummary("一个对象的画像");
    }
}
