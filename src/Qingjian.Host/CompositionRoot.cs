using Qingjian.Ambient;
using Qingjian.Cases;
using Qingjian.Exchange;
using Qingjian.Host.Backup;
using Qingjian.Host.Damage;
using Qingjian.Host.Demo;
using Qingjian.Host.Interface;
using Qingjian.Host.Settings;
using Qingjian.Host.Telemetry;
using Qingjian.Host.Tls;
using Qingjian.Insight;
using Qingjian.Matters;
using Qingjian.Monitoring.Checking;
using Qingjian.Monitoring.Counting;
using Qingjian.Monitoring.Devices;
using Qingjian.Monitoring.Importing;
using Qingjian.Monitoring.Ingestion;
using Qingjian.Monitoring.Judging;
using Qingjian.Monitoring.Supervision;
using Qingjian.Platform;
using Qingjian.Registry;
using Qingjian.Staff;

namespace Qingjian.Host;

/// <summary>The composition root: registers every module and setting, and the middleware in the order in which a request passes through it.</summary>
internal static class CompositionRoot
{
    /// <summary>Builds the program; nothing runs and no port is open yet.</summary>
    /// <param name="args">Command line.</param>
    /// <param name="configure">Adds services specific to the process. Tests supply their clock and settings here, before anything reads them.</param>
    public static WebApplication Build(string[] args, Action<WebApplicationBuilder>? configure = null)
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions { Args = args, ContentRootPath = AppContext.BaseDirectory });
        builder.Configuration.AddEnvironmentVariables("QINGJIAN_").AddCommandLine(args);
        builder.WebHost.ConfigureKestrel(HttpLimits.Apply);
        configure?.Invoke(builder);
        // With ASPNETCORE_FORWARDEDHEADERS_ENABLED, which many container images set, the framework would trust every client as a proxy.
        builder.Configuration["ForwardedHeaders_Enabled"] = "false";
        if (builder.Configuration.GetValue<bool>("Demo:Enabled"))
            (builder.Configuration["SignIn:Demo"], builder.Configuration["Registry:DivisionNames:611000"]) = ("true", "演示市");
        // The demo must work on any date: years without a holiday notice are filled in provisionally and marked 暂定.
        if (builder.Configuration.GetValue<bool>("Demo:Enabled"))
            builder.Configuration["Law:ProvisionalYearsAhead"] ??= "2";
        // The telephones of the demo's people listen on this machine.
        if (builder.Configuration.GetValue<bool>("Demo:Enabled"))
            builder.Configuration["Messages:Networks"] ??= "127.0.0.1";
        if (builder.Configuration.GetValue<bool>("Demo:Enabled") && builder.Configuration["Reports:Divisions:0"] is null)
            builder.Configuration.AddInMemoryCollection([new("Reports:Divisions:0", "611000")]);
        // Startup.Guard reports a failed start once, in plain words. At level Error the framework would print its stack trace first.
        builder.Logging.AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.Critical);

        builder
            .Services.AddPlatform(builder.Configuration)
            .AddRegistry()
            .AddJudging()
            .AddSupervision()
            .AddChecks()
            .AddTransmission()
            .AddDuty()
            .AddMeters()
            .AddLedgers()
            .AddAlarmConditions()
            .AddSourceRules()
            .AddGateway()
            .AddImporting()
            .AddMatters()
            .AddCases()
            .AddInsight(builder.Configuration)
            .AddStaff()
            .AddAmbient()
            .AddExchange()
            .AddForwarding()
            .AddSignIn()
            .AddBackups(builder.Configuration)
            .AddRecurring<CheckDatabase>(TimeSpan.FromDays(1))
            .AddServerSettings()
            .AddSingleton<DemoProgress>()
            .AddTelemetry(builder.Configuration)
            .AddInterfaceDescription()
            .AddOfflineDownloads()
            .AddLocalTls(builder.Configuration)
            // Takes effect only under systemd: signals readiness, and writes the log in systemd's format.
            .AddSystemd();
        if (Background.IsEnabled)
        {
            builder.Services.AddHostedService(all => all.GetRequiredService<ReadOnlyCopy>());
            builder.Services.AddRecurring<RunDataMigrations>(RunDataMigrations.Every);
            builder.Services.AddSingleton<Preparation>().AddHostedService(all => all.GetRequiredService<Preparation>());
            StopOnDamage.AddTo(builder.Services);
        }

        var app = builder.Build();
        app.UsePlatformEdge();
        app.UseMetricsEndpoint();
        app.UseRoleRoutes();
        app.UseLocalTls();
        app.Use(DamageNotice.Guard);
        app.UsePages();
        app.UseOfflineDownloads();
        app.UseRouting();
        app.Use(ReadOnlyCopy.Guard);
        app.UseBodyLimits();
        app.UseExchange();
        app.UseSignIn();
        app.UsePlatformGuards();

        app.MapPlatform();
        app.MapRegistry();
        app.MapGateway();
        app.MapSupervision();
        app.MapChecks();
        app.MapTransmission();
        app.MapJudging();
        app.MapDuty();
        app.MapMeters();
        app.MapLedgers();
        app.MapAlarmConditions();
        app.MapMatters();
        app.MapCases();
        app.MapInsight();
        app.MapStaff();
        app.MapAmbient();
        app.MapExchange();
        app.MapForwarding();
        app.MapSignIn();
        app.MapInterfaceDescription();
        app.MapHealth();
        app.MapBackups();
        app.MapServerSettings();
        app.MapPhoneAddress();
        DemoProgress.Map(app);
        app.MapPages();
        BuiltEndpoints.ReplaceDataSources(app);
        app.UseEndpoints(static _ => { });
        return app;
    }
}
