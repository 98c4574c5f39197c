using Qingjian.Matters.CrossChecks.Comparing;
using Qingjian.Matters.CrossChecks.Hits;
using Qingjian.Matters.CrossChecks.Settings;
using Qingjian.Matters.CrossChecks.Tables;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.CrossChecks;

/// <summary>数据碰撞: compares tables of other systems with each other, to find cases among firms without a logger.</summary>
internal static class CrossChecksModule
{
    public static IServiceCollection AddCrossChecks(this IServiceCollection services)
    {
        foreach (var table in CrossTables.Shipped.Imported)
            services.AddScoped<IImportKind>(scope => ActivatorUtilities.CreateInstance<ImportCrossTable>(scope, table));
        services
            .AddRows(model =>
            {
                model
                    .Entity<CrossRow>()
                    .HasKey(row => new
                    {
                        row.RowKey,
                        row.ImportId,
                        row.Part,
                    });
                model.Entity<CrossName>().HasKey(name => new { name.ImportId, name.Id });
                model.Entity<CrossAlias>().Property(alias => alias.Id).ValueGeneratedNever();
                model.Entity<CrossBatch>();
                model.Entity<CrossOwnTable>().Property(table => table.Columns).AsJson();
                model.Entity<CrossOwnTable>().Property(table => table.Version).IsConcurrencyToken();
                model.Entity<CrossRun>();
                model.Entity<CrossSetting>().Property(setting => setting.Tolerances).AsJson();
                model.Entity<CrossSetting>().Property(setting => setting.Own).AsJson();
                model.Entity<CrossHit>().Property(hit => hit.Proof).AsJson();
            })
            .AddSingleton(new SourceTables([], ["matters_cross_hit"]))
            .AddSingleton(new KindWord("cross-check", "比对项目"))
            .AddSingleton(new KindWord("cross-table", "自建的表"))
            .AddScoped<IImportKindSource, OwnTableImports>()
            .AddSingleton<CrossLaw>()
            .AddScoped<CrossParties>()
            .AddScoped<HitRows>()
            .AddScoped<TryChecks>()
            .AddKeyedScoped<IDataMigration, MigrateOwnChecks>(DataMigration.OwnCheckPlans)
            .AddScoped<DoubtedReports>()
            .AddScoped<IDoubtDetails, HitDetailsForPhone>()
            .AddScoped<Permits.IPermitsElsewhere, PermitsElsewhere>()
            .AddScoped<ReadCrossHits>()
            .AddScoped<ISourceDoubts, ReadCrossHits>()
            .AddRecurring<RunCrossChecks>(TimeSpan.FromSeconds(15))
            .AddWorkflow<MattersDb, CrossHit>(CrossHit.StateMachine)
            .Corrects<CrossHit>(it => it.CorrectedBy("reopen", "identify").WithdrawnBy("settle"));
        return services;
    }

    public static void MapCrossChecks(this IEndpointRouteBuilder app)
    {
        var checks = app.MapGroup("/api/cross-checks").WithTags("数据碰撞");
        checks.MapGet("/", ListCrossChecks.Handle).Requires(Permission.ReadClues).WithSummary("各项比对的情况和待核实的结果");
        ChangeChecks.Map(checks);
        TryChecks.Map(checks);
        CheckFiles.Map(checks);
        ChangeOwnTables.Map(app.MapGroup("/api/cross-tables").WithTags("数据碰撞"));
        ReadCrossHits.Map(app.MapGroup("/api/cross-hits").WithTags("数据碰撞"));
    }
}
