using System.Globalization;
using System.Security.Cryptography.X509Certificates;
using Qingjian.Platform.Core.Storage;
using Qingjian.SystemTests.Running;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>R23 under Patroni: a cluster moves over from <c>qingjian-db</c>, loses all its disks, and goes back to a time before a mistake.</summary>
[Trait("run", "long")]
public sealed class PatroniArchiveTests
{
    [LongFact]
    public async Task A_moved_cluster_comes_back_from_its_encrypted_archive_to_the_end_or_to_a_time()
    {
        await using var former = new FormerPrimary();
        await former.Start();
        await using var three = await PatroniServers.Prepare(former.Settings);
        three.ConnectionString.ShouldContain($"Password={FormerPrimary.HousePassword};");
        await three.Says(2, "qingjian-cluster adopt", "first");
        await three.Says(0, "已复制", "adopt");
        var primary = await three.BootAll();
        await OnlyTheClusterIsAnswered(three);
        await AskAsProgram(three, "CREATE TABLE platform_inbox (listener TEXT, fact_id BIGINT, at BIGINT)");

        var early = await Moment(three, primary);
        var segment = await Archived(three, primary, "INSERT INTO kept VALUES (1001)");
        var late = await Moment(three, primary);
        await Archived(three, primary, "DELETE FROM kept WHERE n > 10");
        (await File.ReadAllBytesAsync(segment))[..8].ShouldBe("Salted__"u8.ToArray());
        await three.Says(2, "还在运行", "restore");
        await three.LoseAll();

        await three.Says(2, "读不懂时间", "restore", "昨天");
        await three.Says(2, "没有这么早", "restore", "2020-01-01 00:00");
        File.Move(segment, $"{three.Archive}/away");
        await three.Says(2, "缺了日志", "restore");
        File.Move($"{three.Archive}/away", segment);
        (await RowsAfter(three, "restore")).ShouldBe(10L);
        // The other two machines now hold newer data, and must not bring them back.
        (await RowsAfter(three, "restore", early)).ShouldBe(1000L);
        (await RowsAfter(three, "restore", late)).ShouldBe(1001L);

        await Task.WhenAll(three.Lose(1), three.Lose(2));
        await three.Says(2, "--accept-loss", "take-over");
        (await RowsAfter(three, "take-over", "--accept-loss")).ShouldBe(1001L);
    }

    private static async Task OnlyTheClusterIsAnswered(PatroniServers three)
    {
        using var certificate = X509Certificate2.CreateFromPemFile($"{three.Disk(0)}/run/cluster.crt", $"{three.Disk(0)}/run/cluster.key");
        var server = new Uri($"https://{three.Addresses[0]}");
        foreach (var (after, path) in new[] { (1, "patroni"), (2, "version"), (3, "version") })
        {
            var address = $"https://{server.Host}:{server.Port + after}/{path}";
            await Should.ThrowAsync<HttpRequestException>(() => Get(address, []));
            (await Get(address, [certificate])).ShouldStartWith("{");
        }

        async Task<string> Get(string address, X509Certificate2[] own)
        {
            using var handler = new HttpClientHandler();
            handler.ServerCertificateCustomValidationCallback = (_, shown, _, _) => shown?.Thumbprint == certificate.Thumbprint;
            handler.ClientCertificates.AddRange(own);
            using var http = new HttpClient(handler);
            return await http.GetStringAsync(address);
        }
    }

    private static async Task<string> Moment(PatroniServers three, int primary)
    {
        var moment = await three.Ask(primary, "SELECT date_trunc('second', now() AT TIME ZONE 'Asia/Shanghai') + '2 s' FROM pg_sleep(2.1)");
        return ((DateTime)moment!).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
    }

    /// <returns>The file of the archive that holds the change.</returns>
    private static async Task<string> Archived(PatroniServers three, int primary, string change)
    {
        await three.Ask(primary, change);
        var name = await three.Ask(primary, "SELECT pg_walfile_name(pg_switch_wal())");
        await Patience.Until(() => Files().Length > 0, "the segment in the archive", () => three.Logs);
        return Files()[0];

        string[] Files() => Directory.GetFiles(three.Archive, $"{name}-*.zst", SearchOption.AllDirectories);
    }

    private static async Task<object?> RowsAfter(PatroniServers three, params string[] command)
    {
        await three.Says(0, "systemctl start qingjian-cluster", command);
        var rows = await three.Ask(await three.BootAll(), "SELECT count(*) FROM kept");
        (await AskAsProgram(three, "SELECT count(*) FROM platform_inbox WHERE listener = 'restore' AND at - fact_id BETWEEN 0 AND 3600000")).ShouldBe(1L);
        await three.StopAll();
        return rows;
    }

    private static async Task<object?> AskAsProgram(PatroniServers three, string sql)
    {
        await using var servers = new PostgresServers(three.ConnectionString);
        await using var command = servers.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }
}
