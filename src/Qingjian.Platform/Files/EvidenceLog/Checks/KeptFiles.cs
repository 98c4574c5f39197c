using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>Checks that the row of each stored file has the digest, size and uploader with which the file was entered.</summary>
internal sealed class KeptFiles(PlatformDb db) : IKeptEvidence
{
    public Task Check(RowCheck check, CancellationToken ct) =>
        check.CheckEachRow(
            "platform_file",
            from file in db.Files
            where
                !db.Evidence.Any(row =>
                    row.ObjectType == "file" && row.ObjectId == file.Id && row.Sha256 == file.Sha256 && row.Size == file.Size && row.Actor == file.By
                )
            orderby file.Id
            select file,
            file => file.Id,
            (file, place) =>
            {
                check.Add(new IntegrityFault(place, $"file/{file.Id}", "文件的校验值、大小或上传人与存证时不同", Expected: null, file.Sha256));
                return Task.CompletedTask;
            },
            ct
        );
}
