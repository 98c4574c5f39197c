using Xunit.Abstractions;
using Xunit.Sdk;

namespace Qingjian.Tests.Fixtures;

/// <summary>A story of SQLite told once more on PostgreSQL, with nothing in it that hangs on the engine but its queries. It runs in a part of its own,
/// since PostgreSQL answers those queries anyway (<see cref="BothStores.AskingBoth"/>).</summary>
[TraitDiscoverer("Qingjian.Tests.Fixtures.RetoldTrait", "Qingjian.Tests")]
[AttributeUsage(AttributeTargets.Class)]
public sealed class RetoldAttribute : Attribute, ITraitAttribute;

/// <summary>Makes it known to the runner: <c>--filter run=retold</c>.</summary>
public sealed class RetoldTrait : ITraitDiscoverer
{
    public IEnumerable<KeyValuePair<string, string>> GetTraits(IAttributeInfo traitAttribute) => [new("run", "retold")];
}
