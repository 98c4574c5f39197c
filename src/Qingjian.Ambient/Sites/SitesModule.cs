using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Sites;

/// <summary>The register of sites, and the ways by which their values come in.</summary>
internal static class SitesModule
{
    public static IServiceCollection AddSites(this IServiceCollection services)
    {
        services.AddSingleton<SiteLaw>().AddSingleton<ElementLaw>().AddSingleton<StationReviewLaw>().AddScoped<ValueGate>().AddScoped<FirstPurpose>();
        services.AddScoped<ISites, SiteDirectory>().AddScoped<IOtherLoggers, SiteLoggers>().AddScoped<IMapLayer, SitesOnMap>().AddScoped<IDataset, SiteSet>();
        services.AddScoped<IImportKind, ImportSites>();
        services.AddScoped<UndoRule, UndoSites>().AddScoped<UndoRule, UndoEnterpriseOfCuts>();
        foreach (var kind in Enum.GetValues<SiteKind>())
            services.AddScoped<IImportKind>(all => ActivatorUtilities.CreateInstance<ImportValues>(all, kind));
        return services.AddRecurring<HearSites>(HearSites.Every);
    }

    public static void MapSites(this ModelBuilder model)
    {
        model.Entity<Site>().Property(site => site.SentIn).AsJson();
        model.Entity<Site>().Property(site => site.Purposes).AsJson();
        model
            .Entity<SiteValues>()
            .HasKey(row => new
            {
                row.SiteId,
                row.Period,
                row.At,
            });
        model.Entity<SiteValues>().Property(row => row.Measured).AsJson();
        model.Entity<SiteValues>().Property(row => row.Entries).AsJson();
    }

    public static void MapSites(this IEndpointRouteBuilder app)
    {
        var sites = app.MapGroup("/api/sites").WithTags("sites");
        ListSites.Map(sites);
        sites
            .MapGet("/all", async (ISites known, CancellationToken ct) => TypedResults.Ok(await known.All(ct)))
            .Requires(Permission.ReadReports)
            .WithSummary("全部环境质量点位，不分页");
        sites.MapGet("/{id}", ShowSite.Handle).Requires(Permission.ReadReports).WithSummary("环境质量点位详情");
        sites.MapGet("/{id}/values", ShowValues.Handle).Requires(Permission.ReadReports).WithSummary("点位的监测数据");
        sites.MapGet("/{id}/values/export", ShowValues.Export).Requires(Permission.ReadReports);
        sites.MapGet("/{id}/values/origins", ShowValues.ListOrigins).Requires(Permission.ReadReports).WithSummary("点位一个时段数据的来源");
        sites.MapPost("/", RegisterSite.Handle).Requires(Permission.ManageMonitors).WithSummary("登记环境质量点位");
        sites.MapPut("/{id}", ChangeSite.Handle).Requires(Permission.ManageMonitors).WithSummary("修改环境质量点位");
        sites.MapPost("/{id}/close", CloseSite.Handle).Requires(Permission.ManageMonitors).WithSummary("停用环境质量点位");
        sites.MapPost("/purposes", SetPurpose.Handle).Requires(Permission.ManageMonitors).WithSummary("设定点位的评价用途");
        sites.MapPost("/{id}/withdraw-purpose", SetPurpose.Withdraw).Requires(Permission.ManageMonitors).WithSummary("撤回点位的一条评价用途");
        sites.MapPut("/{id}/logger", SetLogger.Handle).Requires(Permission.ManageMonitors).WithSummary("设置点位的数采仪");
        sites.MapPost("/{id}/values", SendValues.Handle).Requires(Permission.ManageMonitors).WithSummary("报送点位的监测数据");
        sites.MapPost("/{id}/values/review", ReviewValues.Handle).Requires(Permission.ReviewData).WithSummary("审核点位的数据");
    }
}
