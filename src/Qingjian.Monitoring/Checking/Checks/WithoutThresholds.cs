using Qingjian.Judgement;
using Qingjian.Monitoring.Judging.Rules;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>A check as those read it whom it watches: what it means and what to do, without the numbers under which they could stay.</summary>
internal static partial class WithoutThresholds
{
    public const string Withheld = "不公开";

    public static CheckEntry For(this CheckEntry entry, Caller caller, Rulebook book) =>
        entry.Versions.All(version => version.Digest is null || caller.Reads(book.Find(version.Digest)!))
            ? entry
            : entry with
            {
                Means = Meaning(entry.Means, entry.Source),
                Versions = [.. entry.Versions.Select(version => version with { Digest = null, Thresholds = Withheld })],
            };

    /// <summary>What a check means. The numbers of a published standard stay; those that the bureau chose go.</summary>
    public static string Meaning(string means, string source) =>
        Published().IsMatch(source) ? means : Amount().Replace(Share().Replace(means, "一定比例"), "若干");

    [GeneratedRegex("^(HJ|GB)|办法|公告")]
    private static partial Regex Published();

    [GeneratedRegex(@"\d+(\.\d+)?\s*[%％]")]
    private static partial Regex Share();

    // 同一小时 and its kin count nothing.
    [GeneratedRegex(@"\d+(\.\d+)?|(?<![同某有每])[半一两二三四五六七八九十]+(?=倍|周|小时|分钟|个末位|天以上)")]
    private static partial Regex Amount();
}
