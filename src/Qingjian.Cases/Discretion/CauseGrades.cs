using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion;

/// <summary>A cause such as 报告书项目未批先建 settles which document the project needed. The grades for the other documents are left out, so that none of them
/// is chosen, or counted as the mildest.</summary>
internal static class CauseGrades
{
    private static readonly string[] Documents = ["报告书", "报告表", "登记表"];

    public static DiscretionTable Keep(DiscretionTable table, string cause) =>
        Documents.Where(cause.Contains).ToList() is [var document]
            ? table with
            {
                Factors = [.. table.Factors.Select(factor => Keep(factor, document))],
            }
            : table;

    private static DiscretionFactor Keep(DiscretionFactor factor, string document) =>
        factor.Options.Any(option => Names(option, document))
            ? factor with
            {
                Options = [.. factor.Options.Where(option => Names(option, document) || !Documents.Any(other => Names(option, other)))],
            }
            : factor;

    // A row for 报告书（表） or 报告书、表 holds for both.
    private static bool Names(DiscretionOption option, string document) =>
        option.Text.Contains(document, StringComparison.Ordinal)
        || (
            document == "报告表"
            && UserInput.NameKey(option.Text).Replace("(", "").Replace("、", "").Replace("/", "").Contains("报告书表", StringComparison.Ordinal)
        );
}
