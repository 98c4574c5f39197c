using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>The keys, the configured devices, and the certificate request of a key. No call answers with a private key, PIN or token.</summary>
internal static class ReadSigningKeys
{
    public static void Map(RouteGroupBuilder keys)
    {
        keys.MapGet("/", (SigningKeys all, CancellationToken ct) => all.List(ct))
            .Requires(SigningModule.ManagePermission)
            .WithSummary("印章的签名密钥及其证书");
        keys.MapGet("/devices", (SigningDevices devices) => devices.Names).Requires(SigningModule.ManagePermission).WithSummary("服务器上配置的签名设备");
        keys.MapGet("/{id}/request", Request).Requires(SigningModule.ManagePermission).WithSummary("下载证书申请");
    }

    private static async Task<Outcome<FileContentHttpResult>> Request(string id, PlatformDb db, KeySigners signers, CancellationToken ct) =>
        await db.Set<SigningKeyRow>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id && each.Kind == SigningKeyKind.Stored, ct) is { } row
            ? TypedResults.File(System.Text.Encoding.ASCII.GetBytes(signers.OpenStoredKey(row).Request(row.Name)), "application/pkcs10", "证书申请.csr")
            : Refusal.NotFound;
}
