using Shouldly;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>How far the tests of bad input go, and how they tell what they found.</summary>
internal static class Campaign
{
    public static bool IsLong => Fixtures.Campaign.IsLong;

    public static Fixtures.Slowest Timing() => new(tries: IsLong ? 5 : 1);

    /// <summary>Whether something is among the third that the short run asks; always the same ones.</summary>
    public static bool Asks(string name) => IsLong || name.Sum(letter => letter) % 3 == 0;

    /// <summary>Fails with every surprise on a line of its own.</summary>
    public static void ShouldBeNone(this IEnumerable<string> surprises)
    {
        var all = surprises.Distinct().ToList();
        all.Count.ShouldBe(0, string.Join('\n', all));
    }
}
