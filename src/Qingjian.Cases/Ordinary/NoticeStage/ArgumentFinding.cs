namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>One argument of the party, and the answer to it.</summary>
/// <param name="Argument">What the party says.</param>
/// <param name="Accepted">Whether the argument is accepted.</param>
/// <param name="Reason">The reason; for a partly accepted argument, which part is accepted and which is not.</param>
/// <param name="Partly">The argument is accepted in part (部分采纳), regardless of <paramref name="Accepted"/>.</param>
internal sealed record ArgumentFinding(string Argument, bool Accepted, string Reason, bool? Partly = null)
{
    /// <summary>采纳, 部分采纳 or 不采纳.</summary>
    public static string FormatVerdict(bool accepted, bool? partly) =>
        partly == true ? "部分采纳"
        : accepted ? "采纳"
        : "不采纳";

    /// <summary>E.g. 采纳1条，部分采纳1条，不采纳0条. Partly accepted arguments are mentioned only if there are any.</summary>
    public static string DescribeCounts(IReadOnlyList<ArgumentFinding> findings)
    {
        var (partly, accepted) = (findings.Count(each => each.Partly == true), findings.Count(each => each is { Accepted: true, Partly: not true }));
        return $"采纳{accepted}条，{(partly > 0 ? $"部分采纳{partly}条，" : "")}不采纳{findings.Count - accepted - partly}条";
    }

    /// <summary>The answer as a form has it.</summary>
    public string FormatVerdict() => FormatVerdict(Accepted, Partly);

    /// <summary>The answer as a decision says it.</summary>
    public string FormatForDecision() => Accepted || Partly == true ? $"予以{FormatVerdict()}" : "不予采纳";
}
