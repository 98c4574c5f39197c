using Qingjian.Ambient.Appraisal;
using Qingjian.Ambient.Episodes;
using Qingjian.Ambient.Episodes.Plan;
using Qingjian.Ambient.Forecasts;
using Qingjian.Ambient.Laboratories;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Ranking;
using Qingjian.Ambient.Release;
using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Surveys;
using Qingjian.Ambient.Times;
using Qingjian.Ambient.Tracing;

namespace Qingjian.Ambient;

/// <summary>Stores the environmental monitoring sites, their values and the records derived from those values.</summary>
internal sealed class AmbientDb(DbContextOptions<AmbientDb> options, CallerContext caller, TimeProvider clock) : ModuleDb(options, caller, clock)
{
    protected override string Prefix => "ambient";

    public DbSet<Site> Sites => Set<Site>();
    public DbSet<SiteValues> Values => Set<SiteValues>();
    public DbSet<SourceTrace> Traces => Set<SourceTrace>();
    public DbSet<Survey> Surveys => Set<Survey>();
    public DbSet<OffsiteFinding> OffsiteFindings => Set<OffsiteFinding>();
    public DbSet<Forecast> Forecasts => Set<Forecast>();
    public DbSet<OfficialForecast> OfficialForecasts => Set<OfficialForecast>();
    public DbSet<ForecastWarning> ForecastWarnings => Set<ForecastWarning>();
    public DbSet<EmissionCut> EmissionCuts => Set<EmissionCut>();
    public DbSet<Episode> Episodes => Set<Episode>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.MapSites();
        modelBuilder.Entity<SiteChange>().HasKey(change => change.Position);
        modelBuilder.MapQuality();
        modelBuilder.MapRanking();
        modelBuilder.MapRelease();
        modelBuilder.MapTracing();
        modelBuilder.MapSurveys();
        modelBuilder.MapForecasts();
        modelBuilder.MapEpisodes();
        modelBuilder.MapLaboratories();
        modelBuilder.MapAppraisal();
        base.OnModelCreating(modelBuilder);
    }
}
