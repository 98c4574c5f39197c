using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Core.Settings;

/// <summary>New values of a group. They replace all that was stored of it.</summary>
/// <param name="Version">The version that the page showed.</param>
/// <param name="Said">The new state in words, for the audit log; no secrets.</param>
public sealed record SettingChange(long Version, string Said)
{
    /// <summary>By key of the configuration.</summary>
    public Dictionary<string, string> Values { get; } = [];

    /// <summary>Values that are stored encrypted, by key of the configuration.</summary>
    public Dictionary<string, string> Secrets { get; } = [];
}

/// <summary>Stores settings and puts them in force in every program. They are read like any other: by their options, or from the configuration.</summary>
public sealed class SettingsStore
{
    private readonly PlatformDb db;
    private readonly MainDatabase database;
    private readonly StoredSettings stored;
    private readonly SecretBox box;
    private readonly ClusterNotifications notifications;
    private readonly LiveSignals live;

    internal SettingsStore(PlatformDb db, MainDatabase database, StoredSettings stored, SecretBox box, ClusterNotifications notifications, LiveSignals live) =>
        (this.db, this.database, this.stored, this.box, this.notifications, this.live) = (db, database, stored, box, notifications, live);

    /// <summary>Reads the state from the database, so that a form never starts from values that another program has just replaced. Read the options after
    /// calling this.</summary>
    public async Task<SettingState> LoadState(SettingGroup group, CancellationToken ct)
    {
        await Reload(database, stored, box, ct);
        return stored.StateOf(group);
    }

    /// <summary>The file, variable or flag that gives a key, in words; null for none.</summary>
    public string? FindFixingSource(string key) => stored.FindFixingSource([key]);

    /// <summary>Why a change would not be stored whatever its values; for a form that does costly work first.</summary>
    public async Task<Refusal?> CheckChangeable(SettingGroup group, long version, CancellationToken ct) =>
        await LoadState(group, ct) switch
        {
            { FixedBy: { } source } => Refusal.Of("setting-fixed", $"{group.Title}已由{source} 指定，不能在页面上修改。请在该处修改，或删除该配置后重启。"),
            var state when state.Version != version => Refusal.ChangedByOther,
            _ => null,
        };

    /// <summary>Stores a change as one audited action.</summary>
    public async Task<Refusal?> Save(SettingGroup group, SettingChange change, CancellationToken ct)
    {
        if (await CheckChangeable(group, change.Version, ct) is { } refusal)
            return refusal;
        if (await db.Set<SettingRow>().SingleOrDefaultAsync(each => each.Id == group.Id, ct) is { } row)
            db.ExpectVersion(row, change.Version);
        else
            db.Add(row = new() { Id = group.Id });
        row.Plain = JsonSerializer.Serialize(change.Values);
        row.SealedSecrets = change.Secrets.Count == 0 ? null : box.Seal(JsonSerializer.Serialize(change.Secrets));
        (row.ChangedBy, row.ChangedAt) = (db.Caller.Name, db.Now);
        await db.Commit(new AuditRecord("setting.change", "setting", group.Id, $"修改系统设置“{group.Title}”：{change.Said}"), ct);
        stored.Apply([DecryptRow(row, box)]);
        notifications.Notify(StoredSettings.Topic);
        live.Raise(StoredSettings.Topic);
        return null;
    }

    /// <summary>Loads the stored settings and applies them in this program.</summary>
    internal static async Task Reload(MainDatabase database, StoredSettings stored, SecretBox box, CancellationToken ct)
    {
        var rows = await database.Rows(
            "SELECT id, plain, sealed_secrets, changed_by, changed_at, version FROM platform_setting",
            row => new SettingRow
            {
                Id = row.GetString(0),
                Plain = row.GetString(1),
                SealedSecrets = row.TextOrNull(2),
                ChangedBy = row.GetString(3),
                ChangedAt = row.Instant(4),
                Version = row.GetInt64(5),
            },
            ct
        );
        stored.Apply(rows.ConvertAll(row => DecryptRow(row, box)));
    }

    private static StoredSettings.DecryptedRow DecryptRow(SettingRow row, SecretBox box)
    {
        var (values, unreadable) = (ParseValues(row.Plain), false);
        try
        {
            foreach (var (key, secret) in ParseValues(row.SealedSecrets is null ? "{}" : box.Open(row.SealedSecrets)))
                values[key] = secret;
        }
        // The sealing key is gone, or a command runs without the master key. The other settings still apply.
        catch (Exception fault) when (fault is CryptographicException or OptionsValidationException)
        {
            unreadable = true;
        }
        return new(row.Id, new(row.Version, FixedBy: null, row.ChangedBy, row.ChangedAt, unreadable), values);

        static Dictionary<string, string> ParseValues(string json) => JsonSerializer.Deserialize<Dictionary<string, string>>(json)!;
    }
}
