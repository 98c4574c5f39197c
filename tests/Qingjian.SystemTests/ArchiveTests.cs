using System.Globalization;
using Npgsql;
using Qingjian.Platform.Cluster;
using Qingjian.SystemTests.Running;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>R23 for a cluster: all three database servers are lost, and come back from the encrypted archive, across a promotion.</summary>
public sealed class ArchiveTests : IDisposable
{
    private static readonly bool Long = Environment.GetEnvironmentVariable("QINGJIAN_LONG") == "1";
    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-archive-").FullName;

    private string Key => Path.Combine(folder, "backup.key");

    [Fact]
    public async Task Three_lost_servers_come_back_from_base_backup_and_log()
    {
        // The servers run as another user.
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(folder, (UnixFileMode)0b111_111_111);
        MasterKey.Make(Key);
        await using var three = await ThreeServers.Start($"ARCHIVE={folder}\nARCHIVE_KEY={Key}\nARCHIVE_SECONDS=1\n");
        await Says(three, 0, "已存入", "base");
        await Ask(three, "CREATE TABLE kept AS SELECT generate_series(1, 1000) AS n");
        await three.Kill(0);
        await Says(three, 0, "可以写入", "promote");
        await Ask(three, "INSERT INTO kept SELECT generate_series(1001, 2000)");
        var between = (DateTime)(await Ask(three, "SELECT date_trunc('second', now()) + '1 s' FROM pg_sleep(1.1)"))!;
        var middle = await Archived(three, "INSERT INTO kept VALUES (2001)");
        var later = (DateTime)(await Ask(three, "SELECT date_trunc('second', now()) + '1 s' FROM pg_sleep(1.1)"))!;
        await Archived(three, "INSERT INTO kept VALUES (2002)");
        await Says(three, 2, "已经存在", "restore");
        await three.LoseAll();
        await Says(three, 2, "qingjian-db restore", "first");

        var whole = await File.ReadAllBytesAsync(middle);
        File.Move(middle, $"{folder}/away");
        await Says(three, 2, "缺了日志", "restore");
        if (Long)
            await DamageAndAnotherKeyAreSaid(three, middle, whole);
        File.Move($"{folder}/away", middle, overwrite: true);
        (await RowsAfter(three, "restore")).ShouldBe(2002);
        if (!Long)
            return;
        (await RowsAfter(three, "restore", between.ToString("u", CultureInfo.InvariantCulture))).ShouldBe(2000);
        (await RowsAfter(three, "restore", later.ToString("u", CultureInfo.InvariantCulture))).ShouldBe(2001, "the first try went too far back");
    }

    private async Task DamageAndAnotherKeyAreSaid(ThreeServers three, string segment, byte[] whole)
    {
        await File.WriteAllBytesAsync(segment, whole[..^10]);
        await Says(three, 2, "已损坏", "restore");
        File.Move(Key, $"{Key}.right");
        await Says(three, 2, "读不到归档密钥", "restore");
        MasterKey.Make(Key);
        await Says(three, 2, "不是归档时的密钥", "restore");
        File.Move($"{Key}.right", Key, overwrite: true);
    }

    // Nobody switches the segment: the server does so by its time limit.
    private async Task<string> Archived(ThreeServers three, string change)
    {
        await Ask(three, change);
        var segment = Path.Combine(folder, "wal", (string)(await Ask(three, "SELECT pg_walfile_name(pg_current_wal_lsn())"))!);
        await Patience.Until(() => File.Exists(segment), $"{segment} is archived");
        return segment;
    }

    private async Task<long> RowsAfter(ThreeServers three, params string[] command)
    {
        await Says(three, 0, "已恢复", command);
        three.Boot(0);
        await Patience.Until(async () => (await three.Run("status")).Said.Contains("没有备库跟随的主库", StringComparison.Ordinal), "it serves");
        var rows = (long)(await Ask(three, "SELECT count(*) FROM kept"))!;
        await Archived(three, "SET synchronous_commit = local; SELECT pg_logical_emit_message(true, 'test', '')");
        await three.LoseAll();
        return rows;
    }

    private static async Task Says(ThreeServers three, int code, string words, params string[] command)
    {
        var (ended, said) = await three.Run(command);
        (ended, said.Contains(words, StringComparison.Ordinal)).ShouldBe((code, true), said);
    }

    private static async Task<object?> Ask(ThreeServers three, string sql)
    {
        await using var source = NpgsqlDataSource.Create($"{three.ConnectionString};Pooling=False");
        await using var command = source.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }

    public void Dispose() => Directory.Delete(folder, true);
}
