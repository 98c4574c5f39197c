using Qingjian.Evidence.Notes;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>The public endpoints of the log, by which anybody can verify what we signed. Entries hold ids and digests, no personal data. Only what a checkpoint
/// covers is shown.</summary>
internal static class LogEndpoints
{
    public static void Map(IEndpointRouteBuilder app)
    {
        var log = app.MapGroup("/api/log").WithTags("log").Open();
        log.MapGet("/checkpoint", Checkpoint).Produces<string>(StatusCodes.Status200OK, "text/plain").WithSummary("存证日志最新的检查点");
        log.MapGet("/keys", Keys).Produces<string>(StatusCodes.Status200OK, "text/plain").WithSummary("存证日志的公钥");
        log.MapGet("/entry/{index:long}", Entry).Produces<string>(StatusCodes.Status200OK, "application/json").WithSummary("存证日志的一个条目");
        FindPublished.Map(log);
        KeptCheckpoints.Map(log);
        log.MapGet("/proof/inclusion", Inclusion).WithSummary("一个条目的包含证明");
        log.MapGet("/proof/consistency", Consistency).WithSummary("两个检查点之间的一致性证明");
    }

    private static Outcome<ContentHttpResult> Checkpoint(LocalEvidenceLog evidenceLog, string? tree = null) =>
        CheckHead(evidenceLog, tree, out var head) is { } problem
            ? problem
            : TypedResults.Text(Encoding.UTF8.GetString(head!.Note.Span), "text/plain; charset=utf-8");

    private static ContentHttpResult Keys(LocalEvidenceLog evidenceLog) => TypedResults.Text(evidenceLog.Keys, "text/plain; charset=utf-8");

    private static Outcome<ContentHttpResult> Entry(long index, LocalEvidenceLog evidenceLog)
    {
        if (CheckHead(evidenceLog, tree: null, out var head) is { } problem)
            return problem;
        if (index < 0 || index >= head!.Checkpoint.Size)
            return NoSuchPosition(head!);
        return TypedResults.Text(Encoding.UTF8.GetString(evidenceLog.Current!.Entry(index)), "application/json; charset=utf-8");
    }

    private static Outcome<StableInclusionProof> Inclusion(long index, long size, LocalEvidenceLog evidenceLog, string? tree = null)
    {
        if (CheckHead(evidenceLog, tree, out var head) is { } problem)
            return problem;
        if (index < 0 || index >= size || size > head!.Checkpoint.Size)
            return NoSuchPosition(head!);
        return new StableInclusionProof(index, size, [.. evidenceLog.Current!.Inclusion(index, size, tree).Select(static h => h.ToBase64())]);
    }

    private static Outcome<StableConsistencyProof> Consistency(long old, long @new, LocalEvidenceLog evidenceLog, string? tree = null)
    {
        if (CheckHead(evidenceLog, tree, out var head) is { } problem)
            return problem;
        if (old < 0 || old > @new || @new > head!.Checkpoint.Size)
            return NoSuchPosition(head!);
        return new StableConsistencyProof(old, @new, [.. evidenceLog.Current!.Consistency(old, @new, tree).Select(static h => h.ToBase64())]);
    }

    private static Refusal? CheckHead(LocalEvidenceLog evidenceLog, string? tree, out SignedCheckpoint? head)
    {
        head = null;
        if (tree is not (null or "sha256" or "sm3"))
            return Refusal.Of("log-tree", "校验算法有误，请使用 sha256；启用国密算法后也可使用 sm3。");
        var log = evidenceLog.Current;
        head = log?.Trees.Contains(tree ?? "sha256") == true ? log.Head(tree) : null;
        return head is null ? Refusal.Of("log-closed", "存证日志暂时不可用，请稍后再试。").WithStatus(StatusCodes.Status503ServiceUnavailable) : null;
    }

    private static Refusal NoSuchPosition(SignedCheckpoint head) =>
        Refusal.Of("log-place", $"未找到该位置：日志最新检查点共 {head.Checkpoint.Size} 条，序号从 0 起。").WithStatus(StatusCodes.Status404NotFound);
}
