using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;
using Qingjian.Platform.Datasets;
using Qingjian.Platform.Undo;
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
        sites.MapGet("/all", async (ISites known, CancellationToken stop) => TypedResults.Ok(await known.All(stop))).Requires(Duty.ReadReports);
        sites.MapGet("/{id}", ShowSite.Handle).Requires(Duty.ReadReports);
        sites.MapGet("/{id}/values", ShowValues.Handle).Requires(Duty.ReadReports);
        sites.MapGet("/{id}/values/export", ShowValues.Export).Requires(Duty.ReadReports);
        sites.MapGet("/{id}/values/origins", ShowValues.Origins).Requires(Duty.ReadReports);
        sites.MapPost("/", RegisterSite.Handle).Requires(Duty.ManageMonitors);
        sites.MapPut("/{id}", ChangeSite.Handle).Requires(Duty.ManageMonitors);
        sites.MapPost("/{id}/close", CloseSite.Handle).Requires(Duty.ManageMonitors);
        sites.MapPost("/purposes", SetPurpose.Handle).Requires(Duty.ManageMonitors);
        sites.MapPost("/{id}/withdraw-purpose", SetPurpose.Withdraw).Requires(Duty.ManageMonitors);
        sites.MapPut("/{id}/logger", SetLogger.Handle).Requires(Duty.ManageMonitors);
        sites.MapPost("/{id}/values", SendValues.Handle).Requires(Duty.ManageMonitors);
        sites.MapPost("/{id}/values/review", ReviewValues.Handle).Requires(Duty.ReviewData);
    }
}
