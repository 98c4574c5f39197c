using Qingjian.Registry.Demo;

namespace Qingjian.Registry;

/// <summary>The demo city's module class: used only by an installation that is started as a demonstration.</summary>
public static class DemoCityModule
{
    /// <summary>Seeds sources and people from a city file into an empty installation; does nothing in any other.</summary>
    /// <param name="services">The program's services.</param>
    /// <param name="file">The city.</param>
    /// <param name="ct">Cancels.</param>
    /// <param name="present">The real time, where the city begins earlier to play its last weeks.</param>
    public static Task SeedDemoCity(this IServiceProvider services, string file, CancellationToken ct, DateTimeOffset? present = null) =>
        SeedCity.Run(services, file, present, ct);
}
