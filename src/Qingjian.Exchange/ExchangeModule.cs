using Qingjian.Exchange.Changes;
using Qingjian.Exchange.Packages;
using Qingjian.Exchange.SensorThings;
using Qingjian.Exchange.Series;

namespace Qingjian.Exchange;

/// <summary>数据开放: what other programs read, and what is reported to upper platforms.</summary>
public static class ExchangeModule
{
    /// <summary>Registers the module's services.</summary>
    public static IServiceCollection AddExchange(this IServiceCollection services)
    {
        services.AddOptions<SensorThingsOptions>().BindChecked("SensorThings").ValidateOnStart();
        TellWebhooks.Add(services);
        return services.AddScoped<Places>().AddScoped<SeriesReader>().AddScoped<Catalogue>().AddUpward();
    }

    /// <summary>Stands before the sign-in.</summary>
    public static void UseExchange(this IApplicationBuilder app) => app.Use(TokenAsPassword.UsePasswordAsToken);

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapExchange(this IEndpointRouteBuilder app)
    {
        // The standard describes this endpoint, so the program's own API description does not.
        app.Map($"{ServeRequest.Root}/{{**path}}", ServeRequest.Handle).ExcludeFromDescription().Requires(Permission.ReadReadings);

        var packages = app.MapGroup("/api/packages").WithTags("exchange");
        packages.MapGet("/", ListPackages.Handle).Requires(Permission.ReadReports).WithSummary("列出可下载的数据包及其字段");
        packages.MapGet("/{key}/file", ExportPackage.Handle).Requires(Permission.ReadReports).WithSummary("下载数据包");

        var changes = app.MapGroup("/api/changes").WithTags("exchange");
        changes.MapGet("/values", ListValueChanges.Handle).Requires(Permission.ReadReadings).WithSummary("变更流：数采仪报送的数据");
        changes.MapGet("/imported-values", ListImportedChanges.Handle).Requires(Permission.ReadReadings).WithSummary("变更流：导入的监测数据");
        changes.MapGet("/site-values", ListSiteChanges.Handle).Requires(Permission.ReadReports).WithSummary("变更流：环境质量点位的数据");
        changes.MapGet("/things", ListEntityChanges.Handle).Requires(Permission.ReadReports).WithSummary("变更流：事项的状态变化");

        // Each kind has its own permission, which the handler checks.
        app.MapGroup("/api")
            .MapGet("/matters/{kind}/{id}", ReadMatter.Handle)
            .WithTags("exchange")
            .Requires(Permission.SignedIn)
            .WithSummary("一个事项的编号、标题、状态、时间和链接");

        app.MapUpward();
    }
}
