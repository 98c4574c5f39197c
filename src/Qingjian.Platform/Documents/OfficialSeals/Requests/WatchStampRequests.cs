using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>Something happened that may end open stamp requests, or route them to other people.</summary>
/// <param name="Id">Id of a seal, or of an entity that owns papers.</param>
[StoredName("StampingChanged")]
public sealed record StampingChanged(string Id);

/// <summary>Keeps open requests up to date: at once upon an event, and on a schedule for changes that raise no event, such as the end of a post.</summary>
[StoredName("WatchStampRequests")]
[Job("整理待办的用印申请")]
internal sealed class WatchStampRequests(PlatformDb db, Workflow<StampRequest> workflow, Workflow<Countersignature> signatures, StampRouting routing)
    : IRecurringJob,
        IHandle<StampingChanged>
{
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(2);

    public Task HandleEvent(StampingChanged message, CancellationToken ct) => RefreshRequests(message.Id, ct);

    public Task Run(CancellationToken ct) => RefreshRequests(sealOrOwnerId: null, ct);

    private async Task RefreshRequests(string? sealOrOwnerId, CancellationToken ct)
    {
        var openRequests = workflow.All.Where(each =>
            StampRequest.OpenStates.Contains(each.State) && (sealOrOwnerId == null || each.SealId == sealOrOwnerId || each.OwnerId == sealOrOwnerId)
        );
        foreach (var snapshot in await openRequests.ToListAsync(ct))
            if (await routing.FindLapseReason(snapshot, ct) is { } why)
                await workflow.RunOnEach<DropStamp, ReasonRequest>([snapshot.Id], request => new(request.Version, why), ct);
            else if (snapshot.State != StampRequestState.Refused && await routing.UpdateWaitsFor(snapshot, ct))
                await workflow.AmendEach(
                    [snapshot.Id],
                    request => request.Version == snapshot.Version,
                    "route",
                    request =>
                    {
                        request.WaitsFor = snapshot.WaitsFor;
                        return $"改为{request.DescribeWaiting()}";
                    },
                    ct
                );

        var unsigned = signatures.All.Where(each => each.State == CountersignatureState.Waiting && (sealOrOwnerId == null || each.OwnerId == sealOrOwnerId));
        foreach (var snapshot in await unsigned.ToListAsync(ct))
            if (await db.FindPaper(snapshot.PaperId, ct) is { } paper && await db.FindVoidReason(paper, ct) is { } why)
                await signatures.RunOnEach<DropCountersignature, ReasonRequest>([snapshot.Id], asked => new(asked.Version, why), ct);
    }
}
