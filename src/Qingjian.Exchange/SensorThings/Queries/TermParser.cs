using Qingjian.Exchange.SensorThings.Model;

namespace Qingjian.Exchange.SensorThings.Queries;

/// <summary>Parses one term about the entities of a set. Constant subexpressions are evaluated at once.</summary>
internal sealed class TermParser(string text, EntitySet set, DateTimeOffset now)
{
    private const int MaxDepth = 40,
        MaxJoins = 8;

    private readonly Queue<Token> tokens = Tokens.Tokenise(text);
    private int depth;

    /// <summary>The links to many that the term goes through; the first has slot 1.</summary>
    public List<Join> Joins { get; } = [];

    public Term ParseAll()
    {
        var term = ParseLevel(0);
        if (!tokens.TryPeek(out var leftover))
            return term;
        throw leftover.Text is "in" or "has" ? UnansweredException.Unsupported($"运算符 {leftover.Text}") : MisplacedError(leftover);
    }

    private Term ParseLevel(int level)
    {
        if (level == Operators.PrecedenceLevels.Length)
            return ParseOperand();
        var term = ParseLevel(level + 1);
        while (tokens.TryPeek(out var next) && Operators.PrecedenceLevels[level].Contains(next.Text))
            term = FoldConstants(Operators.BuildBinary(tokens.Dequeue().Text, term, ParseLevel(level + 1)));
        return term;
    }

    private Term ParseOperand()
    {
        if (++depth > MaxDepth)
            throw UnansweredException.BadRequest($"括号和函数最多套{MaxDepth}层");
        var term = NextToken() switch
        {
            { Value: { } literal } => literal,
            { Text: "not" } => FoldConstants(Operators.BuildNot(ParseOperand())),
            { Text: "-" } => FoldConstants(Operators.BuildBinary("sub", new Literal(0m), ParseOperand())),
            { Text: "(" } => ParseArguments() is [var inner] ? inner : throw UnansweredException.BadRequest("括号中要有一个式子"),
            var token when !char.IsLetter(token.Text[0]) && token.Text[0] != '@' => throw MisplacedError(token),
            { Text: var name } when name.EndsWith("/any", StringComparison.Ordinal) || name.EndsWith("/all", StringComparison.Ordinal) =>
                throw UnansweredException.Unsupported(" any 和 all"),
            { Text: var name } when TryConsume("(") => BuildFunctionCall(name, ParseArguments()),
            { Text: var path } => ParseField(path),
        };
        depth--;
        return term;
    }

    private Term BuildFunctionCall(string name, List<Term> arguments) =>
        name == "now" && arguments.Count == 0 ? new Literal(now) : FoldConstants(Functions.BindCall(name, arguments));

    private List<Term> ParseArguments()
    {
        var all = new List<Term>();
        if (TryConsume(")"))
            return all;
        do all.Add(ParseLevel(0));
        while (TryConsume(","));
        return TryConsume(")") ? all : throw MisplacedError(NextToken());
    }

    private Field ParseField(string path)
    {
        var (names, currentSet, way) = (path.Split('/'), set, new Way(0, []));
        for (var step = 0; step < names.Length; step++)
        {
            var name = names[step];
            if (currentSet.FindProperty(name) is { } property)
                return property.Sort is Sort.Absent
                    ? throw UnansweredException.Unsupported($"按 {currentSet.Name} 的 {name} 筛选和排序")
                    : new Field(way, property, names[(step + 1)..]);
            // The standard's table of operators asks observed properties for a unit, which only their streams have.
            if (currentSet == SensingEntities.ObservedProperties && name == "unitOfMeasurement")
                return ParseField(string.Join('/', [.. names[..step], "Datastreams", .. names[step..]]));
            // The standard itself orders observations by Datastreams/id.
            var link = currentSet.Links.Find(each => each.Name == name || each.TargetName == name)
                ?? throw UnansweredException.BadRequest($"{currentSet.Name} 没有属性“{name}”");
            way = link.Many ? new(SlotOf(new(string.Join('/', names[..(step + 1)]), way, link)), []) : way with { Links = [.. way.Links, link] };
            currentSet = link.Target;
        }
        throw UnansweredException.BadRequest($"{path} 后面还要写一个属性，例如 {path}/id");
    }

    private int SlotOf(Join join)
    {
        if (!Joins.Exists(known => known.Path == join.Path))
            Joins.Add(join);
        return Joins.Count <= MaxJoins
            ? Joins.FindIndex(known => known.Path == join.Path) + 1
            : throw UnansweredException.BadRequest($"一个条件最多经过{MaxJoins}个集合");
    }

    private static Term FoldConstants(Call call) =>
        call.Arguments.All(argument => argument is Literal) ? new Literal(call.Apply([.. call.Arguments.Cast<Literal>().Select(each => each.Value)])) : call;

    private bool TryConsume(string sign) => tokens.TryPeek(out var next) && next.Text == sign && tokens.TryDequeue(out _);

    private Token NextToken() => tokens.TryDequeue(out var next) ? next : throw UnansweredException.BadRequest($"“{text}”未写完");

    private UnansweredException MisplacedError(Token token) => UnansweredException.BadRequest($"“{text}”中的“{token.Text}”不该在该位置");
}
