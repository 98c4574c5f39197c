using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>指定盖章人 for one paper, where the keepers are away or may not read it.</summary>
internal sealed class NameStampStandIn(StampRouting routing) : EntityAction<StampRequest, NameStampStandIn.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("盖章人", Code = "stand-in", Hint = "保管人不在，或因保密不能查看该文书时，由其代为盖章。")] string PersonId
    ) : IRequest;

    public override Task<Refusal?> Guard(StampRequest entity, UnitOfWork work) =>
        Task.FromResult(entity.IsManagedBy(work.Caller) ? null : Refusal.OfCaller("not-own-seal", "这是上级机关的印章，盖章人由该机关的负责人指定。"));

    public override async Task<Refusal?> Execute(StampRequest entity, Request request, UnitOfWork work)
    {
        entity.StandInId = request.PersonId;
        await routing.UpdateWaitsFor(entity, work.Cancellation);
        if (entity.WaitsFor.FirstOrDefault(each => each.Id == request.PersonId) is not { } standIn)
            return Refusal.OfField("stand-in", "personId", "盖章人须是能查看该文书的在岗人员，并且不是批准人。请另选一人。");
        work.AddHistory($"指定{standIn.Name}为这份文书盖章");
        return null;
    }
}
