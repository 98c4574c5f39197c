using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>Where a private key is stored.</summary>
public enum SigningKeyKind
{
    [Label("本系统保管")]
    Stored,

    [Label("签名设备")]
    Device,

    [Label("签章服务")]
    Service,
}

/// <summary>A signing key without its secret.</summary>
/// <param name="Fault">Why it cannot sign now, in Chinese, as far as that is known without asking the device or service.</param>
/// <param name="Location">The configured name of the device, or the address of the service.</param>
public sealed record SigningKeyView(
    string Id,
    long Version,
    string Division,
    string Name,
    SigningKeyKind Kind,
    KeyAlgorithm Algorithm,
    CertificateView? Certificate,
    bool Retired,
    string? Fault,
    string Location,
    string TokenLabel,
    string KeyName
);

/// <summary>A signing key. It is never deleted, because papers that it signed are recognised by its certificates.</summary>
internal sealed class SigningKeyRow : IVersioned, IDivisionScoped
{
    public string Id { get; init; } = NewId.Make();
    public long Version { get; set; }
    public required string Division { get; init; }
    public required string Name { get; set; }
    public SigningKeyKind Kind { get; init; }
    public KeyAlgorithm Algorithm { get; set; }

    /// <summary>The private key, the PIN of the device, or the access token of the service.</summary>
    [Encrypted("印章的签名密钥", ByBox = true)]
    public string Secret { get; set; } = "";
    public string Location { get; set; } = "";
    public string TokenLabel { get; set; } = "";
    public string KeyName { get; set; } = "";

    /// <summary>The present certificate and its issuers.</summary>
    public string? Chain { get; set; }

    /// <summary>SHA-256 of every certificate that the key has had.</summary>
    public string Fingerprints { get; set; } = "";
    public bool PinRefused { get; set; }
    public bool Retired { get; set; }

    public SignerCertificate? Certificate() => Chain is null ? null : SignerCertificate.FromText(Chain);

    /// <summary>Sets the certificate, unless it is not valid yet and the current one still is.</summary>
    public Refusal? SetCertificate(SignerCertificate certificate, DateTimeOffset now)
    {
        if (certificate.CheckValidAt(now) is { } notYetValid && Certificate() is { } current && current.CheckValidAt(now) is null)
            return notYetValid;
        (Chain, Algorithm) = (certificate.ToText(), certificate.Algorithm);
        if (!Fingerprints.Contains(certificate.View.Sha256, StringComparison.Ordinal))
            Fingerprints += $"{certificate.View.Sha256} ";
        return null;
    }

    public Refusal? CheckUsableAt(DateTimeOffset now) =>
        Retired ? Refusal.Of("key-retired", "该签名密钥已经停用。请为印章换一把密钥，或在“签名密钥”中恢复使用。")
        : PinRefused ? DeviceDriver.PinRefused
        : Certificate() is { } certificate ? certificate.CheckValidAt(now)
        : Refusal.Of("certificate-missing", "该密钥尚无证书。请在“签名密钥”中下载证书申请，交给电子认证机构，再导入发回的证书。");

    public SigningKeyView View(DateTimeOffset now) =>
        new(Id, Version, Division, Name, Kind, Algorithm, Certificate()?.View, Retired, CheckUsableAt(now)?.Message, Location, TokenLabel, KeyName);

    /// <summary>Commits a change of the key, and enters its state in the evidence log.</summary>
    public async Task<SigningKeyView> Commit(PlatformDb db, string act, string title, CancellationToken ct)
    {
        var state = new
        {
            Name,
            Certificate = Certificate()?.View.Sha256,
            Retired,
        };
        await db.Commit(new AuditRecord($"signing-key.{act}", "signing-key", Id, $"{title}：{Name}").AddEvidence("config", state), ct);
        return View(db.Now);
    }
}
