namespace Qingjian.Staff.Examining.Bank;

/// <summary>Analyses the questions of a course over all its marked papers. A question whose wording or solution was changed counts only the attempts at its
/// current version.</summary>
internal static class AnalyseBank
{
    internal sealed record Item(string Id, ExamQuestionKind Kind, string Stem, int Attempts, double? Difficulty, double? Discrimination);

    /// <param name="Least">Attempts below which a question has no measures.</param>
    internal sealed record View(string Course, int Papers, int Least, IReadOnlyList<Item> Questions);

    public static async Task<Outcome<View>> Handle(string id, StaffDb db, Banks banks, CancellationToken ct)
    {
        if (await (await banks.QueryCourses(ct)).FirstOrDefaultAsync(each => each.Id == id, ct) is not { } course)
            return Refusal.NotFound;
        var bank = await db.ExamQuestions.AsNoTracking().Where(q => q.CourseId == id).OrderBy(q => q.EnteredAt).ThenBy(q => q.Id).ToListAsync(ct);
        var (attemptsByQuestion, papers) = (bank.ToDictionary(q => q.Id, q => (Question: q, Attempts: new List<Attempt>())), 0);
        await foreach (var sitting in db.Sittings.AsNoTracking().Where(s => s.CourseId == id && s.Score != null).AsAsyncEnumerable().WithCancellation(ct))
        {
            papers++;
            foreach (var satQuestion in sitting.Questions)
                if (attemptsByQuestion.TryGetValue(satQuestion.QuestionId, out var current) && satQuestion.IsSameAs(current.Question))
                    current.Attempts.Add(new(sitting.Score!.Value / sitting.FullScore, satQuestion.Earned!.Value / satQuestion.Points));
        }
        var items =
            from q in bank
            let attempts = attemptsByQuestion[q.Id].Attempts
            select new Item(q.Id, q.Kind, q.Stem, attempts.Count, ItemMeasures.MeasureDifficulty(attempts), ItemMeasures.MeasureDiscrimination(attempts));
        return new View(course.Title, papers, ItemMeasures.MinAttempts, [.. items]);
    }
}
