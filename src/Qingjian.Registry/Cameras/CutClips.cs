using Qingjian.Platform.Files.Media;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>Cuts the wanted clips out of the rolling recordings, without encoding them anew, and enters them into the evidence log. While the media server
/// or the disk fails, a clip waits for as long as its recording can exist.</summary>
[Job("留存录像")]
internal sealed class CutClips(RegistryDb db, MediaServer media, FileStore files, MainDatabase database, IOptions<CameraOptions> options, LiveSignals live)
    : IRecurringJob
{
    /// <summary>The days over which the size of automatic clips is limited.</summary>
    private const int BudgetDays = 30;
    private const int MaxClipsPerDay = 6;
    private const long MaxClipBytes = 500L << 20;
    private const string NoRecording = "该时段没有录像：当时未接收到视频，或循环录像已被覆盖";

    public Task Run(CancellationToken ct)
    {
        // The last seconds of a recording are not on the disk yet.
        var writtenUntil = db.Now.AddSeconds(-5);
        var waiting = db.CameraClips.Where(c => c.DoneAt == null && c.ToAt <= writtenUntil);
        return db.ProcessEach(waiting.OrderBy(c => c.At), ProcessClip, ct);
    }

    private async Task ProcessClip(CameraClip clip, CancellationToken ct)
    {
        try
        {
            clip.Remark = clip.ToAt < db.Now.AddHours(-options.Value.BufferHours) ? NoRecording : await CheckLimits(clip, ct) ?? await Cut(clip, ct);
            clip.DoneAt = db.Now;
        }
        catch (Exception fault) when (fault is MediaServerException or DiskReserveException)
        {
            clip.Remark = $"尚未截取，稍后自动重试。{fault.Message}";
        }
        if (db.Entry(clip).State == EntityState.Unchanged)
            return;
        await db.Commit(BuildAuditRecord(clip, await FindSource(clip, ct)), ct);
        live.Raise("pictures");
    }

    /// <summary>Null for a time before recording was last switched on, when the address may have been another.</summary>
    private async Task<string?> FindSource(CameraClip clip, CancellationToken ct) =>
        await db.CameraSetups.AsNoTracking().SingleOrDefaultAsync(each => each.Id == clip.CameraId, ct) is { } setup && setup.RecordsSince <= clip.FromAt
            ? setup.RecordedSource()
            : null;

    private static AuditRecord BuildAuditRecord(CameraClip clip, string? source) =>
        clip.FileId is null
            ? new AuditRecord("camera.clip", "camera-clip", clip.Id, $"没有留存{clip.Camera}的录像：{clip.Remark}")
            : new AuditRecord("camera.clip", "camera-clip", clip.Id, $"留存{clip.Camera}{clip.DescribePeriod()}的录像")
                .AttachFile(clip.FileId, clip.Sha256!, clip.Size)
                .AddEvidence(
                    "evidence.add",
                    new
                    {
                        clip.CameraId,
                        clip.Camera,
                        Source = source,
                        clip.OutletId,
                        clip.FromAt,
                        clip.ToAt,
                        clip.Sha256,
                        clip.Reason,
                        clip.AskedBy,
                    }
                );

    private async Task<string?> CheckLimits(CameraClip clip, CancellationToken ct)
    {
        if (clip.Cause == ClipCause.Chosen)
            return null;
        var (day, month) = (BeijingTime.StartOf(BeijingTime.DayOf(clip.At)), db.Now.AddDays(-BudgetDays));
        var nextDay = day.AddDays(1);
        var automaticClips = db.CameraClips.Where(c => c.FileId != null && c.Cause != ClipCause.Chosen);
        // Counted by cause, so that an enterprise cannot use up the day's clips with marks.
        if (await automaticClips.CountAsync(c => c.CameraId == clip.CameraId && c.Cause == clip.Cause && c.At >= day && c.At < nextDay, ct) >= MaxClipsPerDay)
            return $"当天已自动留存 {MaxClipsPerDay} 段同类录像；如仍需该段录像，请及时人工留存";
        var sizes = await automaticClips.Where(c => c.DoneAt >= month).Select(c => c.Size).ToListAsync(ct);
        return sizes.Sum() >= (long)options.Value.ClipGigabytes << 30
            ? $"近 {BudgetDays} 天自动留存的录像已达 {options.Value.ClipGigabytes} GB 上限；请及时人工留存，或请系统管理员调高上限"
            : null;
    }

    /// <summary>Stores the file, if there is a recording, and returns the remark.</summary>
    private async Task<string> Cut(CameraClip clip, CancellationToken ct)
    {
        var path = Camera.PathPrefix + clip.CameraId;
        // Parts are never joined across a gap: the file would look continuous.
        var spans = await media.ListRecordedSpans(path, clip.FromAt, clip.ToAt, ct);
        if (spans.Where(each => each.To - each.From >= TimeSpan.FromSeconds(1)).MaxBy(each => each.To - each.From) is not { } span)
            return NoRecording;
        DiskReserve.EnsureRoom(database.Folder, 0);
        await using var film = new FileStream(
            Path.Combine(database.Folder, "files", $".{NewId.Make()}.part"),
            FileMode.CreateNew,
            FileAccess.ReadWrite,
            FileShare.None,
            1 << 16,
            FileOptions.DeleteOnClose
        );
        if (!await media.WriteClip(path, span, film, ct))
            return NoRecording;
        if (film.Length > MaxClipBytes)
            return $"该段录像超过 {MaxClipBytes >> 20} MB，请分成几段人工留存";
        film.Position = 0;
        var name = $"{clip.Camera} {BeijingTime.ClockOf(span.From):yyyyMMdd-HHmmss}.mp4";
        if (!(await files.Save(film, name, clip.Division, enterpriseId: null, MaxClipBytes, ct)).Try(out var file, out _))
            return "视频服务返回的录像不是 MP4 文件，请人工留存一次";
        var isComplete = (clip.ToAt - clip.FromAt) - (span.To - span.From) < TimeSpan.FromSeconds(2);
        var remark = isComplete ? "" : $"{clip.DescribePeriod()}的录像不完整，留存的是其中最长的连续一段";
        (clip.FileId, clip.Sha256, clip.Size, clip.FromAt, clip.ToAt) = (file.Id, file.Sha256, file.Size, span.From, span.To);
        return remark;
    }
}
