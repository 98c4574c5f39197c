using Qingjian.Platform.Datasets;

namespace Qingjian.Matters.Emergencies;

/// <summary>突发环境事件 and drills.</summary>
internal static class EmergenciesModule
{
    public static IServiceCollection AddEmergencies(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<EmergencyLaw>()
            .AddSingleton<EmergencyLimits>()
            .AddScoped<IDataset, EmergencySet>()
            .AddLife<MattersDb, Emergency>(EmergencyLife.Table);

    public static void MapEmergencies(this IEndpointRouteBuilder app)
    {
        var emergencies = app.MapGroup("/api/emergencies").WithTags("emergencies");
        BeginEmergency.Map(emergencies);
        ListEmergencies.Map(emergencies);
        emergencies.MapLife(EmergencyLife.Table, ListEmergencies.Register);
    }

    private static void Map(ModelBuilder model) =>
        model.Entity<Emergency>(emergency =>
        {
            emergency.Property(e => e.Steps).AsJson();
            emergency.Property(e => e.Points).AsJson();
            emergency.Property(e => e.Values).AsJson();
            emergency.Property(e => e.Limits).AsJson();
            emergency.Property(e => e.Supplies).AsJson();
            emergency.Property(e => e.DrillNotes).AsJson();
        });
}
