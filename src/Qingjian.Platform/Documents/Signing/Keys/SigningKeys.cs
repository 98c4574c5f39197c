using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>The signing keys of the installation. The caller that opens a key is responsible for checking that it may be used.</summary>
public sealed class SigningKeys
{
    private readonly PlatformDb db;
    private readonly KeySigners signers;

    internal SigningKeys(PlatformDb db, KeySigners signers) => (this.db, this.signers) = (db, signers);

    private IQueryable<SigningKeyRow> AllAreaKeys => db.Set<SigningKeyRow>().IgnoreQueryFilters().AsNoTracking();

    /// <summary>The keys of the caller's area.</summary>
    public async Task<IReadOnlyList<SigningKeyView>> List(CancellationToken ct) =>
        (await db.Set<SigningKeyRow>().AsNoTracking().OrderBy(row => row.Retired).ThenBy(row => row.Id).ToListAsync(ct)).ConvertAll(row => row.View(db.Now));

    /// <summary>A key of any area.</summary>
    public async Task<SigningKeyView?> Find(string id, CancellationToken ct) => (await AllAreaKeys.FirstOrDefaultAsync(row => row.Id == id, ct))?.View(db.Now);

    /// <summary>A key of any area, ready to sign. Sign outside a transaction: a device may be slow, and a refused PIN is committed by itself.</summary>
    public async Task<Outcome<ISigningKey>> Open(string id, CancellationToken ct)
    {
        if (await AllAreaKeys.FirstOrDefaultAsync(each => each.Id == id, ct) is not { } row)
            return Refusal.Of("key-unknown", "未找到该签名密钥，请为印章重新选择。");
        if (row.CheckUsableAt(db.Now) is { } fault)
            return fault;
        try
        {
            return new VerifiedKey(row.Certificate()!, signers.CreateSigner(row));
        }
        catch (LostKeyException)
        {
            return Refusal.Of("key-lost", "密封密钥丢失，签名密钥无法读取。请系统管理员从备份中放回密钥文件。");
        }
    }

    /// <summary>Makes and commits a key with a self-signed certificate.</summary>
    public async Task<Outcome<SigningKeyView>> MakeTrial(string name, string division, KeyAlgorithm algorithm, CancellationToken ct)
    {
        var key = StoredKey.Make(algorithm);
        var row = db.Add(signers.CreateRow(key, name, division)).Entity;
        row.SetCertificate(key.CreateTrialCertificate(name, db.Now), db.Now);
        return await row.Commit(db, "make", "生成签名密钥和试用（自签名）证书", ct);
    }

    /// <summary>Checks a PDF or OFD, and that its certificate is or was one of this installation's.</summary>
    public async Task<SignatureCheck> Check(byte[] file, CancellationToken ct)
    {
        var check = SignedFile.Check(file);
        return check.Signer?.Sha256 is not { } fingerprint || await AllAreaKeys.AnyAsync(row => row.Fingerprints.Contains(fingerprint), ct)
            ? check
            : SignatureCheck.Foreign;
    }
}
