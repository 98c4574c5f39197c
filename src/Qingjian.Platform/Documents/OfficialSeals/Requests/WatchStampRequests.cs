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
internal sealed class WatchStampRequests(
    PlatformDb db,
    Workflow<StampRequest> workflow,
    Workflow<Countersignature> signatures,
    StampRouting routing,
    PdfConverter converter
) : IRecurringJob, IHandle<StampingChanged>
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(2);
    private const int ConvertedAhead = 20;

    public Task HandleEvent(StampingChanged message, CancellationToken ct) => Tidy(message.Id, ct);

    public async Task Run(CancellationToken ct)
    {
        await Tidy(null, ct);
        // Converts papers in advance, so that the keeper need not wait for LibreOffice. If this fails, the keeper sees the reason when stamping.
        var newest = workflow.All.Where(each => StampRequest.Open.Contains(each.State)).OrderByDescending(each => each.AskedAt).Take(ConvertedAhead);
        await converter.Convert(
            await db.Set<PaperFile>().Where(file => newest.Select(each => each.PaperId).Contains(file.PaperId)).Select(file => file.Docx).ToListAsync(ct),
            ct
        );
    }

    private async Task Tidy(string? about, CancellationToken ct)
    {
        var open = workflow.All.Where(each => StampRequest.Open.Contains(each.State) && (about == null || each.SealId == about || each.OwnerId == about));
        foreach (var seen in await open.ToListAsync(ct))
            if (await routing.Lapsed(seen, ct) is { } why)
                await workflow.RunOnEach<DropStamp, ReasonRequest>([seen.Id], request => new(request.Version, why), ct);
            else if (seen.State != StampRequestState.Refused && await routing.Route(seen, ct))
                await workflow.Amend(
                    [seen.Id],
                    request => request.Version == seen.Version,
                    "route",
                    request =>
                    {
                        request.WaitsFor = seen.WaitsFor;
                        return $"改为{request.Waiting()}";
                    },
                    ct
                );

        var unsigned = signatures.All.Where(each => each.State == CountersignatureState.Waiting && (about == null || each.OwnerId == about));
        foreach (var seen in await unsigned.ToListAsync(ct))
            if (await db.PaperOf(seen.PaperId, ct) is { } paper && await db.Voided(paper, ct) is { } why)
                await signatures.RunOnEach<DropCountersignature, ReasonRequest>([seen.Id], asked => new(asked.Version, why), ct);
    }
}
