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
        complaints.MapGet("/{code}", Look).Open().AtMost(300, "查询得太频繁，请过一会儿再查。").WithSummary("凭查询码查看投诉举报的进度");
        complaints
            .MapPost("/{code}/files", Add)
            .Open()
            .DisableAntiforgery()
            .AtMost(SendComplaint.MaxAnHour * MaxFiles, "这个网络一小时内上传的文件太多，请稍后再传。")
            .WithMetadata(new FileSizeLimit(FileKinds.Max))
            .WithSummary("凭查询码补充投诉举报的附件");
        complaints.MapPost("/{code}/rate", Rate).Open().WithSummary("凭查询码评价答复");
    }

    private static Task<Complaint?> Find(IServiceProvider system, string code, CancellationToken ct)
    {
        var typed = CodeText.Normalise(code, out _);
        return system.GetRequiredService<MattersDb>().Set<Complaint>().SingleOrDefaultAsync(each => each.Code == typed, ct);
    }

    private static async Task<Outcome<Followed>> Look(string code, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var system = scope.ServiceProvider;
        if (await Find(system, code, ct) is not { } found)
            return Refusal.NotFound;
        var db = system.GetRequiredService<MattersDb>();
        var receive = system.GetRequiredService<ReceiveComplaint>();
        var clue = found.ClueId is { } id ? await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) : null;
        var reward = await db.Set<Reward>()
            .AsNoTracking()
            .SingleOrDefaultAsync(each => each.ComplaintId == found.Id && (each.State == RewardState.Approved || each.State == RewardState.Paid), ct);
        return new Followed(
                found.Number,
                found.Kind,
                found.Place,
                found.State,
                (await receive.DeskOf(found.Division, ct))?.Name ?? "",
                found.ReceivedAt,
                found.AcceptBy,
                found.AcceptedAt,
                clue?.FindingsAt is not null,
                found.CloseBy,
                found.ExtendedFor,
                found.ForwardedTo,
                found.Reply,
                found.RepliedAt,
                receive.AppealBy(found),
                found.Appeals,
                found.Satisfaction,
                found.FileIds.Count,
                reward is null ? null : new(reward.Amount, reward.State, reward.State == RewardState.Approved ? reward.PayCode : null, reward.ClaimBy!.Value),
                await RemoveDeclinedFiles.When(db, found.Id, ct)
            );
    }

    private static async Task<Outcome<int>> Add(
        string code,
        IFormFile file,
        PublicUploads strangers,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        await using var scope = scopes.AsSystem();
        var system = scope.ServiceProvider;
        if (await Find(system, code, ct) is not { } found)
            return Refusal.NotFound;
        if (found.FileIds.Count >= MaxFiles)
            return Refusal.Of("complaint-files", $"一件投诉最多附{MaxFiles}个文件。");
        // All checks that can refuse run before the file is stored.
        var workflow = system.GetRequiredService<Workflow<Complaint>>();
        if ((Unwanted(file.ContentType) ?? await workflow.StateRefusal<AddToComplaint>(found, ct)) is { } said)
            return said;
        await using var content = file.OpenReadStream();
        var name = InformantFiles.PlainName(file.FileName, found.FileIds.Count);
        var saved = await system.GetRequiredService<FileStore>().Save(content, name, found.Division, null, FileKinds.Max, Unwanted, ct);
        if (!saved.Try(out var kept, out var why))
            return why;
        var added = false;
        await strangers.Note(kept, CancellationToken.None);
        try
        {
            // The upload is completed even if the sender has disconnected.
            await system.GetRequiredService<InformantFiles>().Seal(kept, found.FileIds.Count, CancellationToken.None);
            if (await workflow.Run<AddToComplaint, AddToComplaint.Further>(found, new(kept.Id, file.FileName), CancellationToken.None) is { } refused)
                return refused;
            added = true;
            return found.FileIds.Count;
        }
        finally
        {
            if (!added)
                await strangers.GiveUp([kept.Id], CancellationToken.None);
        }
    }

    private static Refusal? Unwanted(string type) =>
        type.Split('/')[0] is "image" or "video" ? null : Refusal.Of("complaint-file-kind", "只能附照片或者录像。");

    private static async Task<Refusal?> Rate(
        string code,
        RateReply.Request request,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        await using var scope = scopes.AsSystem();
        if (await Find(scope.ServiceProvider, code, ct) is not { } found)
            return Refusal.NotFound;
        return await scope.ServiceProvider.GetRequiredService<Workflow<Complaint>>().Run<RateReply, RateReply.Request>(found, request, ct);
    }
}
