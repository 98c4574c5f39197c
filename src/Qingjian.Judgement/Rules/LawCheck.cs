using System.Text.Json;

namespace Qingjian.Judgement.Rules;

/// <summary>A check of the shipped law (<c>law/trust</c>). Published files never change, so a check restates how far they can be trusted.</summary>
/// <param name="Day">On which it was made.</param>
/// <param name="UpTo">Changes of the law after this day were not seen.</param>
/// <param name="Scope">What was compared with what, Chinese.</param>
/// <param name="Missing">What is known to exist and is not in the program, Chinese.</param>
public sealed record LawCheck(DateOnly Day, DateOnly UpTo, string Scope, IReadOnlyList<string> Missing)
{
    internal const string Setting = "setting",
        TrustFolder = "trust/";

    private IReadOnlyList<Finding> Findings { get; init; } = [];

    private sealed record Finding(IReadOnlyList<string> Paths, Trust? Trust, bool IsSetting, string? Issuer, string? Origin, string? Note, string Why);

    /// <summary>Reads the checks among the files, the oldest first. Their faults are reported later, when they are read with the other files.</summary>
    internal static List<LawCheck> ReadAll(IEnumerable<LawFile> files) =>
        [.. files.Where(file => file.Path.StartsWith(TrustFolder, StringComparison.Ordinal)).Select(TryParse).OfType<LawCheck>().OrderBy(check => check.Day)];

    internal static LawCheck Read(LawNode node) =>
        new(node.Day("in_force_from"), node.Day("checked_up_to"), node.Text("compared"), node.Texts("known_missing"))
        {
            Findings =
            [
                .. node.Items("restated")
                    .Select(each => new Finding(
                        each.Texts("paths"),
                        each.Has("trust") ? each.Trust() : null,
                        each.TextOr("trust") == Setting,
                        each.TextOr("issuer"),
                        each.TextOr("origin"),
                        each.TextOr("note"),
                        each.Text("why")
                    )),
            ],
        };

    /// <summary>The header of a file, updated with this check's findings.</summary>
    internal Rule ApplyTo(Rule rule) =>
        Findings
            .Where(finding => finding.Paths.Contains(rule.Path))
            .Aggregate(rule, (head, finding) =>
                head with
                {
                    Trust = finding.IsSetting ? head.Trust : finding.Trust ?? head.Trust,
                    Setting = finding.Trust is null ? head.Setting : finding.IsSetting,
                    Issuer = finding.Issuer ?? head.Issuer,
                    Origin = finding.Origin ?? head.Origin,
                    Note = finding.Note ?? head.Note,
                    Checked = head.Checked + (head.Checked == rule.Checked ? $"{BeijingTime.InChinese(Day)}核对：" : "") + finding.Why,
                }
            );

    private static LawCheck? TryParse(LawFile file)
    {
        try
        {
            using var document = JsonDocument.Parse(file.Bytes);
            var faults = new List<Refusal>();
            var check = Read(new LawNode(document.RootElement, file.Path, "", faults));
            return faults.Count == 0 ? check : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
