using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>The officers who found the clue have already inspected it. The approval of their visit serves as its initial review.</summary>
internal sealed class InspectedAtOnce(ClueRegister register) : EntityAction<Clue, InspectedAtOnce.By>
{
    internal sealed record By(FieldTask Task);

    public override async Task<Refusal?> Execute(Clue entity, By request, UnitOfWork work)
    {
        entity.TaskId = request.Task.Id;
        entity.RecordReview("已当场检查，同意补办审批手续。", work);
        await register.IssueForm(entity, $"{entity.Opinion}\n任务{request.Task.Number}。", work);
        return null;
    }
}
