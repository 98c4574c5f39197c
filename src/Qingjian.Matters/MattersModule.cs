using Qingjian.Matters.Assistance;
using Qingjian.Matters.Calls;
using Qingjian.Matters.Campaigns;
using Qingjian.Matters.Command;
using Qingjian.Matters.Complaints;
using Qingjian.Matters.Corrections;
using Qingjian.Matters.CrossChecks;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Deadlines.Calendar;
using Qingjian.Matters.Drafting;
using Qingjian.Matters.Draws;
using Qingjian.Matters.Duties;
using Qingjian.Matters.Emergencies;
using Qingjian.Matters.Forms;
using Qingjian.Matters.Handbook;
using Qingjian.Matters.Handbook.Loading;
using Qingjian.Matters.Help;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Matters.Inquiry;
using Qingjian.Matters.Measures;
using Qingjian.Matters.Mobile;
using Qingjian.Matters.Permits;
using Qingjian.Matters.Plans;
using Qingjian.Matters.Recordings;
using Qingjian.Matters.Rectification;
using Qingjian.Matters.Samples;
using Qingjian.Matters.Targeting;
using Qingjian.Matters.Tracks;
using Qingjian.Platform;
using Qingjian.Platform.Core.Overview;
using Qingjian.Platform.Core.Search;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters;

/// <summary>事: clues, tasks and inspections, with their deadlines.</summary>
public static class MattersModule
{
    /// <summary>Registers the module.</summary>
    public static IServiceCollection AddMatters(this IServiceCollection services)
    {
        services.AddDoubles().AddScoped<HiddenInformants>().AddScoped<Inquiry.Clues.IClueInformants, HiddenInformants>();
        services.AddModuleDb<MattersDb>("matters");
        services.AddSingleton(
            new ViewOver("platform_coming_visit", "matters_field_task", "matters_resolution", "platform_stamp_request", "platform_countersignature")
        );
        services
            .AddDeadlines()
            .AddForms()
            .AddInquiry()
            .AddDraws()
            .AddTargeting()
            .AddComplaints()
            .AddMending()
            .AddCampaigns()
            .AddEmergencies()
            .AddDuties()
            .AddMeasures()
            .AddPlans()
            .AddSamples()
            .AddHandbook()
            .AddAssistance()
            .AddMobile()
            .AddRecordings()
            .AddTracks()
            .AddCalls()
            .AddCommand()
            .AddHelp()
            .AddPermits()
            .AddCrossChecks()
            .AddDrafting()
            .AddPast();
        services.AddScoped<IOverviewSource, MattersOverview>().AddScoped<IStageSource, MatterStages>().AddScoped<IRelatedMatters, RelatedMatters>();
        services.AddKeyedScoped<IDataMigration, FindStoredInformants>(DataMigration.StoredInformants);
        return services.AddScoped<ISourceHappenings, MattersHappenings>();
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapMatters(this IEndpointRouteBuilder app)
    {
        app.MapForms();
        app.MapInquiry();
        app.MapDraws();
        app.MapTargeting();
        app.MapComplaints();
        app.MapMending();
        app.MapCampaigns();
        app.MapEmergencies();
        app.MapDuties();
        app.MapMeasures();
        app.MapPlans();
        app.MapSamples();
        app.MapHandbook();
        app.MapAssistance();
        app.MapMobile();
        app.MapRecordings();
        app.MapTracks();
        app.MapCalls();
        app.MapCommand();
        app.MapHelp();
        app.MapPermits();
        app.MapCrossChecks();
        app.MapDrafting();
        app.MapPast();
        app.MapDeadlines();
    }

    /// <summary>Gives the demo city permit reports; does nothing in an installation that has any.</summary>
    public static async Task SeedDemoPermits(this IServiceProvider services, string file, CancellationToken ct)
    {
        await using var scope = services.AsSystem();
        await ActivatorUtilities.CreateInstance<SeedPermitReports>(scope.ServiceProvider).Run(file, ct);
    }

    /// <summary>Gives a new demo city tables that do not agree.</summary>
    public static async Task SeedDemoCrossTables(this IServiceProvider services, string area, bool besideClues, CancellationToken ct)
    {
        await using var scope = services.AsSystem();
        await ActivatorUtilities.CreateInstance<SeedCrossTables>(scope.ServiceProvider).Run(area, besideClues, ct);
    }

    /// <summary>Loads the calendar years that administrators added. Runs once, after the migrations and before anything counts days.</summary>
    public static Task LoadCalendar(this IServiceProvider services, CancellationToken ct) => services.GetRequiredService<LoadedYears>().ApplyLoadedYears(ct);

    /// <summary>Loads the statutes that the legal desk imported. Their articles are not parsed until somebody reads one.</summary>
    public static Task LoadStatutes(this IServiceProvider services, CancellationToken ct) => services.GetRequiredService<LoadedStatutes>().Reload(ct);

    /// <summary>Loads the words that are hidden in stored texts; at each start, after the data migrations and before a page is answered.</summary>
    public static async Task RecallStoredQuotes(this IServiceProvider services, CancellationToken ct) =>
        StoredQuotes.Add(
            await services
                .GetRequiredService<MainDatabase>()
                .Rows(
                    "SELECT words_before, hidden, words_after FROM matters_stored_quote",
                    row => new Quote(row.GetString(0), row.GetString(1), row.GetString(2)),
                    ct
                )
        );

    /// <summary>Recalculates the deadlines that were waiting for a year of the calendar. Runs at a start with a different build or law.</summary>
    public static Task RecountWaitingDeadlines(this IServiceProvider services, CancellationToken ct) => RecountWaiting.Run(services, ct);
}
