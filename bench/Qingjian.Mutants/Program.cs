using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using System.Text.RegularExpressions;
using Qingjian.Mutants;

// Arguments: the built tests, an expression for the names of their classes, the seconds for one mutant, a project, and folders or files of it.
var (testLibrary, classes, name) = (Path.GetFullPath(args[0]), new Regex(args[1]), $"Qingjian.{args[3]}");
var allowance = TimeSpan.FromSeconds(double.Parse(args[2], provider: null));
var (project, output, areas) = (Path.GetFullPath($"src/{name}"), Path.GetFullPath($".run/mutants/{args[3]}"), args[4..]);
string? FindArea(string file) => areas.FirstOrDefault(area => file.StartsWith(Path.Combine(project, area), StringComparison.Ordinal));
Directory.CreateDirectory(output);
var mutants = MutatedProject.Compile(project, file => FindArea(file) is not null, $"{output}/{name}.dll");

var resolver = new AssemblyDependencyResolver(testLibrary);
AppContext.SetData("APP_CONTEXT_BASE_DIRECTORY", Path.GetDirectoryName(testLibrary) + "/");
var context = AssemblyLoadContext.Default;
context.Resolving += (_, wanted) => resolver.ResolveAssemblyToPath(wanted) is { } path ? context.LoadFromAssemblyPath(path) : null;
var switches = context.LoadFromAssemblyPath($"{output}/{name}.dll").GetType("MutantSwitch")!.GetField("IsOn")!;
var report = Console.Out;
Console.SetOut(TextWriter.Null);
var tests = PureTest.FindAll(context.LoadFromAssemblyPath(testLibrary).GetExportedTypes().Where(type => classes.IsMatch(type.FullName!))).ToList();
report.WriteLine($"{mutants.Count} mutants, {tests.Count} tests");

// Which test meets which mutant, and how long it takes. Its first run also compiles code and fills caches, so the second one counts.
var meetings = new List<(PureTest Test, TimeSpan Time, bool[] Meets)>();
foreach (var test in tests)
{
    var first = Observe(test);
    if (first.Meets.Contains(true))
        meetings.Add(Observe(test));
}
meetings.Sort((one, other) => one.Time.CompareTo(other.Time));

var outcomes = mutants.Select(each => (Mutant: each.Value, Outcome: Try(each.Key))).ToList();
File.WriteAllLines($"{output}/mutants.txt", outcomes.Select(each => $"{each.Outcome.Word} {each.Mutant}"));
var kills = outcomes.Select(each => each.Outcome.Killer?.Name ?? "").CountBy(killer => killer).ToDictionary();
File.WriteAllLines(
    $"{output}/tests.txt",
    meetings
        .AggregateBy(each => each.Test.Name, 0.0, (seconds, each) => seconds + each.Time.TotalSeconds)
        .OrderByDescending(each => each.Value)
        .Select(each => $"{each.Value:0.00} s, {kills.GetValueOrDefault(each.Key)} kills that no quicker test made: {each.Key}")
);
foreach (var area in outcomes.GroupBy(each => FindArea(each.Mutant.Node.SyntaxTree.FilePath), each => each.Outcome.Word))
    report.WriteLine($"{area.Key}: {string.Join(", ", area.CountBy(word => word).OrderBy(each => each.Key).Select(each => $"{each.Value} {each.Key}"))}");
report.WriteLine($"The mutants and the tests are listed in {output}.");

(PureTest Test, TimeSpan Time, bool[] Meets) Observe(PureTest test)
{
    var meets = new bool[mutants.Keys.Max() + 1];
    switches.SetValue(null, (Func<int, bool>)(number => !(meets[number] = true)));
    var start = Environment.CpuUsage.TotalTime;
    if (test.Passes())
        return (test, Environment.CpuUsage.TotalTime - start, meets);
    report.WriteLine($"Left out, because it fails without a mutant: {test.Name}");
    return (test, TimeSpan.Zero, new bool[meets.Length]);
}

(string Word, PureTest? Killer) Try(int mutant)
{
    var spent = TimeSpan.Zero;
    var meeting = meetings.FindAll(each => each.Meets[mutant]);
    foreach (var (test, time, _) in meeting.TakeWhile(each => (spent += each.Time) <= allowance))
    {
        // An endless loop or recursion passes a switch, which ends it by an exception.
        var (end, calls) = (Environment.CpuUsage.TotalTime + time * 10 + TimeSpan.FromSeconds(1), 0);
        bool IsOn(int number)
        {
            RuntimeHelpers.EnsureSufficientExecutionStack();
            return ++calls % 4096 == 0 && Environment.CpuUsage.TotalTime > end ? throw new TimeoutException() : number == mutant;
        }
        switches.SetValue(null, (Func<int, bool>)IsOn);
        if (!test.Passes())
            return ("killed", test);
    }
    return (meeting.Count == 0 ? "uncovered" : "survived", null);
}
