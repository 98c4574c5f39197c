using System.Diagnostics;
using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Qingjian.Mutants;

/// <summary>Compiles a project once with all mutants of some files in it, each behind a switch with its number.</summary>
internal static class MutatedProject
{
    private const string Switch = "internal static class MutantSwitch { public static System.Func<int, bool> IsOn = _ => false; }";

    /// <returns>The mutants by their numbers, without those that do not compile.</returns>
    public static Dictionary<int, Mutant> Compile(string project, Func<string, bool> mutates, string library)
    {
        var folder = Path.GetDirectoryName(library)!;
        string[] onlyAsk = ["-p:BuildProjectReferences=false", "-p:SkipCompilerExecution=true", "-p:ProvideCommandLineArgs=true", "-p:NonExistentFile=none"];
        var build = JsonNode.Parse(
            RunDotnet(
                project,
                [
                    "msbuild",
                    "-t:ResolveReferences;PrepareResources;Compile",
                    "-p:Configuration=Release",
                    .. onlyAsk,
                    "-getItem:CscCommandLineArgs",
                    "-getProperty:MSBuildToolsPath",
                ]
            )
        )!;
        var arguments = build["Items"]!["CscCommandLineArgs"]!.AsArray().Select(item => (string)item!["Identity"]!).ToList();
        var command = CSharpCommandLineParser.Default.Parse(arguments, project, sdkDirectory: null);
        SyntaxTree Parse(string code, string path) => CSharpSyntaxTree.ParseText(code, command.ParseOptions, path);
        var compilation = CSharpCompilation.Create(
            command.CompilationName,
            [.. command.SourceFiles.Select(file => Parse(File.ReadAllText(file.Path), file.Path)), Parse(Switch, "")],
            command.MetadataReferences.Select(reference => MetadataReference.CreateFromFile(reference.Reference)),
            command.CompilationOptions.WithGeneralDiagnosticOption(ReportDiagnostic.Suppress)
        );

        var (all, next) = (new Dictionary<int, Mutant>(), 0);
        var sources = new List<string> { Write("Switch.cs", Switch) };
        foreach (var tree in compilation.SyntaxTrees.SkipLast(1))
        {
            var mutants = mutates(tree.FilePath) ? Mutant.FindAll(compilation.GetSemanticModel(tree)).ToDictionary(_ => next++) : [];
            while (mutants.Count > 0)
            {
                var mutated = Parse(Render(tree.GetRoot(), mutants.ToLookup(each => each.Value.Node)), tree.FilePath);
                var errors = compilation.ReplaceSyntaxTree(tree, mutated).GetSemanticModel(mutated).GetMethodBodyDiagnostics();
                var broken = errors.Where(error => error.Severity == DiagnosticSeverity.Error).SelectMany(error => Blame(error, tree, mutants)).ToList();
                broken.ForEach(number => mutants.Remove(number));
                if (broken.Count > 0)
                    continue;
                sources.Add(Write($"{sources.Count}-{Path.GetFileName(tree.FilePath)}", mutated.ToString()));
                break;
            }
            if (mutants.Count == 0)
                sources.Add(tree.FilePath);
            foreach (var (number, mutant) in mutants)
                all.Add(number, mutant);
        }

        string[] replaced = ["/out:", "/refout:", "/doc:", "/warnaserror", "/embed", "/noconfig", "/debug"];
        var options = arguments.Where(argument => argument.StartsWith('/') && !argument.EndsWith(".cs", StringComparison.Ordinal));
        var lines = options.Where(option => !replaced.Any(option.StartsWith)).Concat(sources.Select(path => $"\"{path}\""));
        var compiler = Path.Combine((string)build["Properties"]!["MSBuildToolsPath"]!, "Roslyn/bincore/csc.dll");
        RunDotnet(project, [compiler, "/shared", "/noconfig", $"@{Write("arguments.rsp", string.Join('\n', lines))}", "/warn:0", $"/out:{library}"]);
        return all;

        string Write(string name, string text)
        {
            File.WriteAllText(Path.Combine(folder, name), text);
            return Path.Combine(folder, name);
        }
    }

    private static string Render(SyntaxNode node, ILookup<SyntaxNode, KeyValuePair<int, Mutant>> mutants)
    {
        var code = string.Concat(node.ChildNodesAndTokens().Select(child => child.AsNode() is { } inner ? Render(inner, mutants) : child.ToFullString()));
        foreach (var (number, mutant) in mutants[node])
        {
            code = mutant.Wrap(code, $"MutantSwitch.IsOn({number})");
            code = node is ExpressionSyntax ? $"(/*{number}*/{code})" : code;
        }
        return code;
    }

    // The innermost mutant around an error has caused it. A variable without a value is noticed elsewhere in its member.
    private static List<int> Blame(Diagnostic error, SyntaxTree original, Dictionary<int, Mutant> mutants)
    {
        var root = error.Location.SourceTree!.GetRoot();
        var place = root.FindNode(error.Location.SourceSpan, getInnermostNodeForTie: true);
        var marks = place.AncestorsAndSelf().OfType<ParenthesizedExpressionSyntax>().Select(around => around.OpenParenToken.TrailingTrivia.ToString());
        if (error.Id != "CS0165" && marks.FirstOrDefault(mark => mark.StartsWith("/*", StringComparison.Ordinal)) is { } mark)
            return [int.Parse(mark.Split('*')[1], provider: null)];
        var index = root.DescendantNodes().OfType<MemberDeclarationSyntax>().ToList().IndexOf(place.FirstAncestorOrSelf<MemberDeclarationSyntax>()!);
        var member = original.GetRoot().DescendantNodes().OfType<MemberDeclarationSyntax>().ElementAt(index);
        var inside = mutants.Keys.Where(number => member.Contains(mutants[number].Node)).ToList();
        List<int>[] suspects =
        [
            inside.FindAll(number => Mutant.DeclaresVariable(mutants[number].Node)),
            inside.FindAll(number => mutants[number].Node is StatementSyntax),
        ];
        return suspects.FirstOrDefault(some => some.Count > 0) ?? inside;
    }

    private static string RunDotnet(string folder, string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo("dotnet", arguments) { WorkingDirectory = folder, RedirectStandardOutput = true })!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return process.ExitCode == 0 ? output : throw new InvalidOperationException(output);
    }
}
