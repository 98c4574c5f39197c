using Qingjian.Matters.Complaints.Rewards;
using Qingjian.Platform.Files.PublicUpload;

namespace Qingjian.Matters.Complaints;

/// <summary>What the informant can do with his code: read the progress of his complaint, add pictures and videos, and rate the reply.</summary>
internal static class FollowComplaint
{
    /// <summary>Pictures and films of one complaint.</summary>
    private const int MaxFiles = 9;

    /// <param name="Seen">Officers have been there.</param>
    /// <param name="ReviewBy">Last day to ask for 复查, after that for 复核.</param>
    /// <param name="Reward">The reward that the informant may collect; null for none.</param>
    internal sealed record Followed(
        string Number,
        Nuisance Kind,
        string Place,
        ComplaintState State,
        string Desk,
        DateTimeOffset ReceivedAt,
        DateTimeOffset AcceptBy,
        DateTimeOffset? AcceptedAt,
        bool Seen,
        DateTimeOffset? CloseBy,
        string? ExtendedFor,
        string? ForwardedTo,
        string? Reply,
        DateTimeOffset? RepliedAt,
        DateOnly? ReviewBy,
        IReadOnlyList<Appeal> Appeals,
        Satisfaction? Satisfaction,
        int Files,
        RewardNotice? Reward,
        DateTimeOffset? FilesRemovedAt
    );

    /// <param name="PayCode">Whoever brings it is paid, without a name.</param>
    internal sealed record RewardNotice(Money Amount, RewardState State, string? PayCode, DateOnly ClaimBy);

    public static void Map(RouteGroupBuilder complaints)
    {
        complaints.MapGet("/{code}", ReadProgress).Open().LimitPerHour(300, "查询过于频繁，请稍后再查。").WithSummary("凭查询码查看投诉举报的进度");
        complaints
            .MapPost("/{code}/files", Add)
            .Open()
            .DisableAntiforgery()
            .LimitPerHour(SendComplaint.MaxPerHour * MaxFiles, "该网络一小时内上传的文件过多，请稍后再传。")
            .WithMetadata(new FileSizeLimit(FileKinds.MaxBytes))
            .WithSummary("凭查询码补充投诉举报的附件");
        complaints.MapPost("/{code}/rate", Rate).Open().WithSummary("凭查询码评价答复");
    }

    private static Task<Complaint?> Find(IServiceProvider system, string code, CancellationToken ct)
    {
        var typed = CodeText.Normalise(code, out _);
        return system.GetRequiredService<MattersDb>().Set<Complaint>().SingleOrDefaultAsync(each => each.Code == typed, ct);
    }

    private static async Task<Outcome<Followed>> ReadProgress(string code, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var system = scope.ServiceProvider;
        if (await Find(system, code, ct) is not { } complaint)
            return Refusal.NotFound;
        var db = system.GetRequiredService<MattersDb>();
        var receive = system.GetRequiredService<ReceiveComplaint>();
        var clue = complaint.ClueId is { } id ? await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) : null;
        var reward = await db.Set<Reward>()
            .AsNoTracking()
            .SingleOrDefaultAsync(each => each.ComplaintId == complaint.Id && (each.State == RewardState.Approved || each.State == RewardState.Paid), ct);
        return new Followed(
            complaint.Number,
            complaint.Kind,
            complaint.Place,
            complaint.State,
            (await receive.FindDesk(complaint.Division, ct))?.Name ?? "",
            complaint.ReceivedAt,
            complaint.AcceptBy,
            complaint.AcceptedAt,
            clue?.FindingsAt is not null,
            complaint.CloseBy,
            complaint.ExtendedFor,
            complaint.ForwardedTo,
            complaint.Reply,
            complaint.RepliedAt,
            receive.AppealBy(complaint),
            complaint.Appeals,
            complaint.Satisfaction,
            complaint.FileIds.Count,
            reward is null ? null : new(reward.Amount, reward.State, reward.State == RewardState.Approved ? reward.PayCode : null, reward.ClaimBy!.Value),
            await RemoveDeclinedFiles.FindRemovalTime(db, complaint.Id, ct)
        );
    }

    private static async Task<Outcome<int>> Add(string code, IFormFile file, PublicUploads strangers, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var system = scope.ServiceProvider;
        if (await Find(system, code, ct) is not { } found)
            return Refusal.NotFound;
        if (found.FileIds.Count >= MaxFiles)
            return Refusal.Of("complaint-files", $"一件投诉最多附{MaxFiles}个文件。");
        // All checks that can refuse run before the file is stored.
        var workflow = system.GetRequiredService<Workflow<Complaint>>();
        if ((CheckFileType(file.ContentType) ?? await workflow.StateRefusal<AddToComplaint>(found, ct)) is { } refusal)
            return refusal;
        await using var content = file.OpenReadStream();
        var name = InformantFiles.PlainName(file.FileName, found.FileIds.Count);
        var saved = await system.GetRequiredService<FileStore>().Save(content, name, found.Division, enterpriseId: null, FileKinds.MaxBytes, CheckFileType, ct);
        if (!saved.Try(out var storedFile, out var why))
            return why;
        var added = false;
        await strangers.Note(storedFile, CancellationToken.None);
        try
        {
            // The upload is completed even if the sender has disconnected.
            await system.GetRequiredService<InformantFiles>().Seal(storedFile, found.FileIds.Count, CancellationToken.None);
            if (await workflow.Run<AddToComplaint, AddToComplaint.Further>(found, new(storedFile.Id, file.FileName), CancellationToken.None) is { } refused)
                return refused;
            added = true;
            return found.FileIds.Count;
        }
        finally
        {
            if (!added)
                await strangers.MarkForRemoval([storedFile.Id], CancellationToken.None);
        }
    }

    private static Refusal? CheckFileType(string type) =>
        type.Split('/')[0] is "image" or "video" ? null : Refusal.Of("complaint-file-kind", "只能附照片或录像。");

    private static async Task<Refusal?> Rate(string code, RateReply.Request request, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        if (await Find(scope.ServiceProvider, code, ct) is not { } complaint)
            return Refusal.NotFound;
        return await scope.ServiceProvider.GetRequiredService<Workflow<Complaint>>().Run<RateReply, RateReply.Request>(complaint, request, ct);
    }
}
