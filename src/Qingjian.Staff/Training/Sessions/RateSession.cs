namespace Qingjian.Staff.Training.Sessions;

/// <summary>评价: once, by somebody who was there. The time line says that he rated, not how.</summary>
internal sealed class RateSession(StaffDb db) : ActOn<TrainingSession, RateSession.Request>
{
    internal sealed record Request(long Version, int Content, int Trainer, int Use, string? Remark = null) : IAsk;

    public override async Task<Refusal?> Not(TrainingSession entity, Work work) =>
        await Enrolment.Own(db, entity.Id, work.Cancellation) is { Present: true, Feedback: null }
            ? null
            : Refusal.OfCaller("training-rater", "到场的学员可以评价一次。");

    public override async Task<Refusal?> Do(TrainingSession entity, Request ask, Work work)
    {
        foreach (var (field, mark) in new[] { ("content", ask.Content), ("trainer", ask.Trainer), ("use", ask.Use) })
            if (mark is < 1 or > 5)
                return Refusal.OfField("training-mark", field, "请打1到5颗星。");
        var remark = Typed.Text(ask.Remark);
        if (remark.Length > 500)
            return Refusal.OfField("training-remark", "remark", $"意见建议不超过500个字，现为{remark.Length}个字。");
        (await Enrolment.Own(db, entity.Id, work.Cancellation))!.Feedback = new(ask.Content, ask.Trainer, ask.Use, remark);
        return null;
    }
}
