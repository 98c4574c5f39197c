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
    private static readonly string Quarter = $"from={new DateOnly(Today.Year, (Today.Month - 1) / 3 * 3 + 1, 1):O}&to={Today:O}&size=1";
    private static readonly Part Corrections = new(["/api/corrections/of/{id}"], ["corrections"]);

    public static string[] Lists { get; } = [Sources, "/api/clues", "/api/tasks", "/api/cases"];
    public static string[] Searched { get; } = ["水泥", "污水处理", "矿业", "料场未覆盖", "12号"];
    public static Part Frame { get; } = new(["/api/session", "/api/menu", "/api/public/place", "/api/divisions/tree?own=true"], []);
    public static Part Bell { get; } = new(["/api/inbox/open"], ["inbox"]);
    public static Page Clues { get; } = new("clues", [new([$"/api/clues?sort=-registeredAt&{FirstPage}"], ["clues"]), new(["/api/clues/sources"], [])]);

    private static readonly Page OfHead = new(
        "workbench",
        [
            new(["/api/workbench/box", "/api/workbench/box?box=urged"], ["inbox"]),
            new(["/api/workbench/team"], ["inbox", "turns"], 5_000),
            new([$"/api/tasks/week?on={Today:O}"], ["tasks"]),
            new(["/api/workbench/cases?mine=false"], ["cases"]),
            new(
                [
                    "/api/draws?state=drawn&size=2",
                    "/api/year-plans?state=approved",
                    "/api/campaigns?state=running&size=2",
                    "/api/campaigns/totals",
                    $"/api/complaints?{Quarter}",
                    $"/api/complaints?{Quarter}&state=open",
                    $"/api/problems?{Quarter}",
                ],
                ["tasks", "complaints", "problems", "campaigns", "draws"],
                15_000
            ),
        ]
    );

    private static readonly Page OfOfficer = new(
        "workbench",
        [
            new(["/api/workbench/box", "/api/workbench/box?box=urged"], ["inbox"]),
            new(["/api/workbench/visits"], ["inbox", "tasks"]),
            new(["/api/workbench/box?box=waiting"], ["inbox"], 5_000),
            new(["/api/workbench/cases?mine=true"], ["cases"]),
            new(["/api/base-maps"], []),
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
                new(["/api/inbox?box=urged&size=5", "/api/inbox?size=5"], ["inbox"]),
                new(["/api/readings/latest?size=40"], ["readings"], 30_000),
            ]
        ),
        new(
            "inbox",
            [
                new(["/api/inbox?box=todo&page=1&size=20", "/api/inbox/kinds?box=todo"], ["inbox"]),
                new(["/api/inbox/counts?whole=true"], ["inbox"], 60_000),
                new(Bell.Paths, []),
            ]
        ),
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
