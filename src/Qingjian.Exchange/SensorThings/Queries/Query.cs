using Qingjian.Exchange.SensorThings.Model;

namespace Qingjian.Exchange.SensorThings.Queries;

internal sealed record Ordering(Term By, bool Descending);

/// <summary>The query options of a request, or of one link that it expands.</summary>
internal sealed class Query
{
    public const int DefaultTop = 100,
        MaxTop = 10_000;

    private const int MaxExpandDepth = 6;

    private readonly DateTimeOffset now;
    private readonly int depth;

    /// <param name="isCollection">The query applies to a collection.</param>
    /// <param name="options">The options as the client wrote them.</param>
    public Query(EntitySet set, bool isCollection, IEnumerable<(string Name, string Text)> options, DateTimeOffset now, int depth = 0)
    {
        (Set, Options, this.now, this.depth) = (set, [.. options], now, depth);
        if (depth > MaxExpandDepth)
            throw UnansweredException.BadRequest($"$expand 最多展开{MaxExpandDepth}层");
        foreach (var same in Options.Where(option => depth > 0 || option.Name.StartsWith('$')).GroupBy(option => option.Name, option => option.Text.Trim()))
        {
            if (!isCollection && same.Key is "$filter" or "$orderby" or "$top" or "$skip" or "$skiptoken" or "$count" or "$resultFormat")
                throw UnansweredException.BadRequest($"{same.Key} 只能用于集合");
            if (same.Key is not ("$expand" or "$select") && same.Count() > 1)
                throw UnansweredException.BadRequest($"{same.Key} 只能写一次");
            ApplyOption(same.Key, string.Join(',', same));
        }
        if (After is not null && !IsByTimeAlone)
            throw UnansweredException.BadRequest("$skiptoken 只能照 @iot.nextLink 原样使用");
        if (
            AsArray
            && (set != SensingEntities.Observations || depth > 0 || Expand.Count > 0 || Select?.TrueForAll(name => set.FindProperty(name) is not null) == false)
        )
            throw UnansweredException.BadRequest("dataArray 只能用于 Observations 自己的属性，不能与 $expand 同用");
    }

    public EntitySet Set { get; }
    public IReadOnlyList<(string Name, string Text)> Options { get; }
    public Term Filter { get; private set; } = new Literal(true);
    public IReadOnlyList<Join> Joins { get; private set; } = [];
    public IReadOnlyList<Ordering> Order { get; private set; } = [];
    public int Top { get; private set; } = DefaultTop;
    public int Skip { get; private set; }
    public bool Count { get; private set; }
    public bool AsArray { get; private set; }

    /// <summary>The last observation of the page before.</summary>
    public (string Stream, DateTimeOffset At)? After { get; private set; }

    /// <summary>Names of properties and links; null for all.</summary>
    public List<string>? Select { get; private set; }
    public List<(Link Link, Query Query)> Expand { get; } = [];

    /// <summary>The leading orderings of observations that depend only on their streams.</summary>
    public IReadOnlyList<Ordering> ByStream => field ??= [.. Order.TakeWhile(order => order.By is Field { Way.Links.Count: > 0 })];

    /// <summary>After the orderings by stream, observations are ordered first by time, as the stores deliver them.</summary>
    public bool IsByTime => Set == SensingEntities.Observations && (WithinStreams is null || (WithinStreams.By is Field first && first.IsTimeOf(0)));
    public bool IsByTimeAlone => IsByTime && ByStream.Count == 0 && Order.Count <= 1;
    public bool NewestFirst => IsByTime && WithinStreams is { Descending: true };

    private Ordering? WithinStreams => Order.ElementAtOrDefault(ByStream.Count);

    private void ApplyOption(string name, string text)
    {
        switch (name)
        {
            case "$filter":
                var parser = new TermParser(text, Set, now);
                (Filter, Joins) = (parser.ParseAll(), parser.Joins);
                if (Filter.Sort is not (Sort.Truth or Sort.Any))
                    throw UnansweredException.BadRequest($"“{text}”不是一个条件");
                break;
            case "$orderby":
                Order = [.. Tokens.Split(text, ',').Select(ParseOrdering).SelectMany(ExpandIdOrdering)];
                break;
            case "$top":
                Top = Math.Min(ParseNumber(name, text), MaxTop);
                break;
            case "$skip":
                Skip = ParseNumber(name, text);
                break;
            case "$skiptoken":
                After = Observation.Parse(text) ?? throw UnansweredException.BadRequest("$skiptoken 只能照 @iot.nextLink 原样使用");
                break;
            case "$count":
                Count = bool.TryParse(text, out var wanted) ? wanted : throw UnansweredException.BadRequest("$count 只能是 true 或 false");
                break;
            case "$select":
                Select = [.. Tokens.Split(text, ',').Select(ParseSelectItem).Distinct()];
                break;
            case "$expand":
                foreach (var same in Tokens.Split(text, ',').Select(ParseExpandItem).GroupBy(each => each.Link, each => each.Options))
                    Expand.Add((same.Key, new(same.Key.Target, same.Key.Many, same.SelectMany(options => options), now, depth + 1)));
                break;
            case "$resultFormat" when text == "dataArray":
                AsArray = true;
                break;
            default:
                throw name.StartsWith('$') ? UnansweredException.Unsupported($" {name}={text}") : UnansweredException.BadRequest($"“{name}”不是查询选项");
        }
    }

    private static int ParseNumber(string name, string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? (int)Math.Min(number, int.MaxValue / 2)
            : throw UnansweredException.BadRequest($"{name} 应当是零或正整数");

    private Ordering ParseOrdering(string text)
    {
        var direction = text.LastIndexOf(' ') is > 0 and var blank && text[blank..].ToUpperInvariant() is " ASC" or " DESC" ? text[blank..] : "";
        var parser = new TermParser(text[..^direction.Length], Set, now);
        var term = parser.ParseAll();
        return parser.Joins.Count > 0 || term.Sort is Sort.Shape
            ? throw UnansweredException.BadRequest($"“{text}”不是单个的文字、数字或时间，不能按它排序")
            : new(term, direction.Equals(" desc", StringComparison.OrdinalIgnoreCase));
    }

    // An observation's id consists of its stream's id and its time, so ordering by id becomes ordering by those two, which the stores support.
    private Ordering[] ExpandIdOrdering(Ordering order) =>
        Set == SensingEntities.Observations && order.By is Field { Way.Links.Count: 0, Property.Name: "id" }
            ? [order with { By = ParseOrdering("Datastream/id").By }, order with { By = ParseOrdering(SensingEntities.PhenomenonTime).By }]
            : [order];

    private string ParseSelectItem(string name) =>
        name is "selfLink" or "@iot.selfLink" ? "@iot.selfLink"
        : name.Contains('/', StringComparison.Ordinal) ? throw UnansweredException.Unsupported($"在 $select 中写路径（{name}）")
        : Set.FindProperty(name)?.Name ?? Set.FindLink(name)?.Name ?? throw UnansweredException.BadRequest($"{Set.Name} 没有属性“{name}”");

    // A/B(options) is A($expand=B(options)).
    private (Link Link, IEnumerable<(string, string)> Options) ParseExpandItem(string item)
    {
        var steps = Tokens.Split(item, '/');
        var (name, optionsText) = Tokens.SplitBrackets(steps[0]);
        var link = Set.FindLink(name) ?? throw UnansweredException.BadRequest($"{Set.Name} 没有可展开的“{name}”");
        var options = Tokens
            .Split(optionsText ?? "", ';')
            .Where(option => option.Length > 0)
            .Select(option => option.Split('=', 2))
            .Select(sides => (sides[0].Trim(), sides.ElementAtOrDefault(1) ?? ""));
        return (link, steps.Count == 1 ? options : options.Append(("$expand", string.Join('/', steps[1..]))));
    }
}
