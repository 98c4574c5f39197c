using System.Text.RegularExpressions;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Architecture;

/// <summary>Only <c>RuleChecks</c> lets a program of an earlier release pass a rule.</summary>
public sealed partial class RuleTests
{
    private static readonly string[] Mechanism = ["RuleChecks.cs", "Strictness.cs", "Requiring.cs", "Caller.cs", "ModuleDb.cs", "Desk.cs"];

    // These refuse nothing. A released program gets the default or the reading that it was written against.
    private static readonly (string File, int Lines, string Why)[] Exceptions =
    [
        ("AnswerSharing.cs", 1, "only the pages are given answers that are shared among readers"),
        ("UnitOpinion.cs", 1, "a filing that a program proposes is in the head's inbox at once"),
        ("ProposeReferral.cs", 1, "a referral that does not say what it is for counts for the penalty that is owed"),
        ("TriageTask.cs", 1, "alert: false takes a task out of an alert"),
        ("ResponseActs.cs", 2, "a line of readings is read as released"),
        ("Candidates.cs", 2, "a draw is made from the same officers as when it was released, so that it can be repeated"),
        ("MonitorActs.cs", 1, "a change of a monitor leaves its outlet as it is"),
    ];

    [GeneratedRegex(@"(?<!SameSiteMode|JsonNumberHandling|IStrictAsk|[Rr]equest)\.Strict\b|\bStrictByField\b|\bStrictness\.(Of|AsPages|Header|Switch)\b")]
    private static partial Regex KnowsOldCallers { get; }

    [Fact]
    public void No_other_code_asks_whether_the_caller_is_an_old_program()
    {
        var found =
            from path in Directory.EnumerateFiles(Path.Combine(HostFixture.Repository, "src"), "*.cs", SearchOption.AllDirectories)
            where !Regex.IsMatch(path, @"[\\/](obj|bin)[\\/]") && !Mechanism.Contains(Path.GetFileName(path))
            from line in File.ReadLines(path)
            where !line.TrimStart().StartsWith("//", StringComparison.Ordinal) && KnowsOldCallers.IsMatch(line)
            group line by Path.GetFileName(path) into lines
            select (lines.Key, lines.Count());

        found.ShouldBe(Exceptions.Select(each => (each.File, each.Lines)), ignoreOrder: true, "Write a rule of the class AddedLater (docs/contributing.md).");
        Exceptions.Sum(each => each.Lines).ShouldBeLessThanOrEqualTo(10);
    }
}
