using Qingjian.Ambient.Appraisal;
using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Elements;
using Qingjian.Ambient.Emissions;
using Qingjian.Ambient.Episodes;
using Qingjian.Ambient.Forecasts;
using Qingjian.Ambient.Laboratories;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Ranking;
using Qingjian.Ambient.Release;
using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Standards;
using Qingjian.Ambient.Surveys;
using Qingjian.Ambient.Times;
using Qingjian.Ambient.Tracing;
using Qingjian.Platform;

namespace Qingjian.Ambient;

/// <summary>环境质量: the state of air, water and land, forecasts of it, and the sources that cause the pollution.</summary>
public static class AmbientModule
{
    /// <summary>Registers the module's services.</summary>
    public static IServiceCollection AddAmbient(this IServiceCollection services)
    {
        services.AddModuleDb<AmbientDb>("ambient");
        services.AddSingleton<AmbientLaw>();
        services.AddScoped<ISiteTimes, SiteTimes>().AddScoped<ISiteChanges, SiteChanges>();
        services.AddSites();
        services.AddQuality().AddRanking().AddEmissions();
        services.AddElements();
        services.AddRelease();
        services.AddSourceTracing().AddSurveys();
        services.AddForecasts();
        services.AddEpisodes();
        services.AddLaboratories();
        services.AddAppraisal();
        return services;
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapAmbient(this IEndpointRouteBuilder app)
    {
        app.MapSites();
        app.MapQuality();
        app.MapRanking();
        app.MapEmissions();
        app.MapElements();
        app.MapRelease();
        app.MapTracing();
        app.MapSurveys();
        app.MapForecasts();
        app.MapEpisodes();
        app.MapLaboratories();
        app.MapAppraisal();
    }
}
