using Qingjian.Staff.Examining.Bank;
using Qingjian.Staff.Examining.Sittings;

namespace Qingjian.Staff.Examining.Exams;

/// <summary>安排补考: the same rule and new papers, for those who failed or stayed away.</summary>
internal sealed class SetMakeUp(StaffDb db, Banks banks) : EntityAction<Exam, SetMakeUp.Request>
{
    internal sealed record Request(long Version, [FormField("开考时间")] DateTimeOffset OpensAt, [FormField("截止时间")] DateTimeOffset ClosesAt) : IRequest;

    public override Task<bool> IsOffered(Exam entity, UnitOfWork work) => Task.FromResult(entity.MakeUpId is null);

    public override async Task<Refusal?> Guard(Exam entity, UnitOfWork work) =>
        entity.MakeUpId is not null ? Refusal.Of("exam-made-up", "已经安排过补考；如需再次补考，请在该次补考结束后安排。")
        : await db.Sittings.CountAsync(s => s.ExamId == entity.Id && s.State == SittingState.Marking, work.Cancellation) is > 0 and var waiting
            ? Refusal.Of("exam-unmarked", $"还有{waiting}份答卷未批阅完毕，请先阅卷。")
        : null;

    public override async Task<Refusal?> Execute(Exam entity, Request request, UnitOfWork work)
    {
        if (
            (
                Exam.CheckTimes(request.OpensAt, request.ClosesAt, entity.Minutes, work.Now)
                ?? await banks.CheckEnoughQuestions(entity.CourseId, entity.Parts, work.Cancellation)
            ) is
            { } why
        )
            return why;
        var earlierExams = await db
            .Exams.Where(each => each.FirstId == entity.FirstId)
            .Select(each => new { each.Id, each.Title })
            .ToListAsync(work.Cancellation);
        var originalTitle = earlierExams.Single(each => each.Id == entity.FirstId).Title;
        var makeUp = new Exam
        {
            Id = NewId.Make(),
            Division = entity.Division,
            Guests = entity.Guests,
            Title = earlierExams.Count == 1 ? $"{originalTitle}（补考）" : $"{originalTitle}（第{earlierExams.Count}次补考）",
            CourseId = entity.CourseId,
            Award = entity.Award,
            SessionId = entity.SessionId,
            FirstId = entity.FirstId,
            Parts = entity.Parts,
            FullScore = entity.FullScore,
            PassScore = entity.PassScore,
            Minutes = entity.Minutes,
            OpensAt = request.OpensAt,
            ClosesAt = request.ClosesAt,
            SetById = work.Caller.PersonId,
        };
        entity.MakeUpId = makeUp.Id;
        work.Create(makeUp, "set", "发布补考").LinkTo($"/exams/{makeUp.Id}");
        return null;
    }
}
