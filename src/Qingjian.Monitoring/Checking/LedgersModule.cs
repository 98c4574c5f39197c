using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Checking.Interventions;
using Qingjian.Monitoring.Checking.Ledgers;
using Qingjian.Monitoring.Counting;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Checking;

/// <summary>台账, 进水口 and 物料衡算.</summary>
public static class LedgersModule
{
    /// <summary>Registers ledgers and balances. Needs <see cref="ChecksModule.AddChecks"/> and <see cref="TransmissionModule.AddTransmission"/>.</summary>
    public static IServiceCollection AddLedgers(this IServiceCollection services)
    {
        services.AddScoped<IImportKind, ImportLedgers>().AddScoped<IInletLoggers, InletLoggers>();
        services.AddScoped<UndoRule, UndoLedgers>().AddScoped<UndoRule, UndoResults>();
        services.AddScoped<EnterLedger>().AddScoped<SetInlet>().AddScoped<GatherBalances>().AddScoped<ReadLedgerTraces>();
        services.AddRecurring<RunBalances>(TimeSpan.FromMinutes(5));
        return services;
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapLedgers(this IEndpointRouteBuilder app)
    {
        var ledgers = app.MapGroup("/api/ledgers").WithTags("ledgers");
        ListLedgers.Map(ledgers);
        SetInlet.Map(ledgers);
        ReadLedger.Map(ledgers);
        EnterLedger.Map(ledgers);
        ListBalances.Map(app.MapGroup("/api/balances").WithTags("ledgers"));
    }
}
