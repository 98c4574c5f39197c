namespace Qingjian.Staff.Examining.Exams;

internal static class ListExams
{
    internal sealed record Row(
        string Id,
        string Title,
        string CourseId,
        ExamAward Award,
        string? SessionId,
        string? MakeUpId,
        IReadOnlyList<ExamPart> Parts,
        double FullScore,
        double PassScore,
        int Minutes,
        DateTimeOffset OpensAt,
        DateTimeOffset ClosesAt,
        ExamState State
    );

    public static readonly ListDefinition<Exam, Row> Definition = new("考试", Permission.ReadPeople, e => e.OpensAt)
    {
        ["title"] = new("考试", 40),
        ["state"] = new("状态"),
        ["opensAt"] = new("开考时间"),
        ["closesAt"] = new("截止时间"),
        ["minutes"] = new("答题时间（分钟）"),
        ["fullScore"] = new("满分"),
        ["passScore"] = new("合格线"),
    };

    public static async Task<Ok<List<Row>>> ListForSession(string id, StaffDb db, CancellationToken ct) =>
        TypedResults.Ok(await db.Exams.Where(e => e.SessionId == id).OrderBy(e => e.OpensAt).Select(Definition.View).ToListAsync(ct));
}
