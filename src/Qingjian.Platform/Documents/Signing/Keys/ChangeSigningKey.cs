using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>Gives a key a new certificate, renames, retires or restores it, or has it make a test signature.</summary>
internal static class ChangeSigningKey
{
    internal sealed record Issued(long Version, IReadOnlyList<byte[]> Files, string? Password = null);

    internal sealed record Request(long Version, [FormField("名称", MaxLength = 50)] string Name, bool Retired);

    public static void Map(RouteGroupBuilder keys)
    {
        keys.MapPost("/{id}/certificate", Certify)
            .Requires(SigningModule.ManagePermission)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("导入签名密钥的证书");
        keys.MapPut("/{id}", Change)
            .Requires(SigningModule.ManagePermission)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("为签名密钥改名、停用或者恢复使用");
        keys.MapPost("/{id}/test", Test).Requires(SigningModule.ManagePermission).WithSummary("测试签名密钥");
    }

    private static async Task<Outcome<SigningKeyView>> Certify(string id, Issued request, PlatformDb db, KeySigners signers, CancellationToken ct)
    {
        if (await Find(id, db, ct) is not { } row)
            return Refusal.NotFound;
        db.ExpectVersion(row, request.Version);
        if (!CertificateFiles.Read(request.Files, request.Password).Try(out var files, out var why))
            return why;
        var (current, offered) = (row.Certificate(), files.Certificates);
        // The certificates of the issuers may come later than the key's own.
        if (current is not null && offered.Count > 0 && !offered.Except(CertificateChoice.BuildChain(current.Own, [.. offered, .. current.Chain]).Chain).Any())
            offered.Add(current.Own);
        if (!(await CertificateChoice.FindMatching(offered, current, signers.CreateSigner(row), db.Now, ct)).Try(out var certificate, out why))
            return why == CertificateChoice.Mismatch && files.Keys.Count > 0
                ? Refusal.OfField(why.Code, "files", "该文件中是另一把密钥。请用“添加密钥”导入，再为印章换用新密钥。")
                : why;
        return row.SetCertificate(certificate, db.Now) is { } refusal ? refusal : await row.Commit(db, "certify", "导入印章证书", ct);
    }

    private static async Task<Outcome<SigningKeyView>> Change(string id, Request request, PlatformDb db, CancellationToken ct)
    {
        if (await Find(id, db, ct) is not { } row)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } fault)
            return fault;
        db.ExpectVersion(row, request.Version);
        var title =
            request.Retired == row.Retired ? "修改签名密钥的名称"
            : request.Retired ? "停用签名密钥"
            : "恢复使用签名密钥";
        (row.Name, row.Retired) = (UserInput.Line(request.Name), request.Retired);
        return await row.Commit(db, "change", title, ct);
    }

    private static async Task<Refusal?> Test(string id, PlatformDb db, SigningKeys keys, CancellationToken ct)
    {
        if (await Find(id, db, ct) is not { } row)
            return Refusal.NotFound;
        if (!(await keys.Open(id, ct)).Try(out var key, out var why) || !(await key.Sign(CertificateChoice.CreateChallenge(), ct)).Try(out _, out why))
            return why;
        await db.Commit(new AuditRecord("signing-key.test", "signing-key", id, $"测试签名密钥：{row.Name}"), ct);
        return null;
    }

    private static Task<SigningKeyRow?> Find(string id, PlatformDb db, CancellationToken ct) =>
        db.Set<SigningKeyRow>().FirstOrDefaultAsync(each => each.Id == id, ct);
}
