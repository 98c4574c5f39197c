using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Architecture;

/// <summary>The dependency rules of the program as docs/develop/architecture.md draws them.</summary>
public sealed class ProjectTests
{
    // Each project and the projects it may reference. A dependency that is not listed here does not exist.
    private static readonly Dictionary<string, string[]> References = new()
    {
        ["Hj212"] = [],
        ["Evidence"] = [],
        ["Vocabulary"] = [],
        ["Judgement"] = ["Vocabulary"],
        ["Platform"] = ["Vocabulary", "Evidence"],
        ["Registry"] = ["Vocabulary", "Platform"],
        ["Monitoring"] = ["Vocabulary", "Platform", "Registry", "Judgement", "Hj212"],
        ["Matters"] = ["Vocabulary", "Platform", "Evidence", "Registry", "Judgement", "Monitoring"],
        ["Cases"] = ["Vocabulary", "Platform", "Evidence", "Registry", "Judgement", "Monitoring", "Matters"],
        ["Insight"] = ["Vocabulary", "Platform", "Registry", "Judgement", "Monitoring", "Matters"],
        ["Staff"] = ["Vocabulary", "Platform", "Registry", "Judgement", "Matters"],
        ["Ambient"] = ["Vocabulary", "Platform", "Registry", "Judgement", "Monitoring", "Matters"],
        ["Exchange"] = ["Vocabulary", "Platform", "Registry", "Monitoring", "Ambient"],
        ["Host"] =
        [
            "Vocabulary",
            "Platform",
            "Evidence",
            "Registry",
            "Judgement",
            "Monitoring",
            "Matters",
            "Cases",
            "Insight",
            "Staff",
            "Ambient",
            "Exchange",
            "Hj212",
        ],
    };

    public static TheoryData<string> Projects => [.. References.Keys];

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_project_references_only_those_below_it(string project)
    {
        var file = Path.Combine(HostFixture.Repository, "src", $"Qingjian.{project}", $"Qingjian.{project}.csproj");
        var named = XDocument
            .Load(file)
            .Descendants("ProjectReference")
            .Select(r => Path.GetFileNameWithoutExtension(r.Attribute("Include")!.Value.Replace('\\', '/')).Replace("Qingjian.", "", StringComparison.Ordinal));
        named.Except(References[project]).ShouldBeEmpty();
    }

    [Fact]
    public void Every_project_is_listed() =>
        Directory
            .GetDirectories(Path.Combine(HostFixture.Repository, "src"))
            .Select(d => Path.GetFileName(d).Replace("Qingjian.", "", StringComparison.Ordinal))
            .Except(References.Keys)
            .ShouldBeEmpty();

    [Theory]
    [InlineData("Hj212")]
    [InlineData("Evidence")]
    [InlineData("Vocabulary")]
    public void The_three_libraries_depend_on_nothing(string project)
    {
        var file = XDocument.Load(Path.Combine(HostFixture.Repository, "src", $"Qingjian.{project}", $"Qingjian.{project}.csproj"));
        file.Descendants().Where(e => e.Name.LocalName is "PackageReference" or "ProjectReference" or "FrameworkReference").ShouldBeEmpty();
    }

    [Theory]
    [InlineData("Registry")]
    [InlineData("Monitoring")]
    [InlineData("Matters")]
    [InlineData("Cases")]
    [InlineData("Insight")]
    [InlineData("Staff")]
    [InlineData("Ambient")]
    [InlineData("Exchange")]
    public void A_module_shows_only_its_module_class_its_contract_and_its_options(string project)
    {
        var outside = Assembly
            .Load($"Qingjian.{project}")
            .GetExportedTypes()
            .Where(t =>
                !t.IsNested
                && t.Namespace?.Contains(".Contract", StringComparison.Ordinal) != true
                && !t.Name.EndsWith("Module", StringComparison.Ordinal)
                && !t.Name.EndsWith("Options", StringComparison.Ordinal)
            )
            .Select(t => t.FullName);
        outside.ShouldBeEmpty();
    }

    [Fact]
    public void Nobody_asks_the_wall_clock()
    {
        var asked = SourceFiles("src").Where(f => Regex.IsMatch(Code(f), @"\b(DateTime|DateTimeOffset)\.(Now|UtcNow|Today)\b")).Select(Relative);
        asked.ShouldBeEmpty("TimeProvider is how the program knows the time");
    }

    [Fact]
    public void A_scope_for_the_system_user_is_made_in_one_place()
    {
        var made = SourceFiles("src").Where(f => Code(f).Contains("<CallerContext>().Current = Caller.System;", StringComparison.Ordinal));
        made.Select(Path.GetFileName).ShouldBe(["SystemScope.cs"], "scopes.AsSystem() does it");
    }

    [Fact]
    public void The_caller_is_recognised_by_his_former_id_too()
    {
        // These compare in a query, with rows that only accounts and registered people have.
        string[] queries = ["WeComContacts.cs", "StaffDb.cs", "ScreenKey.cs"];
        const string id = @"[\w.]*[cC]aller\.PersonId";
        var comparing = SourceFiles("src").Where(file => Regex.IsMatch(Code(file), $@"aller\.PersonId [=!]=|[=!]= {id}|Contains\({id}\)"));
        comparing.Select(Path.GetFileName).Except(queries).ShouldBeEmpty("use Caller.Is or Caller.IsAmong");
    }

    [Fact]
    public void No_module_names_another_modules_tables()
    {
        var strangers = new List<string>();
        foreach (var project in new[] { "Registry", "Monitoring", "Matters", "Cases", "Insight", "Staff", "Ambient", "Exchange" })
        foreach (var file in SourceFiles($"src/Qingjian.{project}"))
        foreach (
            var other in new[] { "registry_", "monitoring_", "matters_", "insight_", "staff_", "ambient_", "exchange_" }.Where(p =>
                p != $"{(project == "Cases" ? "matters" : project.ToLowerInvariant())}_"
            )
        )
            if (Regex.IsMatch(Code(file), $"(FROM|JOIN|INTO|UPDATE|TABLE)\\s+\"?{other}", RegexOptions.IgnoreCase))
                strangers.Add($"{Relative(file)} names {other}");
        strangers.ShouldBeEmpty();
    }

    [Fact]
    public void Names_say_what_is_inside()
    {
        var mute = SourceFiles("src")
            .Concat(SourceFiles("tools"))
            .Select(f => Path.GetFileNameWithoutExtension(f))
            .Where(n => Regex.IsMatch(n, "(Manager|Helper|Helpers|Utils?|Common|Misc|Dto)$"));
        mute.ShouldBeEmpty();
    }

    private static IEnumerable<string> SourceFiles(string folder) =>
        Directory
            .EnumerateFiles(Path.Combine(HostFixture.Repository, folder), "*.cs", SearchOption.AllDirectories)
            .Where(f =>
                !f.Contains($"{Path.DirectorySeparatorChar}obj{Path.DirectorySeparatorChar}", StringComparison.Ordinal)
                && !f.Contains($"{Path.DirectorySeparatorChar}bin{Path.DirectorySeparatorChar}", StringComparison.Ordinal)
            );

    private static string Code(string file) => Regex.Replace(File.ReadAllText(file), @"//[^\n]*", "");

    private static string Relative(string file) => Path.GetRelativePath(HostFixture.Repository, file);

    [Fact]
    public void A_line_has_at_most_160_characters_or_is_one_text()
    {
        string[] folders = ["src", "tests", "tools", "bench"];
        var wide =
            from file in folders.SelectMany(SourceFiles)
            from line in File.ReadLines(file)
            where line.Length > 160 && !line.Contains('"', StringComparison.Ordinal)
            select $"{Path.GetFileName(file)}: {line.Trim()}";
        wide.ShouldBeEmpty();
    }
}
