using System.Linq.Expressions;
using Qingjian.Staff.Examining.Sittings;
using Qingjian.Staff.Training.Sessions;

namespace Qingjian.Staff.Examining.Exams;

/// <summary>我的培训: the caller's upcoming examinations and sessions, and past results.</summary>
internal static class ShowOwnTraining
{
    internal sealed record Result(
        string Id,
        string ExamId,
        string ExamTitle,
        DateTimeOffset BegunAt,
        SittingState State,
        double? Score,
        double FullScore,
        string? PaperId,
        string? Number
    );

    /// <param name="Barred">Why he cannot begin now; null when he can, or has begun.</param>
    /// <param name="OpensIn">Milliseconds until the examination opens, where only the time prevents beginning.</param>
    internal sealed record Chance(string? Barred, double? OpensIn, Result? Sitting);

    internal sealed record View(IReadOnlyList<ListExams.Row> Exams, IReadOnlyList<ListTrainingSessions.Row> Sessions, IReadOnlyList<Result> Results);

    /// <param name="Results">Null unless the caller is the person himself, keeps files or runs training.</param>
    internal sealed record Record(IReadOnlyList<Result>? Results);

    private static readonly Expression<Func<Sitting, Result>> AsResult = s => new Result(
        s.Id,
        s.ExamId,
        s.ExamTitle,
        s.BegunAt,
        s.State,
        s.Score,
        s.FullScore,
        s.PaperId,
        s.Number
    );

    public static async Task<Ok<View>> Handle(StaffDb db, Candidacy candidacy, CancellationToken ct)
    {
        var person = db.Caller.PersonId;
        var sessions = db.TrainingSessions.Where(s => s.TrainerId == person || db.Enrolments.Any(each => each.SessionId == s.Id && each.PersonId == person));
        return TypedResults.Ok(
            new View(
                [.. (await candidacy.ListOpenExams(ct)).Where(each => !each.Begun).Select(each => ListExams.Definition.ApplyView(each.Exam))],
                await sessions.OrderByDescending(s => s.StartsAt).Select(ListTrainingSessions.Definition.View).ToListAsync(ct),
                await candidacy.Sittings.OrderByDescending(s => s.BegunAt).Select(AsResult).ToListAsync(ct)
            )
        );
    }

    /// <summary>A person's results for the person's page, in whichever post the examinations were sat.</summary>
    public static async Task<Outcome<Record>> ListPersonResults(string id, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        if (await personnel.Find(id, ct) is null)
            return Refusal.NotFound;
        var maySeeResults = db.Caller.Is(id) || db.Caller.May(Permission.KeepStaffFiles) || db.Caller.May(Permission.RunTraining);
        var sittings = db.Sittings.IgnoreQueryFilters().Where(s => s.PersonId == id).OrderByDescending(s => s.BegunAt);
        return new Record(maySeeResults ? await sittings.Select(AsResult).ToListAsync(ct) : null);
    }

    public static async Task<Outcome<Chance>> ShowOwnStatus([ById<StaffDb>] Exam exam, StaffDb db, Candidacy candidacy, CancellationToken ct)
    {
        if (await candidacy.Sittings.Where(s => s.ExamId == exam.Id).Select(AsResult).FirstOrDefaultAsync(ct) is { } result)
            return new Chance(Barred: null, OpensIn: null, result);
        var (refusal, now) = (await candidacy.Guard(exam, ct), db.Now);
        var isBeforeOpening = refusal is null && exam.State == ExamState.Open && now < exam.OpensAt;
        return new Chance(
            (refusal ?? BeginSitting.CheckOpen(exam, now))?.Message,
            isBeforeOpening ? (exam.OpensAt - now).TotalMilliseconds : null,
            Sitting: null
        );
    }
}
