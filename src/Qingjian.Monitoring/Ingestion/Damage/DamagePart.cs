using Qingjian.Platform.Operations.Health;

namespace Qingjian.Monitoring.Ingestion.Damage;

/// <summary>Reports damaged blocks to the administrator. The report is an alarm until he has acknowledged every block.</summary>
internal sealed class DamagePart(MonitoringDb db) : IHealthSource
{
    private const int MaxNamesShown = 3;

    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct)
    {
        var all = await db.Set<DamagedBlock>().AsNoTracking().Where(block => block.State != DamagedBlockState.Readable).ToListAsync(ct);
        if (all.Count == 0)
            return [];
        var blockNames = string.Join(
            '、',
            all.OrderBy(block => block.State).ThenBy(block => block.FromAt).Take(MaxNamesShown).Select(block => block.Describe())
        );
        return
        [
            new HealthPart("归档数据", HealthLevel.Doubtful, $"{all.Count} 处损坏", $"无法读取{blockNames}{(all.Count > MaxNamesShown ? "等" : "")}。")
            {
                Advice = "均已确认。请继续保留损坏之前的备份。",
                Path = "/damaged-blocks",
                OfHouse = true,
                Grave = true,
            }.WorsenIf(
                all.Exists(block => block.State == DamagedBlockState.Found),
                HealthLevel.Faulty,
                "其他数据照常处理。请检查磁盘，将备份目录另存一份，再到“数据损坏”中确认。"
            ),
        ];
    }
}
