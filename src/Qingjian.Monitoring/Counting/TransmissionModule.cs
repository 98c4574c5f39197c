using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Monitoring.Counting.Means;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Judging.Spans;
using Qingjian.Monitoring.Supervision;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Monitoring.Counting;

/// <summary>传输有效率, the gap calendar, and emission amounts.</summary>
public static class TransmissionModule
{
    /// <summary>Registers the counts. Needs <see cref="SupervisionModule.AddSupervision"/>.</summary>
    public static IServiceCollection AddTransmission(this IServiceCollection services)
    {
        services
            .AddScoped<ShortValues>()
            .AddScoped<MeasureMeans>()
            .AddScoped<TouchedDays>()
            .AddScoped<IEmissionChanges, EmissionChanges>()
            .AddScoped<MeasureAmounts>()
            .AddScoped<AmountRows>()
            .AddScoped<FlowBases>()
            .AddScoped<IFlowBases, FlowBases>()
            .AddScoped<IInboxSource, FlowBasisInbox>()
            .AddScoped<IYearAmounts, YearAmounts>()
            .AddScoped<IEmittedAmounts, EmittedAmounts>()
            .AddScoped<CountDays>()
            .AddScoped<RateRows>()
            .AddScoped<ExplainGaps>()
            .AddScoped<ListGaps.Gaps>();
        services.AddScoped<IDataset, KeyUnitSet>().AddScoped<IDataset, TransmissionSet>();
        services.AddRecurring<CloseTransmission>(TimeSpan.FromMinutes(5));
        services.AddRecurring<CloseAmounts>(TimeSpan.FromMinutes(5));
        services.AddRecurring<CloseMeans>(TimeSpan.FromMinutes(5));
        return services;
    }

    /// <summary>Records the basis of each gas flow of the demo city, unless one is recorded already.</summary>
    public static async Task SeedDemoFlowBases(this IServiceProvider services, CancellationToken ct)
    {
        await using var scope = services.CreateAsyncScope();
        var all = scope.ServiceProvider;
        all.GetRequiredService<CallerContext>().Current = Caller.System with { Name = "市监控中心" };
        await SeedFlowBases.Run(all.GetRequiredService<MonitoringDb>(), all.GetRequiredService<FlowBases>(), ct);
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapTransmission(this IEndpointRouteBuilder app)
    {
        var transmission = app.MapGroup("/api/transmission").WithTags("transmission");
        ListRates.Map(transmission);
        ListGaps.Map(transmission);
        GapCalendar.Map(transmission);
        ShowCoverage.Map(transmission);

        var amounts = app.MapGroup("/api/amounts").WithTags("amounts");
        ListAmounts.Map(amounts);
        AmountSeries.Map(amounts);
        SetFlowBasis.Map(amounts);
        ListFlowBases.Map(app.MapGroup("/api/flow-bases").WithTags("amounts"));

        ShowMeans.Map(app.MapGroup("/api/means").WithTags("readings"));
    }
}
