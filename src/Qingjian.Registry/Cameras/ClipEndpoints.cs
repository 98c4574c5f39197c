using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>留存录像: the list of clips, and an officer's request for a further one.</summary>
internal static class ClipEndpoints
{
    /// <param name="Since">With <paramref name="Until"/>, the period of a matter; both ends count.</param>
    internal sealed record Filter(string? OutletId = null, string? CameraId = null, DateTimeOffset? Since = null, DateTimeOffset? Until = null);

    /// <param name="FileId">Null while there is no file.</param>
    /// <param name="Remark">Why there is no file, or what the file lacks.</param>
    internal sealed record Row(
        string Id,
        string Division,
        string EnterpriseName,
        string Camera,
        ClipCause Cause,
        string Reason,
        DateTimeOffset FromAt,
        DateTimeOffset ToAt,
        string AskedBy,
        string? FileId,
        string? Sha256,
        long Size,
        string Remark
    );

    /// <param name="From">Beginning; the end may still lie ahead.</param>
    internal sealed record Request(
        [FormField("开始时间")] DateTimeOffset From,
        [FormField("时长（分钟）", Min = 1, Max = 10)] int Minutes,
        [FormField("留存理由", MaxLength = 200)] string Reason
    );

    private static readonly ListDefinition<ListedClip, Row> Definition = new(
        "留存录像",
        Permission.ReadDuty,
        ("camera.export", "list", "camera-clips"),
        Rows,
        each => new Row(
            each.Id,
            each.Clip.Division,
            each.EnterpriseName,
            each.Clip.Camera,
            each.Clip.Cause,
            each.Clip.Reason,
            each.FromAt,
            each.Clip.ToAt,
            each.Clip.AskedBy,
            each.Clip.FileId,
            each.Clip.Sha256,
            each.Clip.Size,
            each.Clip.Remark
        )
    )
    {
        Topic = "pictures",
        At = each => each.FromAt,
        DivisionOf = each => each.Clip.Division,
        SearchTexts = [each => each.EnterpriseName, each => each.Clip.Camera, each => each.Clip.Reason],
        Tabs = new() { { "kept", "已留存", each => each.Clip.FileId != null }, { "lacking", "未留存", each => each.Clip.FileId == null } },
        ["camera"] = new("点位", 20),
        ["enterpriseName"] = new("企业", 30),
        ["fromAt"] = new("开始"),
        ["cause"] = new("起因", 12),
        ["reason"] = new("理由", 40),
        ["remark"] = new("说明", 36),
        ["toAt"] = new("结束") { Hidden = true },
        ["askedBy"] = new("留存人", 12) { Hidden = true },
        ["sha256"] = new("SHA-256", 66) { Hidden = true },
    };

    public static void Map(RouteGroupBuilder cameras)
    {
        Definition.Map<Filter>(cameras.MapGroup("/clips"));
        cameras.MapPost("/{id}/clips", RequestClip).Requires(Permission.StandDuty).WithSummary("人工留存一段录像");
    }

    private static IQueryable<ListedClip> Rows(RegistryDb db, Filter filter)
    {
        var clips = db.CameraClips.AsNoTracking().WhereEquals(c => c.OutletId, filter.OutletId).WhereEquals(c => c.CameraId, filter.CameraId);
        if (filter.Since is { } since)
            clips = clips.Where(c => c.At >= since);
        if (filter.Until is { } until)
            clips = clips.Where(c => c.At <= until);
        return from clip in clips
            join firm in db.Enterprises on clip.EnterpriseId equals firm.Id
            select new ListedClip
            {
                Id = clip.Id,
                FromAt = clip.FromAt,
                EnterpriseName = firm.Name,
                Clip = clip,
            };
    }

    private static async Task<Refusal?> RequestClip(
        string id,
        Request request,
        RegistryDb db,
        FindCameras find,
        WantClips clips,
        IOptions<CameraOptions> options,
        CancellationToken ct
    )
    {
        if (await find.FindById(id, ct) is not { } camera)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } fault)
            return fault;
        if (!camera.Records)
            return Refusal.Of("camera-not-recorded", "该摄像机未开启录像。请监控中心在“视频监控”中开启，此后的录像才能留存。");
        var hours = options.Value.BufferHours;
        if (request.From > db.Now || request.From < db.Now.AddHours(-hours))
            return Refusal.OfField("clip-time", "from", $"循环录像只保存最近 {hours} 小时，请选择该时段内的开始时间。");
        var outletId = (await find.WithOutlets([camera], ct)).Select(each => each.OutletId).FirstOrDefault();
        var (key, period) = ($"chosen {request.From.ToUnixTimeSeconds()} {request.Minutes}", (request.From, request.From.AddMinutes(request.Minutes)));
        return await clips.Add([camera], outletId, ClipCause.Chosen, key, period, request.Reason.Trim(), ct)
            ? null
            : Refusal.OfField("clip-known", "from", "该段录像已经留存，请在“留存录像”中查看。");
    }

    private sealed class ListedClip
    {
        public required string Id { get; init; }
        public DateTimeOffset FromAt { get; init; }
        public required string EnterpriseName { get; init; }
        public required CameraClip Clip { get; init; }
    }
}
