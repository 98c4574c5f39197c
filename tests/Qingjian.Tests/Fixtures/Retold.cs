using Xunit.v3;

namespace Qingjian.Tests.Fixtures;

/// <summary>A story of SQLite told once more on PostgreSQL, with nothing in it that hangs on the engine but its queries. It runs in a part of its own,
/// since PostgreSQL answers those queries anyway (<see cref="BothStores.AskingBoth"/>).</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class RetoldAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("run", "retold")];
}
