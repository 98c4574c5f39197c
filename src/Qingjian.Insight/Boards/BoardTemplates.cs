using Qingjian.Insight.Analysis;
using static Qingjian.Insight.Analysis.AnalysisCompare;
using static Qingjian.Insight.Analysis.AnalysisShape;

namespace Qingjian.Insight.Boards;

/// <summary>The built-in boards. They can be read, exported and scheduled as they are, but must be copied to be changed.</summary>
internal static class BoardTemplates
{
    /// <summary>The board that holds the blocks of the overview.</summary>
    public const string OverviewId = "overview";

    // Penalties are counted as in the statutory yearly report, so that the two agree.
    private const string InForce = "stands:yes";

    /// <summary>The blocks of the overview, in its order. The pages draw them.</summary>
    public static readonly IReadOnlyList<string> Blocks = ["first", "today", "near", "month", "stages", "areas"];

    public static readonly IReadOnlyList<Board> All =
    [
        CreateBoard(
            "summary",
            "执法概况",
            AnalysisPeriod.ThisMonth,
            [
                .. SummaryPieces(Before, ownPeriod: null),
                .. SummaryPieces(YearBefore, AnalysisPeriod.ThisYear),
                CreatePiece("各月现场检查", 6, Bar, "inspections", "count", "month", None, AnalysisPeriod.TwelveMonths),
                CreatePiece("各月信访举报", 6, Bar, "complaints", "count", "month", None, AnalysisPeriod.TwelveMonths),
                CreatePiece("各月立案", 4, Bar, "cases", "count", "month", None, AnalysisPeriod.TwelveMonths),
                CreatePiece("各月行政处罚", 4, Bar, "penalties", "count", "month", None, AnalysisPeriod.TwelveMonths, InForce),
                CreatePiece("各月罚没金额", 4, Bar, "penalties", "amount", "month", None, AnalysisPeriod.TwelveMonths, InForce),
            ]
        ),
        CreateBoard(
            "weekly",
            "执法工作周报",
            AnalysisPeriod.LastWeek,
            [
                CreatePiece("现场检查", 6, Figure, "inspections", "count,person-times,night", "", Before),
                CreatePiece("信访举报", 6, Figure, "complaints", "count", "", Before),
                CreatePiece("检查发现问题的企业", 6, Names, "inspections", "found", ""),
                CreatePiece("立案", 6, Names, "cases", "count", "", Before),
                CreateFinesPiece(6, Names, Before),
                CreatePiece("逾期未办事项", 6, Names, "overdue", "count", ""),
                CreatePiece("每日检查", 6, Bar, "inspections", "count,found", "day"),
                CreatePiece("各区县检查", 6, Bar, "inspections", "count", "county", Before),
                CreatePiece("举报反映的问题", 6, Bar, "complaints", "count", "kind", Before),
                CreatePiece("各区县电子督办", 6, Table, "orders", "count,in-time-rate", "county"),
            ]
        ),
        CreateBoard(
            "monthly",
            "执法工作月报",
            AnalysisPeriod.LastMonth,
            [
                .. HeadlinePieces(Before),
                CreatePiece("各区县检查", 6, Map, "inspections", "count", "county"),
                CreatePiece("线索来源", 6, Pie, "clues", "count", "source"),
                CreatePiece("各区县决定（含不予处罚）", 6, Table, "decisions", "count,fines", "county"),
                CreatePiece("各区县电子督办", 6, Bar, "orders", "count", "county", Before),
                CreatePiece("本年逐月立案", 12, Line, "cases", "count", "month", YearBefore, AnalysisPeriod.ThisYear),
            ]
        ),
        CreateBoard("quarterly", "执法工作季报", AnalysisPeriod.LastQuarter, [.. HeadlinePieces(YearBefore), .. ReviewPieces()]),
        CreateBoard(
            "yearly",
            "执法工作年报",
            AnalysisPeriod.ThisYear,
            [
                .. HeadlinePieces(YearBefore),
                .. ReviewPieces(),
                CreatePiece("各行业决定（含不予处罚）", 6, Bar, "decisions", "count", "industry"),
                CreatePiece("各区县办案时长", 6, Table, "decisions", "median-days,p90-days", "county"),
            ]
        ),
        CreateBoard(
            OverviewId,
            "总览",
            AnalysisPeriod.ThisMonth,
            [.. Blocks.Select((block, at) => new BoardPiece("", at % 2 == 0 ? 7 : 5, 2, Question: null, OwnPeriod: false, block))]
        ),
    ];

    /// <summary>A template, or somebody's board.</summary>
    public static async Task<Board?> FindBoard(this InsightDb db, string id, CancellationToken ct) =>
        All.FirstOrDefault(board => board.Id == id) ?? await db.Set<Board>().FirstOrDefaultAsync(board => board.Id == id, ct);

    private static BoardPiece[] HeadlinePieces(AnalysisCompare compare) =>
        [
            CreatePiece("现场检查", 3, Figure, "inspections", "count", "", compare),
            CreatePiece("信访举报", 3, Figure, "complaints", "count", "", compare),
            CreatePiece("立案", 3, Figure, "cases", "count", "", compare),
            CreateFinesPiece(3, Figure, compare),
        ];

    private static BoardPiece[] SummaryPieces(AnalysisCompare compare, AnalysisPeriod? ownPeriod) =>
        [
            CreatePiece("现场检查", 2, Figure, "inspections", "count", "", compare, ownPeriod),
            CreatePiece("信访举报", 2, Figure, "complaints", "count", "", compare, ownPeriod),
            CreatePiece("立案", 2, Figure, "cases", "count", "", compare, ownPeriod),
            CreatePiece("行政处罚", 2, Figure, "penalties", "count", "", compare, ownPeriod, InForce),
            CreatePiece("罚没金额", 4, Figure, "penalties", "amount", "", compare, ownPeriod, InForce),
        ];

    private static BoardPiece CreateFinesPiece(int width, AnalysisShape shape, AnalysisCompare compare) =>
        CreatePiece("罚没金额", width, shape, "penalties", "amount", "", compare, where: InForce);

    private static BoardPiece[] ReviewPieces() =>
        [
            CreatePiece("逐月检查", 6, Line, "inspections", "count", "month", YearBefore),
            CreatePiece("各区县立案", 6, Map, "cases", "count", "county"),
            CreatePiece("各类检查的发现率", 6, Bar, "inspections", "find-rate", "trigger"),
            CreatePiece("线索来源", 6, Pie, "clues", "count", "source"),
            CreatePiece("各区县逐月电子督办", 12, Pivot, "orders", "count", "county,month"),
            CreatePiece("各区县举报办理", 6, Table, "complaints", "count,in-time-rate", "county"),
            CreatePiece("各区县问题整改", 6, Table, "problems", "count,closed-rate", "county"),
        ];

    private static Board CreateBoard(string id, string title, AnalysisPeriod period, IReadOnlyList<BoardPiece> pieces) =>
        new()
        {
            Id = id,
            Title = title,
            Period = period,
            Pieces = pieces,
        };

    private static BoardPiece CreatePiece(
        string title,
        int width,
        AnalysisShape shape,
        string dataset,
        string measures,
        string by,
        AnalysisCompare compare = None,
        AnalysisPeriod? ownPeriod = null,
        string where = ""
    ) =>
        new(
            title,
            width,
            shape is Figure ? 1 : 3,
            new(dataset, measures, by, where, ownPeriod ?? AnalysisPeriod.ThisYear, From: null, To: null, compare, shape is Pie, shape is Map, 0, shape),
            ownPeriod is not null,
            ""
        );
}
