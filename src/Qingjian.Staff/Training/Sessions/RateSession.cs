namespace Qingjian.Staff.Training.Sessions;

/// <summary>评价: once, by somebody who attended. The history says that he rated, not how.</summary>
internal sealed class RateSession(StaffDb db) : EntityAction<TrainingSession, RateSession.Request>
{
    internal sealed record Request(long Version, int Content, int Trainer, int Use, string? Remark = null) : IRequest;

    public override async Task<Refusal?> Guard(TrainingSession entity, UnitOfWork work) =>
        await Enrolment.FindOwn(db, entity.Id, work.Cancellation) is { Present: true, Feedback: null }
            ? null
            : Refusal.OfCaller("training-rater", "到场的学员可以评价一次。");

    public override async Task<Refusal?> Execute(TrainingSession entity, Request request, UnitOfWork work)
    {
        foreach (var (field, mark) in new[] { ("content", request.Content), ("trainer", request.Trainer), ("use", request.Use) })
            if (mark is < 1 or > 5)
                return Refusal.OfField("training-mark", field, "请打1到5颗星。");
        var remark = UserInput.Text(request.Remark);
        if (remark.Length > 500)
            return Refusal.OfField("training-remark", "remark", $"意见建议不超过500个字，现为{remark.Length}个字。");
        (await Enrolment.FindOwn(db, entity.Id, work.Cancellation))!.Feedback = new(request.Content, request.Trainer, request.Use, remark);
        return null;
    }
}
