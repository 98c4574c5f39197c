using Qingjian.Staff.Examining.Bank;
using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Training;

namespace Qingjian.Staff.Examining.Sittings;

/// <summary>A paper for its examinee, and once it is handed in for the centre. This is the one way by which a solution reaches an examinee.</summary>
internal static class ShowSitting
{
    /// <summary>Everything that reveals the right answer.</summary>
    internal sealed record Key(string Solution, string Explanation, double? Earned, string Comment);

    internal sealed record Question(ExamQuestionKind Kind, string Stem, IReadOnlyList<string> Options, double Points, string Given, long Turn, Key? Key);

    /// <param name="Now">The server's clock, by which the page counts down.</param>
    internal sealed record View(ListSittings.Row Sitting, long Version, bool Own, DateTimeOffset Now, DateTimeOffset EndsAt, IReadOnlyList<Question> Questions);

    public static async Task<Outcome<View>> Handle([ById<StaffDb>] Sitting sitting, StaffDb db, Candidacy candidacy, CancellationToken ct)
    {
        var (isOwn, isWriting) = (db.Caller.Is(sitting.PersonId), sitting.State == SittingState.Writing);
        var hideSolutions = isWriting || (await candidacy.ListExaminedCourses(ct)).Contains(sitting.CourseId);
        if (!isOwn && (hideSolutions || !Centre.IsRunBy(sitting.CentreDivision, db.Caller)))
            return Refusal.NotFound;
        var drafts = isWriting
            ? await db.DraftAnswers.AsNoTracking().Where(each => each.SittingId == sitting.Id).ToDictionaryAsync(each => each.Place, ct)
            : [];
        var questions = sitting.Questions.Select(
            (q, place) =>
                new Question(
                    q.Kind,
                    q.Stem,
                    q.Options,
                    q.Points,
                    drafts.GetValueOrDefault(place)?.Text ?? q.Given,
                    drafts.GetValueOrDefault(place)?.Turn ?? 0,
                    hideSolutions ? null : new(q.Solution, q.Explanation, q.Earned, q.Comment)
                )
        );
        return new View(ListSittings.ToRow(sitting), sitting.Version, isOwn, db.Now, sitting.EndsAt, [.. questions]);
    }
}
