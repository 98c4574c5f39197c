namespace Qingjian.Matters.Recordings;

/// <summary>A recorder's file comes in parts, in any order and over any number of sessions. Its SHA-256 names the upload.</summary>
internal static class SendRecordingPart
{
    /// <summary>Bytes of every part but the last.</summary>
    public const int PartSize = 4 << 20;
    public const int MaxParts = (int)(FileKinds.MaxBytesInParts / PartSize);

    /// <param name="PartSize">Bytes of every part but the last.</param>
    /// <param name="Have">Indexes, from 0, of the parts that need not be sent again.</param>
    /// <param name="Added">Whether the whole file is already attached to this record.</param>
    internal sealed record PartsHere(int PartSize, IReadOnlyList<int> Have, bool Added);

    public static Refusal InvalidPartRefusal => Refusal.Of("recording-part", "分段上传的编号不正确。请刷新页面，重新选择文件；单个文件最大 4 GB。");

    public static void Map(RouteGroupBuilder routes)
    {
        routes.MapGet("/parts/{sha256}", ListParts).Requires(Permission.Inspect).WithSummary("音像文件已上传的分片");
        routes.MapPut("/parts/{sha256}/{index:int}", ReceivePart).Requires(Permission.Inspect).WithSummary("上传音像文件的一个分片");
    }

    /// <summary>The key of an upload, which is separate for each officer; null if the text is not a digest.</summary>
    public static string? GetUploadKey(string record, Caller caller, string sha256) =>
        sha256.Length == 64 && sha256.All(char.IsAsciiHexDigitLower)
            ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"recording {record} {caller.PersonId} {sha256}")))
            : null;

    private static async Task<Outcome<PartsHere>> ListParts(string id, string sha256, MattersDb db, FileParts parts, CancellationToken ct)
    {
        if (await db.Record(id, ct) is not { } record)
            return Refusal.NotFound;
        if (record.CheckMayAttach(db.Caller) is { } why)
            return why;
        return GetUploadKey(id, db.Caller, sha256) is { } upload
            ? new PartsHere(PartSize, parts.ListParts(upload), await AddRecording.FindDuplicate(db, id, sha256, ct) is not null)
            : InvalidPartRefusal;
    }

    private static async Task<Refusal?> ReceivePart(
        string id,
        string sha256,
        int index,
        HttpRequest request,
        MattersDb db,
        FileParts parts,
        CancellationToken ct
    )
    {
        if (await db.Record(id, ct) is not { } record)
            return Refusal.NotFound;
        if (record.CheckMayAttach(db.Caller) is { } why)
            return why;
        if (GetUploadKey(id, db.Caller, sha256) is not { } upload || index is < 0 or >= MaxParts)
            return InvalidPartRefusal;
        var bytes = new byte[PartSize + 1];
        var read = await request.Body.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, ct);
        if (read is 0 or > PartSize)
            return Refusal.Of("recording-part-size", "分段为空，或超过 4 MB。请刷新页面，重新选择文件。");
        await parts.Put(upload, index, bytes.AsMemory(0, read), ct);
        return null;
    }
}
