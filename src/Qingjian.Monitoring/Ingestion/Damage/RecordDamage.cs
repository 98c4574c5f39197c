using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Damage;

/// <summary>Records the damaged blocks that the readers of this process have met, each once for the whole installation.</summary>
[Job("登记损坏的数据", RunsOnEachNodeWith = NodeRoles.Gateway | NodeRoles.Worker | NodeRoles.Web)]
internal sealed class RecordDamage(
    MonitoringDb db,
    Workflow<DamagedBlock> workflow,
    Leases leases,
    IRawStore raw,
    StoredBlocks stored,
    DamagedHours hours,
    DamagedChunks byChecks
) : IRecurringJob
{
    private IQueryable<DamagedBlock> Recorded => db.Set<DamagedBlock>().AsNoTracking().Where(block => block.State != DamagedBlockState.Readable);

    public async Task Run(CancellationToken ct)
    {
        while (byChecks.Found.TryDequeue(out var first))
            raw.Blocks.FindContaining(first);
        if (!raw.Blocks.Damaged.Any() && !hours.All.Any())
            return;
        await using var lease = await leases.TryTake("monitoring.damage", ct);
        if (lease is null)
            return;
        var recordedKeys = (await Recorded.ToListAsync(ct)).Select(block => (block.Mn, block.Start)).ToHashSet();
        // Each block is read once more, because it may have been restored since the damage was detected.
        var chunks = raw.Blocks.Damaged.Where(chunk =>
            !recordedKeys.Contains(("", chunk.First)) && raw.Blocks.FindContaining(chunk.First) is { IsDamaged: true }
        );
        var hourBlocks = hours.All.Where(block =>
            !recordedKeys.Contains((block.Mn, block.Start)) && stored.CheckHourBlocks(block.Start, block.Mn) is [{ Sound: false }]
        );
        foreach (
            var block in DescribeDamage
                .FromChunks(raw.Blocks, chunks, db.Now, ct)
                .Concat(hourBlocks.Select(block => DescribeDamage.FromHourBlock(block, db.Now)))
        )
            await workflow.Commit(block, workflow.BeginCreate(block, "find", $"无法读取{block.Describe()}", ct));
    }

    /// <summary>The months of raw packets that retention has to spare, because they hold damaged bytes.</summary>
    public async Task<HashSet<Month>> ListDamagedMonths(CancellationToken ct)
    {
        var months = raw.Blocks.Damaged.Select(chunk => raw.Blocks.PlaceOf(chunk).Month).ToHashSet();
        foreach (var block in await Recorded.Where(block => block.Kind == DamagedBlockKind.Packets).ToListAsync(ct))
            if (Month.TryParse(block.Month, out var month))
                months.UnionWith([month, Month.OfInstant(block.ToAt.ToUnixTimeMilliseconds())]);
        return months;
    }
}
