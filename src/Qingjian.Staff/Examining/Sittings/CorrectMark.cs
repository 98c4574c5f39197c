namespace Qingjian.Staff.Examining.Sittings;

/// <summary>更正评分: corrects the points of one question, and updates the result, the certificate and the qualification accordingly.</summary>
internal sealed class CorrectMark(Grading grading, Markers markers) : EntityAction<Sitting, CorrectMark.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("题号")] int Question,
        [FormField("应得的分数", Hint = "以0.5分为单位。")] double Points,
        [FormField("更正的理由", MaxLength = 300, Hint = "考生可见。如由合格改为不合格，证书随即作废，资格随即撤销。")] string Reason
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Guard(Sitting entity, UnitOfWork work) => markers.Guard(entity, work);

    public override async Task<Refusal?> Execute(Sitting entity, Request request, UnitOfWork work)
    {
        var (place, oldScore) = (request.Question - 1, entity.Score);
        if (entity.Questions.ElementAtOrDefault(place) is not { } question)
            return Refusal.OfField("sitting-question", "question", $"该答卷共{entity.Length}题，请核对题号。");
        if (!question.IsValidScore(request.Points) || request.Points == question.Earned)
            return Refusal.OfField("sitting-corrected", "points", $"该题满分{question.Points}分，现为{question.Earned}分，请填写另一个分数，以0.5分为单位。");
        var corrected = question with
        {
            Earned = request.Points,
            Comment = $"{question.Comment}\n评分由{question.Earned}分更正为{request.Points}分：{UserInput.Text(request.Reason)}".Trim(),
        };
        entity.Questions = [.. entity.Questions.Select((each, at) => at == place ? corrected : each)];
        await grading.SettleResult(entity, work);
        work.AddHistory($"更正评分，总分由{oldScore}分改为{entity.Score}分")
            .AddEvidenceDetail(
                new
                {
                    request.Question,
                    From = question.Earned,
                    To = request.Points,
                }
            );
        return null;
    }
}
