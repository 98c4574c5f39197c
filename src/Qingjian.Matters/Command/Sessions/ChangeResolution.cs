namespace Qingjian.Matters.Command.Sessions;

internal sealed class ChangeResolution(Attendees attendees) : EntityAction<Resolution, ChangeResolution.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("负责人")] string OwnerId,
        [FormField("完成期限")] DateOnly DueOn,
        [FormField("理由", MaxLength = 500)] string Reason
    ) : IRequest, IHasReason;

    public override async Task<Refusal?> Execute(Resolution entity, Request request, UnitOfWork work)
    {
        if (!(await attendees.ValidateOwner(request.OwnerId, request.DueOn, work.Cancellation)).Try(out var owner, out var why))
            return why;
        work.AddHistory($"改由{owner.Name}在{BeijingTime.InChinese(request.DueOn)}前完成（原为{entity.Owner}，{BeijingTime.InChinese(entity.DueOn)}）");
        (entity.OwnerId, entity.Owner, entity.OwnerPost, entity.DueOn) = (owner.PersonId, $"{owner.Name}（{owner.Unit}）", owner.Post!, request.DueOn);
        entity.Guests = NameList.Of([.. NameList.Split(entity.Guests), owner.PersonId]);
        return null;
    }
}
