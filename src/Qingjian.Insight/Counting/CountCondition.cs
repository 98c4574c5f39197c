using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Counting;

/// <summary>A filter on one dimension that matches any of several members.</summary>
/// <param name="escapedKeys">The member keys, URL-escaped. A trailing <c>*</c> is a wildcard.</param>
internal sealed class CountCondition(string dimension, string[] escapedKeys)
{
    private readonly List<string> prefixes = [.. escapedKeys.Where(each => each.EndsWith('*')).Select(each => Uri.UnescapeDataString(each[..^1]))];

    public string Dimension => dimension;

    public HashSet<string> Members { get; } = [.. escapedKeys.Select(Uri.UnescapeDataString)];

    public bool Matches(Member member) => Members.Contains(member.Key) || prefixes.Exists(start => member.Key.StartsWith(start, StringComparison.Ordinal));
}
