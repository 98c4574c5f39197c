using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Registry.Cameras;

/// <summary>What the monitoring centre does to one camera or to many. Each camera that changes has its own audit record.</summary>
internal static class SetUpCameras
{
    private const int MaxCameras = 1000;

    /// <param name="Stamp">The stamp that the list returned.</param>
    internal sealed record Shown(string Id, string Stamp);

    internal sealed record Login(
        IReadOnlyList<Shown> Cameras,
        [FormField("账号", Optional = true, Hint = "建议使用仅有预览权限的账号。账号和密码均留空表示清除。")] string Account,
        [FormField("密码", Optional = true)] string Password,
        [FormField("允许明文认证（只用于专网内的老式设备）", Optional = true)] bool AllowsPlain = false
    );

    /// <param name="Records">Null leaves it as it is.</param>
    /// <param name="PictureIgnored">Null leaves it as it is.</param>
    internal sealed record Switches(IReadOnlyList<string> Ids, bool? Records = null, bool? PictureIgnored = null);

    /// <param name="Certificates">Each camera trusts the certificates of its own hosts. An empty list withdraws all trust.</param>
    internal sealed record Trust(IReadOnlyList<string> Ids, IReadOnlyList<UntrustedCertificate> Certificates);

    internal sealed record Handling(IReadOnlyList<string> Ids, [FormField("处理情况", MaxLength = 200)] string Note);

    /// <param name="Count">Cameras to which it applied.</param>
    internal sealed record Changed(int Count);

    public static void Map(RouteGroupBuilder cameras)
    {
        cameras.MapPost("/account", SetLogin).Requires(Permission.EditSources).WithSummary("设置摄像机的账号和密码");
        cameras.MapGet("/{id}/certificates", ListUntrusted).Requires(Permission.EditSources).WithSummary("查看摄像机不受信任的证书");
        cameras.MapPost("/certificates", SetTrust).Requires(Permission.EditSources).WithSummary("信任摄像机的证书，或者取消信任");
        cameras.MapPost("/switches", Switch).Requires(Permission.EditSources).WithSummary("开关摄像机的录像和画面检查");
        cameras.MapPost("/note", Note).Requires(Permission.EditSources).WithSummary("登记摄像机异常的处理情况");
        cameras.MapPost("/{id}/check", Check).Requires(Permission.EditSources).WithSummary("立即检查摄像机");
    }

    [Signals("sources")]
    private static async Task<Outcome<Changed>> SetLogin(Login request, RegistryDb db, FindCameras find, CameraLine line, SecretBox box, CancellationToken ct)
    {
        var account = request.Account.Trim();
        if (
            account.Length > 64
            || account.Any(letter => letter is < ' ' or > '~' or '"' or '\\' or ':')
            || (account.Length == 0 && request.Password.Length > 0)
        )
            return Refusal.OfField("camera-account", "account", "请填写账号：最多 64 个半角字符，不含引号、冒号和反斜杠。");
        if (account.Length > 0 && (request.Password.Length is 0 or > 128 || request.Password.Any(char.IsControl)))
            return Refusal.OfField("camera-password", "password", "请填写密码，最多 128 个字符。");
        if (await FindSelected([.. request.Cameras.Select(shown => shown?.Id ?? "")], find, ct) is not { } cameras)
            return Refusal.NotFound;
        // An enterprise may edit its own entry while the form is open.
        if (cameras.Find(camera => !request.Cameras.Contains(new(camera.Id, camera.Stamp))) is { } changedCamera)
            return Refusal.Of("camera-changed", $"“{changedCamera.Name}”的地址或账号刚被修改，请刷新列表，核对地址后再设置。");
        var login = account.Length == 0 ? null : new CameraLogin(NewId.Make(), account, request.Password, request.AllowsPlain);
        // A mistyped password, tried on 200 channels, would lock the account of the platform.
        if (login is not null && await TryLogin(cameras[0], login, line, ct) is var fault && CameraLine.WantsAccount(fault))
            return Refusal.OfField("camera-login", "password", $"使用“{cameras[0].Name}”测试的结果：{fault.Split('：', 2)[^1]}。未保存，请核对。");
        foreach (var camera in cameras)
        {
            var setup = await GetOrAddSetup(camera, db, ct);
            (setup.Account, setup.SealedPassword, setup.LoginId) = (account, login is null ? null : box.Seal(request.Password), login?.Id ?? "");
            (setup.Address, setup.Snapshot, setup.AllowsPlain) = (camera.Address, camera.Snapshot, request.AllowsPlain);
            var title = $"{(login is null ? "清除" : "设置")}摄像机“{camera.Name}”的账号{(request.AllowsPlain ? "（允许明文认证）" : "")}";
            await db.Commit(new AuditRecord("camera.account", "camera", camera.Id, title), ct);
        }
        return new Changed(cameras.Count);
    }

    private static async Task<string> TryLogin(Camera camera, CameraLogin login, CameraLine line, CancellationToken ct) =>
        camera.Stream is null && camera.Snapshot is { } snapshot && !Camera.IsStream(snapshot)
            ? (await line.FetchPicture(snapshot, login, ct, camera.FindTrustedFingerprint(snapshot))).Fault
        : camera.Address is { } address ? (await line.Probe(address, login, ct, camera.FindTrustedFingerprint(address))).Fault
        : "";

    private static async Task<Outcome<List<UntrustedCertificate>>> ListUntrusted(string id, FindCameras find, CameraLine line, CancellationToken ct)
    {
        if (await find.FindById(id, ct) is not { } camera)
            return Refusal.NotFound;
        var shown = await Task.WhenAll(
            camera.SecureAddresses.Select(address => line.FindUntrusted(address, camera.FindTrustedFingerprint(address.AbsoluteUri), ct))
        );
        return shown.OfType<UntrustedCertificate>().ToList();
    }

    [Signals("sources")]
    private static async Task<Outcome<Changed>> SetTrust(Trust request, RegistryDb db, FindCameras find, CancellationToken ct)
    {
        if (await FindSelected(request.Ids, find, ct) is not { } cameras)
            return Refusal.NotFound;
        var withdraws = request.Certificates.Count == 0;
        var byHost = request
            .Certificates.Where(each => each?.Fingerprint is { Length: 64 } digits && digits.All(char.IsAsciiHexDigit))
            .ToLookup(each => each.Host);
        cameras.RemoveAll(camera => withdraws ? camera.Certificates.Count == 0 : !camera.SecureAddresses.Any(each => byHost.Contains(each.Authority)));
        if (cameras.Count == 0)
            return Refusal.Of("camera-certificate", "所选的摄像机没有该证书，可能地址刚被修改。请刷新列表后再试。");
        foreach (var camera in cameras)
        {
            // The audit record takes its area from this row.
            await GetOrAddSetup(camera, db, ct);
            var stored = await db.CameraCertificates.Where(each => each.CameraId == camera.Id).ToListAsync(ct);
            var newCertificates = camera.SecureAddresses.SelectMany(each => byHost[each.Authority].Take(1)).ToList();
            if (withdraws)
                db.RemoveRange(stored);
            foreach (var (host, fingerprint) in newCertificates)
            {
                var row = stored.Find(each => each.Host == host)
                    ?? db.Add(
                        new CameraCertificate
                        {
                            Id = NewId.Make(),
                            CameraId = camera.Id,
                            Host = host,
                        }
                    ).Entity;
                row.Fingerprint = fingerprint.ToUpperInvariant();
            }
            var title =
                $"{(withdraws ? "取消" : "")}信任摄像机“{camera.Name}”的证书{string.Concat(newCertificates.Select(each => $"（{each.Host} {each.Fingerprint}）"))}";
            await db.Commit(new AuditRecord("camera.certificate", "camera", camera.Id, title), ct);
        }
        return new Changed(cameras.Count);
    }

    [Signals("sources")]
    private static async Task<Outcome<Changed>> Switch(Switches request, RegistryDb db, FindCameras find, CancellationToken ct)
    {
        if (await FindSelected(request.Ids, find, ct) is not { } cameras)
            return Refusal.NotFound;
        if (request is { Records: null, PictureIgnored: null })
            return Refusal.Of("camera-switch", "请选择要开启或关闭的一项。");
        cameras.RemoveAll(camera => request.Records == true && camera.Stream is null);
        if (cameras.Count == 0)
            return Refusal.Of("camera-no-stream", "录像需要以 rtsp:// 开头的播放地址，请先在企业档案中填写。");
        foreach (var camera in cameras)
        {
            var setup = await GetOrAddSetup(camera, db, ct);
            if (request.Records == false)
                (setup.RecordsSince, setup.RecordedAddress) = (null, null);
            else if (request.Records == true && !camera.Records)
                (setup.RecordsSince, setup.RecordedAddress) = (db.Now, camera.Stream);
            var recording = (request.Records ?? camera.Records) ? $"录像（{setup.RecordedSource()}）" : "不录像";
            setup.PictureIgnored = request.PictureIgnored ?? setup.PictureIgnored;
            var title = $"摄像机“{camera.Name}”：{recording}，{(setup.PictureIgnored ? "不检查画面" : "检查画面")}";
            await db.Commit(new AuditRecord("camera.switch", "camera", camera.Id, title), ct);
        }
        return new Changed(cameras.Count);
    }

    private static async Task<Outcome<Changed>> Note([Validated] Handling request, RegistryDb db, FindCameras find, LiveSignals live, CancellationToken ct)
    {
        if (await FindSelected(request.Ids, find, ct) is not { } cameras)
            return Refusal.NotFound;
        var count = 0;
        foreach (var camera in cameras)
        {
            var faulty = db.CameraHealths.Where(h => h.Confirmed || db.CameraStates.Any(state => state.Id == h.Id && state.Fault != ""));
            if (await faulty.SingleOrDefaultAsync(h => h.Id == camera.Id, ct) is not { } health)
                continue;
            (health.Note, health.ToldAt) = ($"{db.Caller.Name}：{request.Note.Trim()}", health.ToldAt ?? db.Now);
            await db.Commit(
                new AuditRecord("camera.note", "camera", camera.Id, $"登记摄像机“{camera.Name}”异常的处理情况") { Reason = request.Note.Trim() },
                ct
            );
            count++;
        }
        live.Raise("sources");
        return count == 0 ? Refusal.Of("camera-sound", "所选的摄像机目前无异常，无需登记。") : new Changed(count);
    }

    private static async Task<Refusal?> Check(string id, FindCameras find, WatchCameras watch, CancellationToken ct)
    {
        if (await find.FindById(id, ct) is not { } camera)
            return Refusal.NotFound;
        await watch.InspectOne(camera, ct);
        return null;
    }

    /// <summary>Finds the cameras in the given order; null unless the caller can see all of them.</summary>
    private static async Task<List<Camera>?> FindSelected(IReadOnlyList<string> ids, FindCameras find, CancellationToken ct)
    {
        var known = (await find.ListByEnterprise(enterpriseId: null, ct)).ToDictionary(camera => camera.Id);
        return ids.Count is > 0 and <= MaxCameras && ids.All(id => id is not null && known.ContainsKey(id))
            ? [.. ids.Distinct().Select(id => known[id])]
            : null;
    }

    private static async Task<CameraSetup> GetOrAddSetup(Camera camera, RegistryDb db, CancellationToken ct) =>
        await db.CameraSetups.SingleOrDefaultAsync(setup => setup.Id == camera.Id, ct)
        ?? db.Add(
            new CameraSetup
            {
                Id = camera.Id,
                Division = camera.Entry.Division,
                EnterpriseId = camera.Entry.EnterpriseId,
            }
        ).Entity;
}
