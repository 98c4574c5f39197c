namespace Qingjian.Monitoring.Ingestion.Gateway.Quarantine;

/// <summary>Stores the packets that were held while the passwords of their loggers could not be read, once they can.</summary>
[Job("密钥找回后补收报文")]
internal sealed class ReleaseAfterKeyLoss(ReplayQuarantined replay, GatewayDb db, LiveSignals live) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(5);

    public async Task Run(CancellationToken ct)
    {
        if (await replay.RunForFoundKeys(ct) is not (> 0 and var released))
            return;
        await db.Commit(new AuditRecord("quarantine.release", "quarantine", RefusalReasons.KeyLost, $"密封密钥找回后重放隔离报文，入库 {released} 条"), ct);
        live.Raise("quarantine");
    }
}
