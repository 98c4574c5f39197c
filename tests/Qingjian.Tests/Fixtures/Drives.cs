using Xunit.v3;

namespace Qingjian.Tests.Fixtures;

/// <summary>Names the actions that a test class covers. An action's tests are found by its name: <c>--filter act=AcceptOrder</c>.</summary>
/// <param name="acts">Classes of the actions.</param>
[AttributeUsage(AttributeTargets.Class)]
public sealed class DrivesAttribute(params Type[] acts) : Attribute, ITraitAttribute
{
    public IReadOnlyList<Type> Acts => acts;

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [.. acts.Select(act => KeyValuePair.Create("act", act.Name))];
}
