using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Counting;

/// <summary>Some members of a dimension, of which any will do.</summary>
/// <param name="written">Each escaped as in an address; <c>*</c> at the end stands for whatever follows.</param>
internal sealed class CountCondition(string dimension, string[] written)
{
    private readonly List<string> begun = [.. written.Where(each => each.EndsWith('*')).Select(each => Uri.UnescapeDataString(each[..^1]))];

    public string Dimension => dimension;

    public HashSet<string> Members { get; } = [.. written.Select(Uri.UnescapeDataString)];

    public bool Holds(Member member) => Members.Contains(member.Key) || begun.Exists(start => member.Key.StartsWith(start, StringComparison.Ordinal));
}
