using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Those who found it have looked into it already. The approval of their visit is its initial review.</summary>
internal sealed class InspectedAtOnce(ClueRegister register) : EntityAction<Clue, InspectedAtOnce.By>
{
    internal sealed record By(FieldTask Task);

    public override async Task<Refusal?> Execute(Clue entity, By request, UnitOfWork work)
    {
        entity.TaskId = request.Task.Id;
        entity.Review("已当场检查，同意补办审批手续。", work);
        await register.Make(entity, $"{entity.Opinion}\n任务{request.Task.Number}。", work);
        return null;
    }
}
