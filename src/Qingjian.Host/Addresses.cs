using System.Net;
using Qingjian.Host.Tls;
using Qingjian.Registry;

namespace Qingjian.Host;

/// <summary>Tells whoever installed the program where its pages are, and the link that creates the first administrator.</summary>
internal static class Addresses
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    /// <summary>Addresses that a browser can open. Nobody can open 0.0.0.0, so it is replaced by the machine's own addresses.</summary>
    /// <param name="listening">An address of <c>Urls</c>, as the server bound it.</param>
    /// <param name="resolveAddresses">Gives the addresses behind the one that is bound.</param>
    public static List<string> ToBrowsableUrls(string listening, Func<IPAddress, IEnumerable<IPAddress>> resolveAddresses) =>
        Uri.TryCreate(listening, UriKind.Absolute, out var url) && IPAddress.TryParse(url.DnsSafeHost, out var bound)
            ? [.. resolveAddresses(bound).DefaultIfEmpty(IPAddress.Loopback).Select(address => $"{url.Scheme}://{new IPEndPoint(address, url.Port)}")]
            : [listening];

    public static string DescribeFirstUse(WebApplication app, string code) =>
        $"首次使用：请打开 {PageUrlsOf(app)[0]}/setup?code={code} 创建首个安全管理员（链接只能用一次）。";

    /// <summary>Writes the text that <c>qingjian address</c> prints into the service's systemd runtime folder, and rewrites it once the setup link is used.
    /// Only root and the service can read that folder, and it is removed when the service stops.</summary>
    public static async Task MaintainAddressFile(WebApplication app)
    {
        // A folder with another name was inherited from some other service that started this program.
        if (app.Configuration["RUNTIME_DIRECTORY"] is not { } folder || Path.GetFileName(folder) != "qingjian")
            return;
        var (file, ct) = (Path.Combine(folder, "addresses.txt"), app.Lifetime.ApplicationStopping);
        try
        {
            while (true)
            {
                var damaged = app.Services.GetRequiredService<MainDatabase>().Damage.IsFound;
                var code = damaged ? null : await app.Services.FirstAdministratorCode();
                await File.WriteAllLinesAsync(file + ".new", damaged ? [DatabaseDamage.Refusal.Message] : BuildLines(app, code), ct);
                File.Move(file + ".new", file, overwrite: true);
                if (code is null)
                    return;
                await Task.Delay(PollInterval, ct);
            }
        }
        catch (OperationCanceledException) { }
        catch (Exception fault)
        {
            app.Logger.LogWarning(fault, "The addresses for `qingjian address` were not written.");
        }
    }

    private static List<LocalAuthorities.Entrance> EntrancesOf(WebApplication app) =>
        app.Services.GetService<LocalAuthorities>()?.ListEntrances(app.Urls) ?? [];

    private static List<string> PageUrlsOf(WebApplication app) =>
        EntrancesOf(app) is [_, ..] entrances
            ? [.. entrances.Select(entrance => entrance.Origin).Distinct()]
            : ToBrowsableUrls(app.Urls.First(), OwnAddresses.ListReachable);

    private static IEnumerable<string> BuildLines(WebApplication app, string? code)
    {
        var pages = PageUrlsOf(app);
        yield return "清鉴正在运行。";
        yield return $"网页地址：{string.Join(" 或 ", pages)}";
        if (Uri.TryCreate(pages[0], UriKind.Absolute, out var first) && first.IsLoopback)
            yield return "这个地址只有服务器自己能打开。办公电脑要访问，请执行 sudo qingjian setup；如已设置反向代理，请使用代理的地址。";
        foreach (var entrance in EntrancesOf(app))
        {
            yield return "";
            yield return $"每台电脑和手机第一次使用前，先打开 {entrance.Guide} 按提示安装证书，并核对指纹：";
            yield return $"  SHA-256：{entrance.Authority.Fingerprint}";
            yield return $"  SHA-1（Windows 显示这一个）：{entrance.Authority.Thumbprint}";
        }
        if (code is null)
            yield break;
        yield return "";
        yield return DescribeFirstUse(app, code);
        yield return "清鉴重新启动后链接会变；执行 sudo qingjian address 可以再看一次。";
    }
}
