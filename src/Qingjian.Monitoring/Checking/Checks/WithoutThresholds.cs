using Qingjian.Judgement;
using Qingjian.Monitoring.Judging.Rules;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>Redacts a check for the enterprises it monitors: they see what it means and what to do, but not the thresholds, which they could otherwise stay
/// just below.</summary>
internal static partial class WithoutThresholds
{
    public const string Withheld = "不公开";

    public static CheckEntry RedactFor(this CheckEntry entry, Caller caller, Rulebook book) =>
        entry.Versions.All(version => version.Digest is null || caller.CanRead(book.Find(version.Digest)!))
            ? entry
            : entry with
            {
                Means = RedactMeaning(entry.Means, entry.Source),
                Versions = [.. entry.Versions.Select(version => version with { Digest = null, Thresholds = Withheld })],
            };

    /// <summary>The meaning of a check. The numbers of a published standard remain; those that the bureau chose are removed.</summary>
    public static string RedactMeaning(string means, string source) =>
        PublishedSourceRegex().IsMatch(source) ? means : AmountRegex().Replace(PercentageRegex().Replace(means, "一定比例"), "若干");

    [GeneratedRegex("^(HJ|GB)|办法|公告")]
    private static partial Regex PublishedSourceRegex();

    [GeneratedRegex(@"\d+(\.\d+)?\s*[%％]")]
    private static partial Regex PercentageRegex();

    // 同一小时 and similar phrases state no amount, so they are not matched.
    [GeneratedRegex(@"\d+(\.\d+)?|(?<![同某有每])[半一两二三四五六七八九十]+(?=倍|周|小时|分钟|个末位|天以上)")]
    private static partial Regex AmountRegex();
}
