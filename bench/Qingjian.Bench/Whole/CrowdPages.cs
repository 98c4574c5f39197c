namespace Qingjian.Bench.Whole;

/// <summary>What the pages of <c>web/src</c> ask when they open, and upon which signals they ask again. Keep it like them.</summary>
internal static class CrowdPages
{
    public const string Sources = "/api/sources";
    private const string FirstPage = "page=1&size=20&cells=true";

    /// <summary>Questions that are asked together, and again so many milliseconds after a signal of one of the topics.</summary>
    internal sealed record Part(string[] Paths, string[] Topics, int Within = 500);

    /// <param name="From">The list from which an entity's page is opened.</param>
    internal sealed record Page(string Name, Part[] Parts, string? From = null);

    private static readonly DateOnly Today = Place.Today;
    private static readonly Part Corrections = new(["/api/corrections/of/{id}"], ["corrections"]);

    public static string[] Lists { get; } = [Sources, "/api/clues", "/api/tasks", "/api/cases"];
    public static string[] Searched { get; } = ["水泥", "污水处理", "矿业", "料场未覆盖", "12号"];
    public static Part Frame { get; } = new(["/api/session", "/api/menu", "/api/public/place", "/api/divisions/tree?own=true"], []);
    public static Part Bell { get; } = new(["/api/inbox/open"], ["inbox"]);
    public static Page Clues { get; } = new("clues", [new([$"/api/clues?sort=-registeredAt&{FirstPage}"], ["clues"]), new(["/api/clues/sources"], [])]);

    private static readonly Part Month = new(
        [.. "inspections complaints cases penalties".Split(' ').Select(of => $"/api/datasets/{of}/table?measures=count&from={Today:yyyy-MM}-01&to={Today:O}")],
        []
    );

    private static readonly Page OfHead = new(
        "workbench",
        [
            new(["/api/workbench/box"], ["inbox"]),
            new(["/api/workbench/uncounted"], ["inbox", "turns"], 5_000),
            new(["/api/tasks/week"], ["tasks"], 5_000),
            Month,
        ]
    );

    private static readonly Page OfOfficer = new(
        "workbench",
        [
            new(["/api/workbench/box"], ["inbox"]),
            new(["/api/workbench/visits"], ["inbox", "tasks"]),
            new(["/api/workbench/uncounted"], ["inbox"], 5_000),
            new(["/api/field/papers"], ["inbox"], 15_000),
            Month,
        ]
    );

    private static readonly Page[] Others =
    [
        new(
            "overview",
            [
                new(["/api/overview/today"], ["verdicts", "orders"], 5_000),
                new(["/api/overview/month"], ["verdicts"], 5_000),
                new(["/api/overview/areas"], ["verdicts"], 10_000),
                new(["/api/overview/stages"], ["orders", "clues", "cases"], 5_000),
                new(["/api/readings/latest?size=40"], ["readings"], 30_000),
            ]
        ),
        new("inbox", [new(["/api/workbench/box", "/api/inbox/kinds?box=todo"], ["inbox"])]),
        Clues,
        new(
            "tasks",
            [
                new([$"/api/tasks?sort=-initiatedAt&{FirstPage}"], ["tasks"]),
                new(["/api/tasks/stages"], ["tasks"]),
                new(["/api/draws?size=50", "/api/campaigns?size=50", "/api/people?size=200"], []),
            ]
        ),
        new("cases", [new([$"/api/cases?{FirstPage}"], ["cases"]), new(["/api/case-labels/names"], [])]),
        new("orders", [new([$"/api/orders?sort=-issuedAt&{FirstPage}"], ["orders"])]),
        new("sources", [new([$"/api/sources?{FirstPage}"], ["sources"]), new(["/api/sources/tags"], [])]),
        new("latest values", [new(["/api/readings/latest?kind=hour"], ["readings"], 15_000)]),
        new("one clue", [new(["/api/clues/{id}"], ["clues", "tasks"]), Corrections], "/api/clues"),
        new("one task", [new(["/api/tasks/{id}"], ["tasks"]), new(["/api/tasks/{id}/outing"], ["tasks", "outings"], 2_000), Corrections], "/api/tasks"),
        new("one case", [new(["/api/cases/{id}", "/api/cases/{id}/choices"], ["cases"]), Corrections], "/api/cases"),
        new("search", [new(["/api/search?q={id}&matters=false", "/api/search/matters?q={id}"], [])]),
    ];

    /// <summary>The pages among which somebody chooses. The workbench comes first, and is chosen one time in five.</summary>
    public static Page[] Of(bool heads) => [.. Enumerable.Repeat(heads ? OfHead : OfOfficer, 3), .. Others];
}
