namespace Qingjian.Matters.Drafting.Checking;

/// <summary>Says to which citation an answer attributes an amount or a quotation.</summary>
internal static partial class Attribution
{
    /// <param name="ofLaw">The words are a statement of law wherever they occur. Other words count as one only after a citation in their sentence.</param>
    /// <returns>Citations that stand in one list; none where the words are attributed to no article.</returns>
    public static List<CitedLaw> FindCitations(Mention words, ScannedText answer, IEnumerable<CitedLaw> citations, bool ofLaw)
    {
        var all = citations.Where(each => each.End <= words.Start || each.Start >= words.End).ToList();
        string[] scopes = ofLaw ? ["。;\n", "。\n", "\n", ""] : ["。\n"];
        foreach (var scope in scopes.Select(ends => answer.WidenTo(words, ends)))
        {
            var near = all.FindAll(each => each.Start >= scope.Start && each.End <= scope.End);
            // In 依据甲条，违反乙条的，处… the fine is that of the first.
            var before = near.FindLast(each => each.End <= words.Start && !AfterBreachWord.IsMatch(answer.Plain, each.Start));
            var after = near.Find(each => each.Start >= words.End);
            var appended = after is not null && AppendedCitation.IsMatch(answer.Plain.AsSpan(words.End..after.Start));
            var cited = appended ? after : before ?? (ofLaw ? after : null) ?? near.FindLast(each => each.End <= words.Start);
            if (cited is not null)
                return near.FindAll(each => each == cited || AreListedTogether(each, cited) || AreListedTogether(cited, each));
        }
        return [];

        bool AreListedTogether(CitedLaw one, CitedLaw next) =>
            one.End <= next.Start && answer.Plain[one.End..next.Start] is "、" or "和" or "及" or "以及" or "与";
    }

    [GeneratedRegex(@"\G(?<=违反了?)")]
    private static partial Regex AfterBreachWord { get; }

    // Matches the text before a citation that is appended to a statement, as in 处二万元罚款（见某法第十条）.
    [GeneratedRegex(@"^[^。\n]*(?:。?\((?:依据|根据|参?见)?:?|[。\n]*(?:法律)?依据[:是为]|,参?见)$")]
    private static partial Regex AppendedCitation { get; }
}
