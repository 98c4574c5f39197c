namespace Qingjian.Staff.Examining.Sittings;

/// <summary>阅卷: points for each case analysis.</summary>
internal sealed class MarkSitting(Grading grading, Markers markers) : EntityAction<Sitting, MarkSitting.Request>
{
    internal sealed record Mark(int Place, double Points, string? Comment = null);

    internal sealed record Request(long Version, IReadOnlyList<Mark> Marks) : IRequest;

    public override Task<Refusal?> Guard(Sitting entity, UnitOfWork work) => markers.Guard(entity, work);

    public override async Task<Refusal?> Execute(Sitting entity, Request request, UnitOfWork work)
    {
        var questions = entity.Questions.ToList();
        foreach (var (place, question) in entity.Questions.Index().Where(each => each.Item.Earned is null))
        {
            var mark = request.Marks.FirstOrDefault(each => each?.Place == place);
            if (mark is null || !question.IsValidScore(mark.Points))
                return Refusal.OfField("sitting-points", $"points{place}", $"请为第{place + 1}题评分：0到{question.Points}分，以0.5分为单位。");
            if (mark.Comment?.Length > 500)
                return Refusal.OfField("sitting-comment", $"comment{place}", $"第{place + 1}题的评语不超过500个字。");
            questions[place] = question with { Earned = mark.Points, Comment = UserInput.Text(mark.Comment) };
        }
        entity.Questions = questions;
        await grading.SettleResult(entity, work);
        return null;
    }
}
