using System.Diagnostics;
using System.Net;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Qingjian.Tests.Fixtures;

namespace Qingjian.SystemTests.Running;

/// <summary>nginx with the sample of the manual, on loopback, in front of a program. Only ports, certificate and name are put in, as a reader would.</summary>
internal sealed class Nginx : IAsyncDisposable
{
    public const string Name = "qingjian.example.gov.cn";
    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-nginx-").FullName;
    private readonly X509Certificate2 certificate;
    private readonly Process process;

    public Nginx(HostProcess host)
    {
        certificate = Certificate();
        File.WriteAllText(Path.Combine(folder, "key.pem"), certificate.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem());
        File.WriteAllText(Path.Combine(folder, "certificate.pem"), certificate.ExportCertificatePem());
        var sample = File.ReadAllText(Path.Combine(Checkout.Root, "docs/nginx.conf"))
            .Replace("listen 443 ", $"listen 127.0.0.1:{Port} ", StringComparison.Ordinal)
            .Replace("listen 80;", $"listen 127.0.0.1:{Ports.Free()};", StringComparison.Ordinal)
            .Replace("/etc/nginx/qingjian.pem", Path.Combine(folder, "certificate.pem"), StringComparison.Ordinal)
            .Replace("/etc/nginx/qingjian.key", Path.Combine(folder, "key.pem"), StringComparison.Ordinal)
            .Replace("127.0.0.1:8080", $"127.0.0.1:{host.HttpPort}", StringComparison.Ordinal);
        File.WriteAllText(
            Path.Combine(folder, "nginx.conf"),
            $"user root; daemon off; pid {folder}/pid; error_log stderr; events {{}} http {{ access_log off; client_body_temp_path {folder}/body; proxy_temp_path {folder}/proxy;\n{sample}}}"
        );
        process = Process.Start(
            new ProcessStartInfo("nginx", ["-p", folder, "-e", "stderr", "-c", Path.Combine(folder, "nginx.conf")]) { RedirectStandardError = true }
        )!;
    }

    public int Port { get; } = Ports.Free();

    /// <summary>A browser that trusts this certificate alone and finds the name here.</summary>
    public HttpClient Browser()
    {
        var handler = new SocketsHttpHandler
        {
            ConnectCallback = async (_, ct) =>
            {
                var line = new System.Net.Sockets.Socket(System.Net.Sockets.SocketType.Stream, System.Net.Sockets.ProtocolType.Tcp);
                await line.ConnectAsync(IPAddress.Loopback, Port, ct);
                return new System.Net.Sockets.NetworkStream(line, ownsSocket: true);
            },
            SslOptions = { RemoteCertificateValidationCallback = (_, shown, _, _) => shown?.GetCertHashString() == certificate.GetCertHashString() },
        };
        return new HttpClient(handler)
        {
            BaseAddress = new Uri($"https://{Name}:{Port}"),
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultRequestHeaders = { { "X-Requested-With", "qingjian" }, { "Origin", $"https://{Name}:{Port}" } },
        };
    }

    public async ValueTask DisposeAsync()
    {
        // Its workers end with it only when it is asked to stop.
        process.SafeHandle.Signal(PosixSignal.SIGTERM);
        await process.WaitForExitAsync();
        process.Dispose();
        certificate.Dispose();
        Directory.Delete(folder, true);
    }

    private static X509Certificate2 Certificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Name}", key, HashAlgorithmName.SHA256);
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
    }
}
