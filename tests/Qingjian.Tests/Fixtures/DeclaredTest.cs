using System.Reflection;
using Xunit;

namespace Qingjian.Tests.Fixtures;

/// <summary>A test method as one class runs it, with the values of the trait "run" by which <c>scripts/part-table.mjs</c> chooses it.</summary>
internal sealed record DeclaredTest(Type Class, MethodInfo Method)
{
    public static IReadOnlyList<DeclaredTest> All { get; } =
    [
        .. from type in typeof(DeclaredTest).Assembly.GetTypes()
        where type is { IsAbstract: false, IsVisible: true }
        from method in type.GetMethods()
        where method.IsDefined(typeof(FactAttribute))
        select new DeclaredTest(type, method),
    ];

    public string Name => $"{Class.FullName}.{Method.Name}";

    public IReadOnlyList<string> RunsOfClass { get; } = [.. RunsOf(Class)];

    public IEnumerable<string> Runs => RunsOfClass.Concat(RunsOf(Method));

    public bool IsQuick => !Runs.Any(run => run is "retold" or "long" or "sweep") && (Runs.Contains("quick") || !Runs.Any());

    /// <summary>Whether its class has a fixture, which is nearly always a running host.</summary>
    public bool HasFixture => Class.GetInterfaces().Any(face => face.IsGenericType && face.GetGenericTypeDefinition() == typeof(IClassFixture<>));

    private static IEnumerable<string> RunsOf(MemberInfo member) =>
        member
            .CustomAttributes.Select(trait =>
                trait.AttributeType == typeof(RetoldAttribute) ? "retold"
                : trait.AttributeType == typeof(TraitAttribute) && trait.ConstructorArguments is [{ Value: "run" }, { Value: string run }] ? run
                : null
            )
            .OfType<string>()
            .Concat(member is Type { BaseType: { } parent } ? RunsOf(parent) : []);
}
