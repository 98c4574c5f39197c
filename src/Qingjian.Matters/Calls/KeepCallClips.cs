using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Files.Media;

namespace Qingjian.Matters.Calls;

/// <summary>Copies the recording around each mark into the file store and the evidence log. While the media server is unreachable, a mark is retried for as
/// long as the server retains the recording.</summary>
[Job("留存视频连线的片段")]
internal sealed class KeepCallClips(MattersDb db, Workflow<FieldTask> workflow, VideoCalls calls, MediaServer media, FileStore files) : IRecurringJob
{
    // The media server writes its recording once a second.
    private static readonly TimeSpan WriteDelay = TimeSpan.FromSeconds(3),
        RecordingRetention = TimeSpan.FromDays(1);

    private sealed record Piece(StoredFile File, RecordedSpan Span, MediaFacts? Facts);

    public Task Run(CancellationToken ct)
    {
        var due = db.Now - CallMark.ClipAfter - WriteDelay;
        var waiting = db.Set<CallMark>().Where(mark => mark.CutAt == null && mark.At <= due);
        return db.ProcessEach(waiting.OrderBy(mark => mark.At), CutAndStore, ct);
    }

    private async Task CutAndStore(CallMark mark, CancellationToken ct)
    {
        var task = await db.Tasks.IgnoreQueryFilters().SingleAsync(each => each.Id == mark.TaskId, ct);
        List<Piece> pieces;
        try
        {
            pieces = await CutClips(task, mark, ct);
        }
        catch (Exception fault) when (db.Now - mark.At > RecordingRetention && !ct.IsCancellationRequested)
        {
            await SaveClips(task, mark, [], $"一天内未能提取录像。{(fault is MediaServerException or DiskReserveException ? fault.Message : "")}", ct);
            return;
        }
        catch (MediaServerException)
        {
            return;
        }
        await SaveClips(task, mark, pieces, DescribeFault(mark, pieces), ct);
    }

    private async Task<List<Piece>> CutClips(FieldTask task, CallMark mark, CancellationToken ct)
    {
        var (path, pieces) = (VideoCall.FieldPath(mark.CallId), new List<Piece>());
        foreach (var span in await media.ListRecordedSpans(path, mark.At - CallMark.ClipBefore, mark.At + CallMark.ClipAfter, ct))
        {
            await using var content = TemporaryFile.Open();
            if (!await media.WriteClip(path, span, content, ct) || content.Length == 0)
                continue;
            content.Position = 0;
            var name = FormattableString.Invariant($"视频连线-{BeijingTime.ClockOf(span.From):yyyyMMdd-HHmmss}.mp4");
            if (!(await files.SaveEvidence(content, name, task.Division, sha256: null, ct)).Try(out var file, out var why))
                throw new MediaServerException(why.Message);
            pieces.Add(new(file, span, files.Examine(file).Try(out var facts, out _) ? facts : null));
        }
        return pieces;
    }

    private static string? DescribeFault(CallMark mark, List<Piece> pieces) =>
        pieces.Count == 0 ? "标记前后未录到内容，未保存片段。"
        : pieces.Exists(piece => piece.Facts is null) ? "部分片段不完整，可能无法播放。"
        : pieces.TrueForAll(piece => piece.Facts!.Width is null) ? "只录到声音，没有画面。请用手机另行拍摄。"
        : !pieces.Exists(piece => piece.Span.From <= mark.At && mark.At <= piece.Span.To + WriteDelay) ? "标记时信号中断，仅保存了前后的片段。"
        : pieces.Count > 1 ? $"录像不连续，分为{pieces.Count}段。"
        : null;

    private async Task SaveClips(FieldTask task, CallMark mark, List<Piece> pieces, string? fault, CancellationToken ct)
    {
        (mark.CutAt, mark.Fault) = (db.Now, fault);
        var work = workflow.BeginChange(task, "video-clip", pieces.Count > 0 ? "留存视频连线的片段" : "视频连线的片段未能留存", ct).WithReason(fault);
        foreach (var (file, span, _) in pieces)
        {
            var clip = new CallClip
            {
                Id = NewId.Make(),
                MarkId = mark.Id,
                TaskId = task.Id,
                FileId = file.Id,
                Sha256 = file.Sha256,
                Name = file.Name,
                FromAt = span.From,
                ToAt = span.To,
            };
            db.Add(clip);
            work.Audit.AttachFile(file.Id, file.Sha256, file.Size).AddEvidence("evidence.add", clip);
        }
        await calls.SaveChange(task, work);
    }
}
