using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Stations;

namespace Qingjian.Registry.Sources;

/// <summary>The one place where the keys of a logger change. No key is ever thrown away.</summary>
internal sealed class MonitorKeys(RegistryDb db, SecretBox secrets, StationSnapshot stations, LiveSignals live) : IMonitorKeys
{
    private static readonly TimeSpan KeyTransitTime = TimeSpan.FromMinutes(5);

    /// <summary>Sets a key that a person has typed, as hexadecimal digits: null changes nothing, and empty removes the key. The caller commits.</summary>
    public void EnterKey(Monitor row, string? key)
    {
        if (key is null || IsSameKey(row.SealedKey, Convert.FromHexString(key)))
            return;
        // A key sent a moment ago stays pending, because the logger may still be adopting it.
        if (key.Length == 0 || !(db.Now - row.KeySentAt < KeyTransitTime) || IsSameKey(row.SealedKeyNext, Convert.FromHexString(key)))
        {
            RetireKey(row, row.SealedKeyNext);
            row.SealedKeyNext = null;
        }
        ActivateKey(row, key.Length == 0 ? null : secrets.Seal(key));
        if (key.Length > 0)
            return;
        RetireKey(row, row.SealedKeyBefore);
        (row.SealedKeyBefore, row.KeySince) = (null, null);
    }

    public async Task<bool> RequestChange(Station station, bool atOnce, CancellationToken ct)
    {
        if (await FindMonitor(station, ct) is not { } row || !IsSameKey(row.SealedKey, station.Key.Span))
            return false;
        (row.KeyWantedBy, row.KeyTries) = (db.Caller.Name, atOnce ? 0 : row.KeyTries);
        return await TryCommit(row, "monitor.key.want", $"要求更换数采仪{row.Mn}的密钥", ct);
    }

    public async Task<bool> Cancel(Station station, CancellationToken ct)
    {
        if (await FindMonitor(station, ct) is not { KeyWantedBy: not null } row)
            return false;
        row.KeyWantedBy = null;
        return await TryCommit(row, "monitor.key.cancel", $"取消更换数采仪{row.Mn}的密钥", ct);
    }

    public async Task<bool> StateSharing(Station station, bool isShared, CancellationToken ct)
    {
        if (await FindMonitor(station, ct) is not { } row)
            return false;
        row.KeyShared = isShared;
        return await TryCommit(row, "monitor.key.sharing", $"确认数采仪{row.Mn}的密钥{(isShared ? "与其他平台共用" : "仅本平台使用")}", ct);
    }

    public async Task<bool> Offer(Station station, ReadOnlyMemory<byte> key, CancellationToken ct)
    {
        if (await FindMonitor(station, ct) is not { } row)
            return false;
        if (!IsSameKey(row.SealedKey, station.Key.Span) || !IsSameKey(row.SealedKeyNext, station.KeyNext.Span) || row.KeySentAt != station.KeySentAt)
        {
            await stations.RefreshOf(station.EnterpriseId, ct);
            return false;
        }
        if (!IsSameKey(row.SealedKeyNext, key.Span))
        {
            RetireKey(row, row.SealedKeyNext);
            row.SealedKeyNext = secrets.Seal(Convert.ToHexString(key.Span));
        }
        (row.KeySentAt, row.KeyTries) = (db.Now, row.KeyTries + 1);
        return await TryCommit(row, "monitor.key.offer", $"保存将要下发给数采仪{row.Mn}的新密钥", ct);
    }

    public async Task<bool> Confirm(Station station, ReadOnlyMemory<byte> key, CancellationToken ct)
    {
        if (await FindMonitor(station, ct) is not { SealedKeyNext: { } next } row || !IsSameKey(next, key.Span))
            return false;
        row.SealedKeyNext = null;
        ActivateKey(row, next);
        return await TryCommit(row, "monitor.key.confirm", $"数采仪{row.Mn}启用新密钥", ct);
    }

    public async Task<bool> RetireKeyBefore(Station station, CancellationToken ct)
    {
        if (await FindMonitor(station, ct) is not { SealedKeyBefore: { } before } row || !IsSameKey(row.SealedKey, station.Key.Span))
            return false;
        RetireKey(row, before);
        row.SealedKeyBefore = null;
        return await TryCommit(row, "monitor.key.retire", $"数采仪{row.Mn}已用新密钥上报，停用原密钥", ct);
    }

    // The key before stays good until the logger has changed over.
    private void ActivateKey(Monitor row, string? sealedKey)
    {
        RetireKey(row, row.SealedKeyBefore);
        (row.SealedKey, row.SealedKeyBefore, row.KeySince, row.KeyWantedBy, row.KeyTries) = (sealedKey, row.SealedKey, db.Now, null, 0);
    }

    private void RetireKey(Monitor row, string? sealedKey)
    {
        if (sealedKey is not null)
            db.FormerKeys.Add(
                new FormerKey
                {
                    Id = NewId.Make(),
                    MonitorId = row.Id,
                    SealedKey = sealedKey,
                    RetiredAt = db.Now,
                }
            );
    }

    private bool IsSameKey(string? sealedKey, ReadOnlySpan<byte> key)
    {
        try
        {
            return (sealedKey is null ? "" : secrets.Open(sealedKey)) == Convert.ToHexString(key);
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private Task<Monitor?> FindMonitor(Station station, CancellationToken ct) => db.Monitors.SingleOrDefaultAsync(row => row.Id == station.MonitorId, ct);

    private async Task<bool> TryCommit(Monitor row, string kind, string title, CancellationToken ct)
    {
        try
        {
            db.Entry(row).State = EntityState.Modified;
            await db.Commit(new AuditRecord(kind, "monitor", row.Id, title), ct);
        }
        catch (DbUpdateConcurrencyException)
        {
            return false;
        }
        finally
        {
            db.ChangeTracker.Clear();
        }
        await stations.RefreshOf(row.EnterpriseId!, CancellationToken.None);
        live.Raise("links");
        live.Raise("sources");
        return true;
    }
}
