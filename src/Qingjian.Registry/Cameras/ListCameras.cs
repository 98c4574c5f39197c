using Qingjian.Platform.Files.Media;

namespace Qingjian.Registry.Cameras;

/// <summary>视频监控: all cameras with their condition, the faulty ones first.</summary>
internal static class ListCameras
{
    internal sealed record Filter(string? EnterpriseId = null, string? OutletId = null);

    /// <param name="Outlet">Codes of the registered outlets that it belongs to.</param>
    /// <param name="Detail">What is wrong and what to do; empty when nothing is.</param>
    /// <param name="Since">When its fault began.</param>
    /// <param name="Open">Whether its fault is waiting in the inbox.</param>
    /// <param name="Note">What an officer did about the fault.</param>
    /// <param name="Stamp">To be sent back with an account, which is then stored for these very addresses.</param>
    /// <param name="Recording">Whether it is being recorded, in Chinese.</param>
    internal sealed record Row(
        string Id,
        string Division,
        string EnterpriseId,
        string EnterpriseName,
        string Name,
        string Outlet,
        CameraCondition Condition,
        string Detail,
        DateTimeOffset? Since,
        bool Open,
        string? Note,
        string? Address,
        string? Snapshot,
        string Stamp,
        string Account,
        string? Codec,
        bool Records,
        string Recording,
        bool PictureIgnored,
        bool CertificateTrusted
    );

    private static readonly ListDefinition<Row, Row> Definition = new("视频监控", Permission.ReadDuty, ("camera.export", "list", "cameras"), Rows)
    {
        Topic = "sources",
        IsSelectable = true,
        SearchTexts = [row => row.Name, row => row.EnterpriseName, row => row.Outlet, row => row.Address],
        Tabs = new()
        {
            { "all", row => true },
            { "open", "故障待查", row => row.Open },
            { "faulty", "异常", row => row.Since != null },
            { "account", "需要账号", row => row.Condition == CameraCondition.NeedsAccount },
            { "unconnected", "未接入", row => row.Condition == CameraCondition.Unconnected },
            { "recorded", "已开启录像", row => row.Records },
        },
        ["name"] = new("点位", 20),
        ["enterpriseName"] = new("企业", 30),
        ["condition"] = new("状态", 14) { FormatAs = CellKind.State },
        ["detail"] = new("说明", 40),
        ["since"] = new("异常开始"),
        ["outlet"] = new("排放口", 12) { EmptyText = "未关联" },
        ["recording"] = new("录像", 12),
        ["note"] = new("处理情况", 24),
        ["codec"] = new("编码", 10) { Hidden = true, EmptyText = "未知" },
        ["address"] = new("播放地址", 40) { Hidden = true },
    };

    public static void Map(RouteGroupBuilder cameras) => Definition.Map<Filter>(cameras);

    private static async Task<List<Row>> Rows(
        Filter filter,
        RegistryDb db,
        FindCameras find,
        MediaServer media,
        IOptions<CameraOptions> options,
        CancellationToken ct
    )
    {
        var cameras = string.IsNullOrEmpty(filter.OutletId)
            ? await find.ListByEnterprise(filter.EnterpriseId, ct)
            : await find.ListAtOutlet(filter.OutletId, ct);
        if (cameras.Count == 0)
            return [];
        var (ids, firms) = (cameras.ConvertAll(camera => camera.Id), cameras.ConvertAll(camera => camera.Entry.EnterpriseId));
        var names = await db.Enterprises.Where(e => firms.Contains(e.Id)).Select(e => new { e.Id, e.Name }).ToDictionaryAsync(e => e.Id, e => e.Name, ct);
        var states = await db.CameraStates.AsNoTracking().Where(state => ids.Contains(state.Id)).ToDictionaryAsync(state => state.Id, ct);
        var healths = await db.CameraHealths.AsNoTracking().Where(health => ids.Contains(health.Id)).ToDictionaryAsync(health => health.Id, ct);
        var outlets = (await find.WithOutlets(cameras, ct)).ToLookup(each => each.Camera.Id, each => each.Code);
        var activePaths = cameras.Exists(camera => camera.Records) ? await ListActivePaths(media, ct) : [];
        return
        [
            .. cameras
                .Select(ToRow)
                .OrderBy(row => (row.Since is null, row.Condition == CameraCondition.Unconnected))
                .ThenBy(row => $"{row.EnterpriseName} {row.Name} {row.Id}", StringComparer.Ordinal),
        ];

        Row ToRow(Camera camera)
        {
            var (entry, health) = (camera.Entry, healths.GetValueOrDefault(camera.Id));
            var (condition, detail, since) = CameraConditions.Evaluate(camera, states.GetValueOrDefault(camera.Id), health, options.Value);
            if (CameraLine.WantsTrust(detail))
                detail += "。如为摄像机自带的证书，请点击“信任证书”";
            if (detail.Length == 0 && camera.Records && !outlets.Contains(camera.Id))
                detail = "未关联已登记的排放口，不会自动留存录像；请在档案中核对排放口编号";
            return new(
                camera.Id,
                entry.Division,
                entry.EnterpriseId,
                names.GetValueOrDefault(entry.EnterpriseId, ""),
                camera.Name,
                string.Join('、', outlets[camera.Id]),
                condition,
                detail,
                since,
                health is { ToldAt: not null, Note: null },
                health?.Note,
                camera.Address,
                camera.Snapshot,
                camera.Stamp,
                db.Caller.May(Permission.EditSources) ? camera.Setup?.Account ?? "" : "",
                health?.Codec,
                camera.Records,
                camera.RecordingOutdated ? "地址已修改，请核对后重新开启"
                    : !camera.Records ? "未开启"
                    : activePaths.Contains(camera.Path) ? "录像中"
                    : "未在录像",
                camera.Setup?.PictureIgnored == true,
                camera.Certificates.Count > 0
            );
        }
    }

    private static async Task<HashSet<string>> ListActivePaths(MediaServer media, CancellationToken ct)
    {
        try
        {
            return media.Enabled ? [.. (await media.ListStreams(ct)).Where(stream => stream.Ready).Select(stream => stream.Name)] : [];
        }
        catch (MediaServerException)
        {
            return [];
        }
    }
}
