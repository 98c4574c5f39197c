using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Insight.Yearly;

/// <summary>For the stories of cases: what the yearly report would count of one.</summary>
internal static class CountedActs
{
    private static readonly string[] Measures = ["sealing", "impounding", "late-fee", "court", "review", "review-returned", "crime", "crime-received"];

    /// <summary>The measures that count the case of the story, or the entity at an address, once for each row and with spaces between them.</summary>
    public static async Task<string> ActsCounted(this CaseStory story, string? address = null)
    {
        var counted = new List<string>();
        foreach (var measure in Measures)
            counted.AddRange(
                from path in (await story.Leader.Read($"/api/datasets/case-acts/rows?measure={measure}&size=200")).Each("items", "path")
                where (address ?? $"/cases/{story.Case}").Contains(path.Split('/')[^1], StringComparison.Ordinal)
                select measure
            );
        return string.Join(' ', counted);
    }
}
