using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Counting;

/// <summary>A filter on one dimension that matches any of several members.</summary>
/// <param name="written">The member keys, URL-escaped. A trailing <c>*</c> is a wildcard.</param>
internal sealed class CountCondition(string dimension, string[] written)
{
    private readonly List<string> begun = [.. written.Where(each => each.EndsWith('*')).Select(each => Uri.UnescapeDataString(each[..^1]))];

    public string Dimension => dimension;

    public HashSet<string> Members { get; } = [.. written.Select(Uri.UnescapeDataString)];

    public bool Holds(Member member) => Members.Contains(member.Key) || begun.Exists(start => member.Key.StartsWith(start, StringComparison.Ordinal));
}
