using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Released;

/// <summary>A folder of <c>tests/released</c>: what one released program left behind.</summary>
public sealed record ReleasedFormat(int Number)
{
    public static IReadOnlyList<ReleasedFormat> All { get; } = [new(1), new(2), new(3), new(4)];

    internal static string Folder => Path.Combine(HostFixture.Repository, "tests", "released");

    public string PathOf(string file) => Path.Combine(Folder, $"{Number}", file);
}
