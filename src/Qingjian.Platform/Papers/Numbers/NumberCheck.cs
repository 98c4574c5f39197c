using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Platform.Papers;

/// <summary>An agency may have given numbers that the restored data lack. The row stays until somebody has said where its series go on.</summary>
public sealed class NumberCheck
{
    /// <summary>Id of the agency.</summary>
    public required string Id { get; init; }

    /// <summary>Its division, by which series are counted.</summary>
    public required string Division { get; init; }

    /// <summary>The instant up to which the data are complete.</summary>
    public DateTimeOffset BackupAt { get; init; }

    /// <summary>When they were restored.</summary>
    public DateTimeOffset RestoredAt { get; init; }

    /// <summary>Asks it of some agencies. The data may be of an older version, which can still open them afterwards.</summary>
    public static async Task Demand(
        HouseStore house,
        IEnumerable<(string Id, string Division)> agencies,
        DateTimeOffset backupAt,
        DateTimeOffset now,
        CancellationToken stop
    )
    {
        await house.Execute(
            "CREATE TABLE IF NOT EXISTS platform_number_check "
                + "(id TEXT PRIMARY KEY, division TEXT NOT NULL, backup_at BIGINT NOT NULL, restored_at BIGINT NOT NULL)",
            stop
        );
        // A check that is still open from an earlier restore keeps its earlier time.
        foreach (var (id, division) in agencies)
            await house.Execute(
                "INSERT INTO platform_number_check (id, division, backup_at, restored_at) VALUES (@p0, @p1, @p2, @p3) ON CONFLICT (id) DO NOTHING",
                stop,
                id,
                division,
                backupAt.ToUnixTimeMilliseconds(),
                now.ToUnixTimeMilliseconds()
            );
    }

    internal string Cause() => $"数据已从备份恢复，{BeijingTime.ClockOf(BackupAt):yyyy-MM-dd HH:mm} 以后发出的文书不在系统里";

    internal string Page() => $"/opening/agency?id={Id}&field=numbers";

    internal Refusal Refuse(Agency agency) =>
        Refusal.Of("numbers-restored", $"{Cause()}，现在编号可能重号。请安全管理员先在“机关信息和文号”中核对{agency.Name}已用的文号。") with
        {
            Path = Page(),
        };
}
