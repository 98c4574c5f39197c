namespace Qingjian.Matters.Command.Sessions;

/// <summary>Removes a wrongly written remark or decision from the draft; the history keeps its text.</summary>
internal sealed class StrikeLine : EntityAction<JointSession, StrikeLine.Request>
{
    internal sealed record Request(long Version, string LineId) : IRequest;

    public override Task<Refusal?> Execute(JointSession entity, Request request, UnitOfWork work)
    {
        var text = entity.Remarks.FirstOrDefault(each => each.Id == request.LineId)?.Text
            ?? entity.Motions.FirstOrDefault(each => each.Id == request.LineId)?.Text;
        if (text is null)
            return Task.FromResult<Refusal?>(Refusal.Of("session-line", "未找到该条记录，请刷新后查看。"));
        entity.Remarks = [.. entity.Remarks.Where(each => each.Id != request.LineId)];
        entity.Motions = [.. entity.Motions.Where(each => each.Id != request.LineId)];
        entity.UpdateGuests();
        work.AddHistory("删去一条").WithReason(text);
        return Task.FromResult<Refusal?>(null);
    }
}
