namespace Qingjian.Matters;

/// <summary>The rows that one wing keeps in <see cref="MattersDb"/>.</summary>
internal sealed record FeatureTables(Action<ModelBuilder> Map);

internal static class FeatureTableRegistration
{
    /// <summary>Maps the rows of a wing: <c>model.Entity&lt;Pass&gt;()</c>, with JSON columns and keys of its own.</summary>
    public static IServiceCollection AddRows(this IServiceCollection services, Action<ModelBuilder> map) => services.AddSingleton(new FeatureTables(map));
}
