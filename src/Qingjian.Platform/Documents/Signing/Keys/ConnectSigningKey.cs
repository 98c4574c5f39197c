using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>Connects a key on a device or at a seal service. It is saved only after it has made a signature that fits its certificate.</summary>
internal static class ConnectSigningKey
{
    /// <param name="Secret">The PIN or the access token. It must always be entered again, so a stored one is never sent to another place.</param>
    /// <param name="Device">A name from the server's configuration.</param>
    /// <param name="Files">Certificate files. Certificates on a device are found without them.</param>
    /// <param name="Version">The version of the key that is reconnected.</param>
    internal sealed record Request(
        [FormField("名称", MaxLength = 50)] string Name,
        SigningKeyKind Kind,
        [FormField("PIN 或访问令牌", MaxLength = 4000)] string Secret,
        string? Device = null,
        [FormField("服务地址", Optional = true)] string? Address = null,
        [FormField("令牌名称", Optional = true)] string? TokenLabel = null,
        [FormField("密钥名称", Optional = true)] string? KeyName = null,
        IReadOnlyList<byte[]>? Files = null,
        long Version = 0
    ) : IRequest;

    public static void Map(RouteGroupBuilder keys)
    {
        keys.MapPost("/connect", Add)
            .Requires(SigningModule.ManagePermission)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("连接签名设备或者签章服务中的密钥");
        keys.MapPost("/{id}/connect", Reconnect)
            .Requires(SigningModule.ManagePermission)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("重新连接签名设备或者签章服务");
    }

    private static async Task<Outcome<SigningKeyView>> Add(Request request, PlatformDb db, KeySigners signers, SigningDevices devices, CancellationToken ct)
    {
        var row = new SigningKeyRow
        {
            Division = db.Caller.DivisionCode,
            Name = "",
            Kind = request.Kind,
        };
        return await Connect(row, request, signers, devices, db.Now, ct) is { } why ? why : await db.Add(row).Entity.Commit(db, "connect", "连接签名密钥", ct);
    }

    private static async Task<Outcome<SigningKeyView>> Reconnect(
        [ById<PlatformDb>(ChecksVersion = true)] SigningKeyRow row,
        Request request,
        PlatformDb db,
        KeySigners signers,
        SigningDevices devices,
        CancellationToken ct
    )
    {
        if (await Connect(row, request, signers, devices, db.Now, ct) is not { } why)
            return await row.Commit(db, "connect", "重新连接签名密钥", ct);
        await db.DiscardChanges();
        return why;
    }

    private static async Task<Refusal?> Connect(
        SigningKeyRow row,
        Request request,
        KeySigners signers,
        SigningDevices devices,
        DateTimeOffset now,
        CancellationToken ct
    )
    {
        if (FormFields.Validate(request) is { } fault)
            return fault;
        if (request.Kind != row.Kind || request.Kind is not (SigningKeyKind.Device or SigningKeyKind.Service))
            return Refusal.Of("key-kind", "保管方式无法更改；仅签名设备和签章服务可设置连接。请另外添加一把密钥。");
        if (!CertificateFiles.Read(request.Files, password: null).Try(out var files, out var why))
            return why;
        var (current, offered, secret) = (row.Certificate(), files.Certificates, request.Secret.Trim());
        if (offered.Count == 0 && current is not null)
            offered.Add(current.Own);
        (row.Name, row.KeyName) = (UserInput.Line(request.Name), request.KeyName?.Trim() ?? "");
        row.Location = (row.Kind == SigningKeyKind.Device ? request.Device : request.Address)?.Trim() ?? "";
        if (row.Kind == SigningKeyKind.Device)
        {
            if (!(await devices.Read(row.Location, new(request.TokenLabel?.Trim() ?? "", secret, storedAs: null), row.KeyName, ct)).Try(out var found, out why))
                return why;
            (row.TokenLabel, row.KeyName) = (found.Token, found.KeyName);
            offered.AddRange(found.Certificates);
        }
        else if (SealServiceClient.CheckSettings(row.Location, secret) is { } invalid)
            return invalid;
        signers.SetSecret(row, secret);
        return (await CertificateChoice.FindMatching(offered, current, signers.CreateSigner(row, justTyped: true), now, ct)).Try(out var chosen, out why)
            ? row.SetCertificate(chosen, now)
            : why;
    }
}
