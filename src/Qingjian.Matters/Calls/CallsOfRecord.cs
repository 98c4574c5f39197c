using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Matters.Calls;

/// <summary>The clips of a visit go into the bundle of its record, withdrawn ones with their reason.</summary>
internal sealed class CallsOfRecord(MattersDb db) : IRecordAnnexSource
{
    public async Task<RecordAnnex> LoadAnnex(Inspection record, CancellationToken ct)
    {
        var clips = await (
            from clip in db.Set<CallClip>().AsNoTracking()
            join mark in db.Set<CallMark>() on clip.MarkId equals mark.Id
            join call in db.Set<VideoCall>() on mark.CallId equals call.Id
            where clip.TaskId == record.TaskId
            orderby clip.FromAt
            select new
            {
                clip,
                mark,
                call.PersonName,
            }
        ).ToListAsync(ct);
        return new([], clips.ConvertAll(each => each.clip.FileId), []) { Notes = clips.ConvertAll(each => NoteOf(each.clip, each.mark, each.PersonName)) };
    }

    private static BundleNote NoteOf(CallClip clip, CallMark mark, string officer) =>
        new(
            clip.Sha256,
            clip.Name,
            "视频连线片段",
            [
                ("证明内容", mark.Note),
                ("拍摄人", officer),
                ("拍摄时间", $"{FormatTime(clip.FromAt)} 至 {FormatTime(clip.ToAt)}（服务器时钟）"),
                ("标记", $"{mark.PersonName} {FormatTime(mark.At)}"),
                ("制作方法", "手机实时传送，服务器录制后截取，未重新编码"),
                ("签名", "不在笔录签名的范围内"),
                ("标注", mark.WithdrawnFor is { } why ? $"已撤回：{why}" : mark.Fault ?? ""),
            ]
        );

    private static string FormatTime(DateTimeOffset at) => FormattableString.Invariant($"{BeijingTime.ClockOf(at):yyyy-MM-dd HH:mm:ss}");
}
