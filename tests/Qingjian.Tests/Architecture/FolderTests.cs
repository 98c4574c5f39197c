using System.Text.RegularExpressions;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Architecture;

/// <summary>Dependencies between the folders of a project run one way, so that each folder can be read, changed and moved by itself.</summary>
public sealed class FolderTests
{
    private const string Manual = "docs/develop/architecture.md";

    private static readonly string Source = Path.Combine(HostFixture.Repository, "src");

    [Theory]
    [InlineData("Monitoring")]
    [InlineData("Matters")]
    [InlineData("Cases")]
    public void A_feature_folder_uses_only_those_listed_before_it(string project)
    {
        List<string> order = ["Contract", .. ReadOrder(project)];
        var dependencies = FindDependencies(project, depth: 1);
        dependencies.SelectMany(each => new[] { each.From, each.To }).Except(order).ShouldBeEmpty($"Name the folder in {Manual}, behind those that it uses.");
        dependencies.Where(each => order.IndexOf(each.To) > order.IndexOf(each.From)).ShouldBeEmpty();
    }

    [Fact]
    public void A_stage_of_a_case_uses_only_earlier_stages()
    {
        var order = ReadOrder("Cases.Ordinary");
        var between = FindDependencies("Cases.Ordinary", depth: 1).FindAll(each => order.Contains(each.From) && order.Contains(each.To));
        between.ShouldNotBeEmpty();
        between.Where(each => order.IndexOf(each.To) > order.IndexOf(each.From)).ShouldBeEmpty("What several stages share belongs beside them.");
    }

    [Theory]
    [InlineData("Judgement")]
    [InlineData("Registry")]
    [InlineData("Insight")]
    [InlineData("Staff")]
    [InlineData("Ambient")]
    [InlineData("Exchange")]
    // Platform's folders lie in five groups. The commit writes audit records, events, history and inbox entries, so Storage alone may use their folders.
    [InlineData("Platform", 2, "Core.Storage")]
    public void Folders_form_no_cycle(string project, int depth = 1, string? exempt = null)
    {
        var uses = FindDependencies(project, depth).Where(each => each.From != exempt).ToLookup(each => each.From, each => each.To);
        uses.ShouldNotBeEmpty();
        uses.Select(folder => folder.Key).Where(folder => FindReachable(folder, uses).Contains(folder)).ShouldBeEmpty();
    }

    // The protocol library is published with one namespace.
    [Fact]
    public void Namespaces_follow_folders() =>
        ReadFiles()
            .Where(file => file.Namespace.Length > 0 && file.Namespace != "Qingjian.Hj212")
            .Where(file => file.Namespace != Path.GetDirectoryName(file.Path)!.Replace(Path.DirectorySeparatorChar, '.'))
            .Select(file => file.Path)
            .ShouldBeEmpty();

    private static List<string> ReadOrder(string parent)
    {
        var lines = File.ReadLines(Path.Combine(HostFixture.Repository, Manual));
        var line = lines.Single(each => each.StartsWith($"- **{parent}**:", StringComparison.Ordinal));
        return [.. Regex.Matches(line, @"`(\w+)`").Select(folder => folder.Groups[1].Value)];
    }

    private static HashSet<string> FindReachable(string from, ILookup<string, string> uses)
    {
        var (reached, next) = (new HashSet<string>(), new Stack<string>(uses[from]));
        while (next.TryPop(out var folder))
            if (reached.Add(folder))
                foreach (var each in uses[folder])
                    next.Push(each);
        return reached;
    }

    private sealed record Dependency(string From, string To, string File);

    // A file depends on the folders whose namespaces it uses. Module classes, and files that lie in the parent itself, join the folders and may use all.
    private static List<Dependency> FindDependencies(string parent, int depth)
    {
        var folder = $@"Qingjian\.{Regex.Escape(parent)}\.(\w+(?:\.\w+){{0,{depth - 1}}})";
        var files = ReadFiles().Select(file => (file.Path, file.Text, Folder: Regex.Match(file.Namespace, $"^{folder}").Groups[1].Value)).ToList();
        var folders = files.Select(file => file.Folder).ToHashSet();
        return
        [
            .. from file in files
            where file.Folder.Length > 0 && !file.Path.EndsWith("Module.cs", StringComparison.Ordinal)
            from used in Regex.Matches(file.Text, $"^using (?:static )?{folder}", RegexOptions.Multiline).Select(match => match.Groups[1].Value).Distinct()
            where used != file.Folder && folders.Contains(used)
            select new Dependency(file.Folder, used, file.Path),
        ];
    }

    private static IEnumerable<(string Path, string Text, string Namespace)> ReadFiles() =>
        from file in Directory.EnumerateFiles(Source, "*.cs", SearchOption.AllDirectories)
        let path = Path.GetRelativePath(Source, file)
        where path.Split(Path.DirectorySeparatorChar)[1] is not ("obj" or "bin")
        let text = File.ReadAllText(file)
        select (path, text, Regex.Match(text, @"^namespace ([\w.]+);", RegexOptions.Multiline).Groups[1].Value);
}
