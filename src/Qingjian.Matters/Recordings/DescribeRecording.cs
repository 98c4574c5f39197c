namespace Qingjian.Matters.Recordings;

/// <summary>The officer enters the details that the file lacks. Details from the file cannot be overwritten, and omitted fields stay unchanged.</summary>
internal static class DescribeRecording
{
    internal sealed record Request(
        long Version,
        [FormField("开始时间", Optional = true)] DateTimeOffset? StartedAt = null,
        [FormField("设备型号和编号", Optional = true, MaxLength = 80)] string? Device = null,
        [FormField("拍摄地点", Optional = true)] string? Place = null
    );

    public static void Map(RouteGroupBuilder routes) =>
        routes.MapPost("/{recording}/describe", Handle).Requires(Permission.Inspect).WithSummary("填写音像记录的说明");

    private static async Task<Refusal?> Handle(string id, string recording, [Validated] Request request, MattersDb db, CancellationToken ct)
    {
        var file = await db.Set<Recording>().FirstOrDefaultAsync(each => each.Id == recording && each.InspectionId == id && each.WithdrawnFor == null, ct);
        if (file is null || await db.Record(id, ct) is not { } record)
            return Refusal.NotFound;
        var typed = request with { Device = UserInput.Optional(request.Device), Place = UserInput.Optional(request.Place) };
        if ((record.CheckMayAttach(db.Caller) ?? ValidateRequest(file, typed)) is { } why)
            return why;
        db.ExpectVersion(file, request.Version);
        if (typed.StartedAt is not null)
            (file.StartedAt, file.StartFrom) = (typed.StartedAt, RecordingSource.Typed);
        if (typed.Device is not null)
            (file.Device, file.DeviceFrom) = (typed.Device, RecordingSource.Typed);
        file.TypedPlace = typed.Place ?? file.TypedPlace;
        await db.Commit(
            new AuditRecord("inspection.recording-typed", "inspection", id, $"笔录 {record.Number} 补填音像文件 {file.Name}").AddEvidence("evidence.add", file),
            ct
        );
        return null;
    }

    private static Refusal? ValidateRequest(Recording file, Request typed) =>
        typed switch
        {
            { StartedAt: null, Device: null, Place: null } => Refusal.Of("recording-untyped", "请至少填写一项。"),
            { StartedAt: not null } when file.StartFrom is not (null or RecordingSource.Typed) => RefuseKnownField("startedAt"),
            { Device: not null } when file.DeviceFrom is not (null or RecordingSource.Typed) => RefuseKnownField("device"),
            { Place: not null } when file.Longitude is not null => RefuseKnownField("place"),
            { StartedAt: { } start } when start > file.AddedAt.AddMilliseconds(-file.Milliseconds) || start.Year < 2002 => Refusal.OfField(
                "recording-start",
                "startedAt",
                "开始时间不正确：录制应当在上传之前结束。请核对后重填。"
            ),
            _ => null,
        };

    private static Refusal RefuseKnownField(string field) => Refusal.OfField("recording-says", field, "该项文件已有记载，不能改填。如记载有误，请另作说明。");
}
