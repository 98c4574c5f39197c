using Qingjian.Exchange.SensorThings.Model;

namespace Qingjian.Exchange.SensorThings.Queries;

/// <summary>Parses one term about the entities of a set. Constant subexpressions are evaluated at once.</summary>
internal sealed class TermParser(string text, EntitySet set, DateTimeOffset now)
{
    private const int Deepest = 40,
        MaxJoins = 8;

    private readonly Queue<Token> tokens = Tokens.Of(text);
    private int depth;

    /// <summary>The links to many that the term goes through; the first has slot 1.</summary>
    public List<Join> Joins { get; } = [];

    public Term Whole()
    {
        var term = Level(0);
        if (!tokens.TryPeek(out var left))
            return term;
        throw left.Text is "in" or "has" ? UnansweredException.Unsupported($"运算符 {left.Text}") : Misplaced(left);
    }

    private Term Level(int level)
    {
        if (level == Operators.Levels.Length)
            return Single();
        var term = Level(level + 1);
        while (tokens.TryPeek(out var next) && Operators.Levels[level].Contains(next.Text))
            term = Settled(Operators.Between(tokens.Dequeue().Text, term, Level(level + 1)));
        return term;
    }

    private Term Single()
    {
        if (++depth > Deepest)
            throw UnansweredException.Wrong($"括号和函数最多套{Deepest}层");
        var term = Next() switch
        {
            { Value: { } literal } => literal,
            { Text: "not" } => Settled(Operators.Not(Single())),
            { Text: "-" } => Settled(Operators.Between("sub", new Literal(0m), Single())),
            { Text: "(" } => Arguments() is [var inner] ? inner : throw UnansweredException.Wrong("括号里要有一个式子"),
            var token when !char.IsLetter(token.Text[0]) && token.Text[0] != '@' => throw Misplaced(token),
            { Text: var name } when name.EndsWith("/any", StringComparison.Ordinal) || name.EndsWith("/all", StringComparison.Ordinal) =>
                throw UnansweredException.Unsupported(" any 和 all"),
            { Text: var name } when Takes("(") => Function(name, Arguments()),
            { Text: var path } => FieldAt(path),
        };
        depth--;
        return term;
    }

    private Term Function(string name, List<Term> arguments) =>
        name == "now" && arguments.Count == 0 ? new Literal(now) : Settled(Functions.Called(name, arguments));

    private List<Term> Arguments()
    {
        var all = new List<Term>();
        if (Takes(")"))
            return all;
        do all.Add(Level(0));
        while (Takes(","));
        return Takes(")") ? all : throw Misplaced(Next());
    }

    private Field FieldAt(string path)
    {
        var (names, at, way) = (path.Split('/'), set, new Way(0, []));
        for (var step = 0; step < names.Length; step++)
        {
            var name = names[step];
            if (at.PropertyCalled(name) is { } property)
                return property.Sort is Sort.Absent
                    ? throw UnansweredException.Unsupported($"按 {at.Name} 的 {name} 筛选和排序")
                    : new Field(way, property, names[(step + 1)..]);
            // The standard's table of operators asks observed properties for a unit, which only their streams have.
            if (at == Sensing.ObservedProperties && name == "unitOfMeasurement")
                return FieldAt(string.Join('/', [.. names[..step], "Datastreams", .. names[step..]]));
            // The standard itself orders observations by Datastreams/id.
            var link = at.Links.Find(each => each.Name == name || each.TargetName == name) ?? throw UnansweredException.Wrong($"{at.Name} 没有属性“{name}”");
            way = link.Many ? new(SlotOf(new(string.Join('/', names[..(step + 1)]), way, link)), []) : way with { Links = [.. way.Links, link] };
            at = link.Target;
        }
        throw UnansweredException.Wrong($"{path} 后面还要写一个属性，例如 {path}/id");
    }

    private int SlotOf(Join join)
    {
        if (!Joins.Exists(known => known.Path == join.Path))
            Joins.Add(join);
        return Joins.Count <= MaxJoins
            ? Joins.FindIndex(known => known.Path == join.Path) + 1
            : throw UnansweredException.Wrong($"一个条件最多经过{MaxJoins}个集合");
    }

    private static Term Settled(Call call) =>
        call.Arguments.All(argument => argument is Literal) ? new Literal(call.Apply([.. call.Arguments.Cast<Literal>().Select(each => each.Value)])) : call;

    private bool Takes(string sign) => tokens.TryPeek(out var next) && next.Text == sign && tokens.TryDequeue(out _);

    private Token Next() => tokens.TryDequeue(out var next) ? next : throw UnansweredException.Wrong($"“{text}”没有写完");

    private UnansweredException Misplaced(Token token) => UnansweredException.Wrong($"“{text}”里的“{token.Text}”不该在这个位置");
}
