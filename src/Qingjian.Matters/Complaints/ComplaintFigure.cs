using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>The figures by which complaints are counted. The monthly table, the rates and the list's filter use the same conditions.</summary>
internal enum ComplaintFigure
{
    [Label("已受理")]
    Accepted,

    /// <summary>Includes complaints that were declined or forwarded to another authority.</summary>
    [Label("已办结")]
    Replied,

    [Label("按期办结")]
    InTime,

    /// <summary>Answered late, or not yet although the day has passed.</summary>
    [Label("逾期")]
    Overdue,

    [Label("已核查")]
    Looked,

    [Label("属实")]
    Proved,
}

/// <summary>The condition of each figure.</summary>
internal static class ComplaintFigures
{
    /// <summary>The reply decides whether a complaint is true; until there is a reply, the result of the visit does.</summary>
    public static IQueryable<Complaint> WhereFigure(this IQueryable<Complaint> rows, ComplaintFigure? figure, MattersDb db)
    {
        var (now, cluesWithFindings) = (db.Now, db.Clues.Where(clue => clue.Findings != null));
        return figure switch
        {
            ComplaintFigure.Accepted => rows.Where(one => one.AcceptedAt != null || one.State == ComplaintState.Replied),
            ComplaintFigure.Replied => rows.Where(one => one.RepliedAt != null || one.ImportedOn != null),
            ComplaintFigure.InTime => rows.Where(one => one.RepliedAt <= one.DueAt),
            ComplaintFigure.Overdue => rows.Where(one => one.RepliedAt > one.DueAt || (one.RepliedAt == null && one.DueAt < now)),
            ComplaintFigure.Looked => rows.Where(one => one.Proved != null || cluesWithFindings.Any(clue => clue.Id == one.ClueId)),
            ComplaintFigure.Proved => rows.Where(one =>
                one.Proved == true || (one.Proved == null && cluesWithFindings.Any(clue => clue.Id == one.ClueId && clue.State != ClueState.Unfounded))
            ),
            _ => rows,
        };
    }
}
