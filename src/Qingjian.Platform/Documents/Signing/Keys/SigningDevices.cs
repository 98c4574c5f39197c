using Net.Pkcs11Interop.Common;
using Net.Pkcs11Interop.HighLevelAPI;
using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.Nist;
using Org.BouncyCastle.Asn1.X509;
using Org.BouncyCastle.X509;
using ISession = Net.Pkcs11Interop.HighLevelAPI.ISession;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>Keys behind PKCS#11: on a USB token or in a hardware security module.</summary>
internal sealed class SigningDevices(IOptions<SigningOptions> options) : IDisposable
{
    private static readonly Refusal UnknownDevice = Refusal.OfField(
        DeviceDriver.UnavailableCode,
        "device",
        "该服务器没有配置所选的签名设备。请运维人员将其驱动写入服务器配置 Signing:Devices。"
    );

    private readonly Dictionary<string, DeviceDriver> drivers = options
        .Value.Devices.Values.Select(device => device.Module)
        .Distinct()
        .ToDictionary(path => path, path => new DeviceDriver(path, options.Value.Timeout));

    internal sealed record Contents(string Token, string KeyName, List<X509Certificate> Certificates);

    public List<string> Names => [.. options.Value.Devices.Keys.Order()];

    /// <summary>Reads the labels of token and key, and the certificates on the token. Either label may be left empty if there is only one.</summary>
    public Task<Outcome<Contents>> Read(string device, DeviceLogin login, string keyName, CancellationToken ct)
    {
        return Use(device, login, ReadContents, ct);

        Outcome<Contents> ReadContents(ISession session, string token)
        {
            if (!FindKey(session, keyName).Try(out var key, out var why))
                return why;
            var certificates = FindObjects(session, CKO.CKO_CERTIFICATE)
                .Select(each => ReadAttribute(session, each, CKA.CKA_VALUE))
                .Select(value => Malformed.OrNull(() => new X509Certificate(value.GetValueAsByteArray())));
            return new Contents(token, key.Label, [.. certificates.OfType<X509Certificate>()]);
        }
    }

    public SignMessage CreateSigner(string device, DeviceLogin login, string keyName) =>
        (certificate, message, ct) => Use(device, login, (session, _) => Sign(session, options.Value.Devices[device], keyName, certificate, message), ct);

    public void Dispose()
    {
        foreach (var driver in drivers.Values)
            driver.Dispose();
    }

    private async Task<Outcome<T>> Use<T>(string device, DeviceLogin login, Func<ISession, string, Outcome<T>> work, CancellationToken ct) =>
        options.Value.Devices.TryGetValue(device, out var configured) ? await drivers[configured.Module].Use(login, work, ct) : UnknownDevice;

    private static Outcome<byte[]> Sign(ISession session, SigningOptions.Device device, string keyName, SignerCertificate certificate, byte[] message)
    {
        if (!FindKey(session, keyName).Try(out var key, out var why))
            return why;
        var isRsa = certificate.Algorithm == KeyAlgorithm.Rsa;
        if (isRsa != (ReadAttribute(session, key.Handle, CKA.CKA_KEY_TYPE).GetValueAsUlong() == (ulong)CKK.CKK_RSA))
            return VerifiedKey.WrongSignature;
        if ((certificate.Algorithm == KeyAlgorithm.Sm2 ? device.Sm2Mechanism : (ulong)(isRsa ? CKM.CKM_RSA_PKCS : CKM.CKM_ECDSA)) is not { } number)
            return Refusal.Of("signing-mechanism", "用该设备作 SM2 签名，须由运维人员按厂商的说明，在服务器配置中填写 Sm2Mechanism。");
        using var mechanism = session.Factories.MechanismFactory.Create(number);
        var digest = certificate.DigestToSign(message);
        return session.Sign(mechanism, key.Handle, isRsa ? new DigestInfo(new(NistObjectIdentifiers.IdSha256, DerNull.Instance), digest).GetEncoded() : digest);
    }

    private static Outcome<(IObjectHandle Handle, string Label)> FindKey(ISession session, string name)
    {
        var keys = FindObjects(session, CKO.CKO_PRIVATE_KEY)
            .Where(each => ReadAttribute(session, each, CKA.CKA_SIGN).GetValueAsBool())
            .Select(each => (Handle: each, Label: ReadAttribute(session, each, CKA.CKA_LABEL).GetValueAsString() ?? ""))
            .ToList();
        if (keys.FindAll(each => name.Length == 0 || each.Label == name) is [var only])
            return only;
        var listed = string.Join('、', keys.Select(each => each.Label).DefaultIfEmpty("无"));
        return Refusal.Of(DeviceDriver.UnavailableCode, $"不能确定所需的密钥。设备中可以签名的密钥：{listed}。请核对设备和密钥名称。");
    }

    private static List<IObjectHandle> FindObjects(ISession session, CKO kind)
    {
        using var wanted = session.Factories.ObjectAttributeFactory.Create(CKA.CKA_CLASS, kind);
        return session.FindAllObjects([wanted]);
    }

    private static IObjectAttribute ReadAttribute(ISession session, IObjectHandle owner, CKA kind) =>
        session.GetAttributeValue(owner, new List<CKA> { kind })[0];
}
