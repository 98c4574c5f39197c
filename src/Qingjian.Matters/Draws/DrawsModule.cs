using Qingjian.Platform.Datasets;
using Qingjian.Platform.Inbox;

namespace Qingjian.Matters.Draws;

/// <summary>双随机、一公开: who is inspected, and by whom, is drawn so that anybody can draw it again.</summary>
internal static class DrawsModule
{
    public static IServiceCollection AddDraws(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<DrawLaw>()
            .AddScoped<Candidates>()
            .AddScoped<JointPartners>()
            .AddScoped<DrawSchedules>()
            .AddScoped<MakeDrawnTask>()
            .AddScoped<IInboxSource, DrawInbox>()
            .AddScoped<IDataset, KeyCheckSet>()
            .AddLife<MattersDb, Draw>(DrawLife.Table)
            .AddDrawCorrections()
            .AddRecurring<WatchDraws>(TimeSpan.FromMinutes(1))
            .AddRecurring<CheckDrawnVisits>(TimeSpan.FromMinutes(30));

    public static void MapDraws(this IEndpointRouteBuilder app)
    {
        var draws = app.MapGroup("/api/draws").WithTags("draws");
        PrepareDraw.Map(draws);
        SendDrawn.Map(draws);
        ListDraws.Map(draws);
        ReadDrawProgress.Map(draws);
        draws.MapLife(DrawLife.Table, ListDraws.Register);
        PublicDraws.Map(app.MapGroup("/api/public/draws").WithTags("public"));
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<Draw>(draw =>
        {
            draw.Property(d => d.Quotas).AsJson();
            draw.Property(d => d.Partners).AsJson();
            draw.Property(d => d.Matters).AsJson();
        });
        model.Entity<DrawLists>(lists =>
        {
            lists.Property(l => l.Inspectors).AsJson();
            lists.Property(l => l.LeftOut).AsJson();
        });
        model.Entity<DrawnSource>().Property(source => source.Crew).AsJson();
        model.Entity<DrawSubstitution>();
    }
}
