using Qingjian.Insight.Analysis;
using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Boards;

/// <summary>Exports a board as a report, within the caller's rights. The overview blocks show the current state, so they are left out.</summary>
internal sealed class ExportBoard(InsightDb db, Analyst analyst, IDivisions divisions, IOfficers officers)
{
    /// <param name="Period">Defaults to the board's period.</param>
    /// <param name="Segment">A label of sources: only records of sources with this label are counted.</param>
    internal sealed record Request(
        EnumParameter<AnalysisFormat>? Format = null,
        EnumParameter<AnalysisPeriod>? Period = null,
        DateOnly? From = null,
        DateOnly? To = null,
        string? Division = null,
        string? Segment = null
    );

    public static async Task<Outcome<FileContentHttpResult>> Handle(
        string id,
        [AsParameters] Request asked,
        InsightDb db,
        ExportBoard output,
        CancellationToken ct
    )
    {
        if (await db.FindBoard(id, ct) is not { } board)
            return Refusal.NotFound;
        var today = db.Today;
        if (
            !AnalysisDays.Of(asked.Period?.Value ?? board.Period, asked.From, asked.To, today, today).Try(out var days, out var why)
            || !(await output.BuildReport(board, days, asked.Division, until: null, ct)).Try(out var file, out why)
        )
            return why;
        await db.Commit(new AuditRecord("board.export", Board.Type, board.Id, $"导出{file.Title}"), ct);
        return file.Download(asked.Format?.Value ?? AnalysisFormat.Docx);
    }

    /// <param name="days">The period for pieces that have none of their own.</param>
    /// <param name="until">The reference day for pieces that have their own period; null for today.</param>
    public async Task<Outcome<AnalysisFile>> BuildReport(Board board, AnalysisDays days, string? division, DateOnly? until, CancellationToken ct)
    {
        if (!divisions.ResolveArea(db.Caller, division).Try(out var area, out var why))
            return why;
        var sections = new List<AnalysisSection>();
        foreach (var piece in board.Pieces)
        {
            if (piece.Question is not { } question)
                continue;
            var heading = piece.Title;
            // One county has no counties to compare: the section gives its total, unless another section does.
            if (SharedDimensions.IsArea(question.By) && divisions.Find(area)?.Level is "county")
            {
                if (board.Pieces.Any(other => GivesTotalOf(other, piece)))
                    continue;
                question = question with { By = "", Shape = AnalysisShape.Figure };
                heading = heading.Replace("各区县", "", StringComparison.Ordinal);
            }
            var asked = piece.OwnPeriod ? question : question with { Period = AnalysisPeriod.Days, From = days.From, To = days.End };
            var answer = await analyst.Answer(asked, area, until, ct);
            var defaultTitle = answer.Try(out var result, out _) ? result.Title : "未能统计的一项";
            sections.Add(new(heading.Length > 0 ? heading : defaultTitle, answer));
        }
        if (sections.Count == 0)
            return Refusal.Of("board-no-report", "该看板上没有分析，总览的板块不列入报告。请先添加一项分析。");
        return new AnalysisFile(
            await AnalysisFile.FindAgencyName(db.Caller, officers, ct),
            divisions.GetAreaName(area) + board.Title,
            days.Describe(),
            sections,
            db.Now
        );
    }

    private static bool GivesTotalOf(BoardPiece other, BoardPiece piece) =>
        other is { OwnPeriod: false, Question: { By: "" } total }
        && piece is { OwnPeriod: false, Question: { } question }
        && (total.Dataset, total.Where) == (question.Dataset, question.Where)
        && !question.Measures.Split(',').Except(total.Measures.Split(',')).Any();
}
