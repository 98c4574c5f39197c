using Qingjian.Ambient.Contract;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Sites;

/// <summary>The current rules of <c>law/site-factors</c> for incoming values.</summary>
internal sealed class SiteLaw(IOptions<StorageOptions> storage, TimeProvider clock)
{
    /// <param name="SystemType">ST of HJ 212; null where it has none.</param>
    /// <param name="EveryHours">How often an automatic station of this kind measures; null for kinds that are normally sampled by hand.</param>
    internal sealed record Network(SiteKind Element, IReadOnlyList<FactorRule> Factors, string? SystemType = null, int? EveryHours = null)
    {
        public FactorRule? Find(string code) => Factors.FirstOrDefault(factor => factor.Code == code);
    }

    private sealed record Table(decimal LitresPerMole, IReadOnlyList<Network> Sites);

    private readonly LawTable<Table> table = new(storage.Value, "site-factors");

    public Network GetNetwork(SiteKind kind)
    {
        var currentTable = table.On(BeijingTime.DayOf(clock.GetUtcNow())).Body;
        return currentTable.Sites.FirstOrDefault(network => network.Element == kind) is { } found
            ? found with
            {
                Factors = [.. found.Factors.Select(factor => factor with { LitresPerMole = currentTable.LitresPerMole })],
            }
            : new(kind, []);
    }
}
