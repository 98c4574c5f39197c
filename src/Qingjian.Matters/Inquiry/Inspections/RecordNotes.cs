using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>What a bundle says of a record, its photos and its signatures.</summary>
internal static class RecordNotes
{
    /// <param name="record">The record.</param>
    /// <param name="photos">Its photos and films.</param>
    /// <param name="files">The stored files of photos and signatures, by id.</param>
    public static IEnumerable<BundleNote> BuildNotes(Inspection record, IEnumerable<InspectionPhoto> photos, IReadOnlyDictionary<string, StoredFile> files)
    {
        if (record.Sha256 is { } digest)
            yield return new BundleNote(
                digest,
                $"现场检查（勘察）笔录 {record.Number}",
                "笔录封存文本",
                [
                    ("被检查人", record.Target),
                    ("检查人员", string.Join('、', record.Crew.Select(member => member.Name))),
                    ("检查时间", $"{FormatTime(record.StartedAt)} 至 {FormatTime(record.EndedAt)}"),
                    ("检查地点", record.Content.Place),
                    ("违法情况", record.Content.Violation),
                ]
            );
        foreach (var photo in photos)
            yield return new BundleNote(
                photo.Sha256,
                photo.Subject,
                files.GetValueOrDefault(photo.FileId)?.Type.StartsWith("video/", StringComparison.Ordinal) == true ? "现场录像" : "现场照片",
                [
                    ("证明内容", photo.Proves),
                    ("拍摄人", photo.TakenByName),
                    ("拍摄时间", FormatTime(photo.TakenAt)),
                    ("拍摄地点", photo.Place),
                    ("定位", FormatPosition(photo)),
                ]
            );
        foreach (var signature in record.Signatures)
            if (signature.FileId is { } id && files.TryGetValue(id, out var file))
                yield return new BundleNote(
                    file.Sha256,
                    $"{signature.Name}的签名",
                    "签名",
                    [("签在", $"笔录 {record.Number}"), ("签名时间", FormatTime(signature.At))]
                );
    }

    private static string? FormatTime(DateTimeOffset? at) =>
        at is { } instant ? FormattableString.Invariant($"{BeijingTime.ClockOf(instant):yyyy-MM-dd HH:mm:ss}") : null;

    private static string? FormatPosition(InspectionPhoto photo) =>
        photo is { Longitude: { } longitude, Latitude: { } latitude }
            ? FormattableString.Invariant(
                $"经度 {longitude:0.000000}，纬度 {latitude:0.000000}{(photo.Accuracy is { } metres ? $"，误差 {Math.Round(metres)} 米" : "")}"
            )
            : null;
}
