using System.Formats.Asn1;
using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Qingjian.Host.Tls;

/// <summary>A certificate authority that can sign for only one host name or IP address. It is stored in <c>keys/tls</c>, so a device has to trust it only once.
/// The server's own certificate is issued at each start and again before it expires.</summary>
internal sealed class LocalAuthority(string name, MainDatabase database, TimeProvider clock)
{
    private const UnixFileMode OwnerOnlyMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    // Apple rejects server certificates that are valid for more than 825 days, or that lack the name as SAN or the purpose serverAuth.
    private static readonly TimeSpan ServerLife = TimeSpan.FromDays(365);
    private static readonly TimeSpan AuthorityLife = TimeSpan.FromDays(3650);
    private static readonly TimeSpan RenewBefore = TimeSpan.FromDays(30);

    // The clock of a phone may be behind.
    private static readonly TimeSpan BackdateMargin = TimeSpan.FromDays(2);

    // An authority created while the clock was ahead must stay valid after the clock is corrected.
    private static readonly DateTimeOffset AuthorityFrom = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly IPAddress? address = IPAddress.TryParse(name, out var parsed) ? parsed : null;
    private readonly Lock certificateLock = new();
    private X509Certificate2? authority;
    private X509Certificate2? server;

    /// <summary>The host name or address that it vouches for.</summary>
    public string Name => name;

    /// <summary>The certificate that computers and phones install.</summary>
    /// <exception cref="UnauthorizedAccessException">Others may read its key.</exception>
    /// <exception cref="DataFolderException">Its file is damaged.</exception>
    public X509Certificate2 Authority
    {
        get
        {
            lock (certificateLock)
                return IsFresh(authority ??= ReadAuthority()) ? authority! : authority = MakeAuthority();
        }
    }

    /// <summary>SHA-256 of <see cref="Authority"/> as phones show it: pairs of upper-case hexadecimal digits.</summary>
    public string Fingerprint => FormatHexPairs(Authority.GetCertHashString(HashAlgorithmName.SHA256));

    /// <summary>The SHA-1 of the authority's certificate, which is all that Windows shows.</summary>
    public string Thumbprint => FormatHexPairs(Authority.Thumbprint);

    /// <summary>The certificate of the server with its key, good for at least 30 more days.</summary>
    public X509Certificate2 Server
    {
        get
        {
            lock (certificateLock)
                return IsFresh(server) && server!.NotBefore.ToUniversalTime() <= clock.GetUtcNow().UtcDateTime ? server : server = MakeServer(Authority);
        }
    }

    private string KeyFile => Path.Combine(database.Folder, "keys", "tls", $"{Name}.pem");

    private static string FormatHexPairs(string digits) => string.Join(' ', digits.Chunk(2).Select(pair => new string(pair)));

    private bool IsFresh(X509Certificate2? certificate) => certificate?.NotAfter.ToUniversalTime() > (clock.GetUtcNow() + RenewBefore).UtcDateTime;

    private X509Certificate2? ReadAuthority()
    {
        if (!File.Exists(KeyFile))
            return null;
        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(KeyFile) & ~OwnerOnlyMode) != 0)
            throw new UnauthorizedAccessException($"证书密钥 {KeyFile} 可被其他用户读取。请执行 chmod 600 后再启动。");
        try
        {
            return X509Certificate2.CreateFromPemFile(KeyFile);
        }
        catch (Exception fault) when (fault is CryptographicException or ArgumentException)
        {
            throw new DataFolderException($"证书文件 {KeyFile} 已损坏。请从备份取回；或者删除它，再让每台电脑和手机重新安装证书。");
        }
    }

    private X509Certificate2 MakeAuthority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request($"CN=Qingjian Local CA, OU={Name}", key, X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority(pathLengthConstraint: 0));
        request.CertificateExtensions.Add(BuildNameConstraints());
        var certificate = request.CreateSelfSigned(AuthorityFrom, new[] { clock.GetUtcNow(), AuthorityFrom }.Max() + AuthorityLife);

        Directory.CreateDirectory(Path.GetDirectoryName(KeyFile)!);
        var fileOptions = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            fileOptions.UnixCreateMode = OwnerOnlyMode;
        using (var file = new FileStream(KeyFile + ".new", fileOptions))
        {
            file.Write(Encoding.ASCII.GetBytes($"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n"));
            file.Flush(flushToDisk: true);
        }
        File.Move(KeyFile + ".new", KeyFile, overwrite: true);
        return certificate;
    }

    private X509Certificate2 MakeServer(X509Certificate2 issuer)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        // OpenSSL would take a bare address in the common name for a host name, which the authority may not vouch for.
        var request = Request(address is null ? $"CN={Name}" : $"CN=Qingjian {Name}", key, X509KeyUsageFlags.DigitalSignature);
        var names = new SubjectAlternativeNameBuilder();
        if (address is null)
            names.AddDnsName(Name);
        else
            names.AddIpAddress(address);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForEndEntity(critical: true));
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(issuer, true, false));
        var from = new[] { clock.GetUtcNow() - BackdateMargin, issuer.NotBefore }.Max();
        using var signed = request.Create(issuer, from, new[] { from + ServerLife, issuer.NotAfter }.Min(), RandomNumberGenerator.GetBytes(16));
        using var withKey = signed.CopyWithPrivateKey(key);
        // TLS on Windows cannot use a key that never was in a store.
        return X509CertificateLoader.LoadPkcs12(withKey.Export(X509ContentType.Pkcs12), null);
    }

    private static CertificateRequest Request(string subject, ECDsa key, X509KeyUsageFlags usage)
    {
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509KeyUsageExtension(usage, critical: true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid("1.3.6.1.5.5.7.3.1")], critical: false));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return request;
    }

    // RFC 5280 4.2.1.10: permits this name with its subdomains and no IP address, or this IP address and no real name. So a stolen key cannot be used to
    // impersonate any other site to the devices that trust it.
    private X509Extension BuildNameConstraints()
    {
        static Asn1Tag Tag(int number) => new(TagClass.ContextSpecific, number);
        var der = new AsnWriter(AsnEncodingRules.DER);
        using (der.PushSequence())
        {
            using (der.PushSequence(Tag(0)))
            {
                using (der.PushSequence())
                    der.WriteCharacterString(UniversalTagNumber.IA5String, address is null ? Name : "invalid", Tag(2));
                if (address?.GetAddressBytes() is { } bytes)
                    using (der.PushSequence())
                        der.WriteOctetString([.. bytes, .. bytes.Select(_ => byte.MaxValue)], Tag(7));
            }
            if (address is null)
                using (der.PushSequence(Tag(1)))
                    for (var addressAndMask = 8; addressAndMask <= 32; addressAndMask += 24)
                        using (der.PushSequence())
                            der.WriteOctetString(new byte[addressAndMask], Tag(7));
        }
        return new X509Extension("2.5.29.30", der.Encode(), critical: true);
    }
}
