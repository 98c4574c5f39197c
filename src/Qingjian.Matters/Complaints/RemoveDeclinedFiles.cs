using Qingjian.Platform.Files.PublicUpload;

namespace Qingjian.Matters.Complaints;

/// <summary>Removes the files that the public uploaded to a declined complaint after a retention period.</summary>
[Job("删除不予受理的举报所附的文件")]
internal sealed class RemoveDeclinedFiles(MattersDb db, Workflow<Complaint> workflow, PublicUploads strangers, IOptions<PublicUploadOptions> options)
    : IRecurringJob
{
    /// <summary>When files of a complaint were last removed; null if none ever were.</summary>
    public static Task<DateTimeOffset?> FindRemovalTime(MattersDb db, string id, CancellationToken ct) =>
        db.Steps.Where(step => step.ObjectId == id && step.Kind == "complaint.remove-files").MaxAsync(step => (DateTimeOffset?)step.At, ct);

    public async Task Run(CancellationToken ct)
    {
        var cutoff = db.Now.AddDays(-options.Value.DeclinedDays);
        var declined = await db.Set<Complaint>()
            .Where(each => each.State == ComplaintState.Declined && each.RepliedAt <= cutoff)
            .Select(each => new { each.Id, each.FileIds })
            .ToListAsync(ct);
        foreach (var one in declined)
            if (await strangers.ListRemovable(one.FileIds, ct) is { Count: > 0 } ids)
            {
                // The files are released first, so that none is forgotten; those that a complaint still references are kept.
                await strangers.MarkForRemoval(ids, ct);
                await workflow.RunOnEach<DetachFiles, DetachFiles.FileList>([one.Id], entity => entity.RepliedAt <= cutoff ? new(ids) : null, ct);
            }
        await strangers.Sweep(ct);
    }
}

/// <summary>Detaches files from the complaint and records that in its history.</summary>
internal sealed class DetachFiles : EntityAction<Complaint, DetachFiles.FileList>
{
    internal sealed record FileList(IReadOnlyList<string> Ids);

    public override Task<Refusal?> Execute(Complaint entity, FileList request, UnitOfWork work)
    {
        entity.FileIds = [.. entity.FileIds.Except(request.Ids)];
        work.AddHistory($"不予受理后保留期满，删除所附的{request.Ids.Count}个文件");
        return Task.FromResult<Refusal?>(null);
    }
}
