namespace Qingjian.Platform.Documents.Signing;

/// <summary>A private key with its certificate, wherever the key is stored.</summary>
public interface ISigningKey
{
    /// <summary>The certificate of the key, with those of its issuers.</summary>
    SignerCertificate Certificate { get; }

    /// <summary>A signature of the message that was verified against the certificate, or why there is none.</summary>
    Task<Outcome<byte[]>> Sign(byte[] message, CancellationToken ct);
}

/// <summary>The signing operation of the key store, a device or a seal service. Its result is not yet verified.</summary>
internal delegate Task<Outcome<byte[]>> SignMessage(SignerCertificate certificate, byte[] message, CancellationToken ct);

/// <summary>Returns only signatures that verify against the certificate.</summary>
internal sealed class VerifiedKey(SignerCertificate certificate, SignMessage sign) : ISigningKey
{
    public static readonly Refusal WrongSignature = Refusal.Of(
        "signing-wrong",
        "得到的签名未通过验证，未予使用。设备或签章服务中的密钥可能已经更换，请在“签名密钥”中导入与它对应的证书。"
    );

    public SignerCertificate Certificate => certificate;

    public async Task<Outcome<byte[]>> Sign(byte[] message, CancellationToken ct)
    {
        if (!(await sign(certificate, message, ct)).Try(out var signature, out var why))
            return why;
        signature = KeyAlgorithms.AsDer(signature);
        return certificate.Verifies(message, signature) ? signature : WrongSignature;
    }
}
