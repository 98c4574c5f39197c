namespace Qingjian.Matters;

/// <summary>The tables that one feature folder has in <see cref="MattersDb"/>.</summary>
internal sealed record FeatureTables(Action<ModelBuilder> Map);

internal static class FeatureTableRegistration
{
    /// <summary>Maps the tables of a feature folder: <c>model.Entity&lt;Pass&gt;()</c>, with its own JSON columns and keys.</summary>
    public static IServiceCollection AddRows(this IServiceCollection services, Action<ModelBuilder> map) => services.AddSingleton(new FeatureTables(map));
}
