using Qingjian.Insight.Analysis;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Insight.Boards;

/// <summary>Makes the due issue, as the caller. The files, the message and the next due day are saved in one commit.</summary>
internal sealed class MakeIssue(InsightDb db, ExportBoard output, LiveSignals live)
{
    public const string Message = "board.issued",
        Topic = "board-issues";

    /// <returns>Why the issue cannot be made; null on success.</returns>
    public async Task<Refusal?> MakeDueIssue(BoardSchedule schedule, CancellationToken ct)
    {
        if (await db.FindBoard(schedule.BoardId, ct) is not { } board)
            return Refusal.Of("schedule-board", "看板已被删除。请取消该项定时，另选看板。");
        var (from, to) = schedule.Rhythm.PeriodBefore(schedule.DueOn);
        var days = new AnalysisDays(from, to, to);
        if (!(await output.BuildReport(board, days, division: null, to, ct)).Try(out var file, out var why))
            return why;
        var issue = new BoardIssue
        {
            Id = NewId.Make(),
            BoardId = board.Id,
            PersonId = schedule.PersonId,
            Division = db.Caller.DivisionCode,
            Title = file.Title,
            Rhythm = schedule.Rhythm,
            FromDay = from,
            ToDay = to,
            MadeAt = db.Now,
            Sections = [.. file.Sections.Select(ToIssueSection)],
            Docx = AnalysisPaper.Write(file),
            Xlsx = AnalysisBook.Write(file),
        };
        db.Add(issue);
        (schedule.Title, schedule.DueOn, schedule.Halted) = (board.Title, schedule.Rhythm.PeriodContaining(schedule.DueOn).To.AddDays(1), "");
        var notice = new OutsideNotice(Message, "", days.Describe(), issue.Division, EnterpriseId: null, [])
        {
            Path = $"/board-issues/{issue.Id}",
            PostId = schedule.PostId,
            Site = schedule.Site,
        };
        await db.Commit(
            new AuditRecord("board.issue", Board.Type, board.Id, $"生成{schedule.Rhythm.InChinese()}的定时报告：{issue.Title}").Publish(notice),
            ct
        );
        live.Raise(Topic);
        return null;
    }

    private static BoardIssueSection ToIssueSection(AnalysisSection section) =>
        new(section.Heading, section.Answer.Try(out var answer, out var why) ? string.Concat(answer.Words) : $"未能统计：{why.Message}");
}
