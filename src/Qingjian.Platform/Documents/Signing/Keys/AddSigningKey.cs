using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>Generates a key in the program's key store, or imports one that a certification authority made.</summary>
internal static class AddSigningKey
{
    /// <param name="Name">Also the name in the certificate request.</param>
    /// <param name="Trial">The key gets a self-signed certificate at once.</param>
    internal sealed record ToMake([FormField("名称", MaxLength = 50)] string Name, KeyAlgorithm Algorithm, bool Trial);

    internal sealed record ToImport([FormField("名称", MaxLength = 50)] string Name, IReadOnlyList<byte[]> Files, string? Password = null);

    public static void Map(RouteGroupBuilder keys)
    {
        keys.MapPost("/make", Make).Requires(SigningModule.ManagePermission).WithMetadata(Reauthentication.ByPolicy).WithSummary("生成签名密钥");
        keys.MapPost("/import", Import).Requires(SigningModule.ManagePermission).WithMetadata(Reauthentication.ByPolicy).WithSummary("导入签名密钥及其证书");
    }

    private static async Task<Outcome<SigningKeyView>> Make(
        [Validated] ToMake request,
        PlatformDb db,
        SigningKeys keys,
        KeySigners signers,
        CancellationToken ct
    )
    {
        if (!Enum.IsDefined(request.Algorithm))
            return Refusal.OfField("field-unfit", "algorithm", "请选择算法。");
        if (request.Trial)
            return await keys.MakeTrial(UserInput.Line(request.Name), db.Caller.DivisionCode, request.Algorithm, ct);
        var row = db.Add(signers.CreateRow(StoredKey.Make(request.Algorithm), UserInput.Line(request.Name), db.Caller.DivisionCode)).Entity;
        return await row.Commit(db, "make", "生成签名密钥", ct);
    }

    private static async Task<Outcome<SigningKeyView>> Import([Validated] ToImport request, PlatformDb db, KeySigners signers, CancellationToken ct)
    {
        if (!CertificateFiles.Read(request.Files, request.Password).Try(out var files, out var why))
            return why;
        why = Refusal.OfField(
            "key-missing",
            "files",
            files.Keys.Count == 0
                ? "未找到私钥，请选择 PFX 或 P12 文件。如密钥由本系统生成，请在该密钥上点击“导入证书”。"
                : "该私钥不能使用。请向电子认证机构申请 SM2、ECDSA P-256 或 2048 至 4096 位 RSA 的证书。"
        );
        foreach (var key in files.Keys.Select(each => Malformed.OrNull(() => StoredKey.Of(each))).OfType<StoredKey>())
            if ((await CertificateChoice.FindMatching(files.Certificates, current: null, key.Signer, db.Now, ct)).Try(out var certificate, out why))
            {
                var row = db.Add(signers.CreateRow(key, UserInput.Line(request.Name), db.Caller.DivisionCode)).Entity;
                row.SetCertificate(certificate, db.Now);
                return await row.Commit(db, "import", "导入签名密钥", ct);
            }
        return why;
    }
}
