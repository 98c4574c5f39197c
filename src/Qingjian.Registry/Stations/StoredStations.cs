using System.Collections.Frozen;
using System.Data.Common;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Stations;

/// <summary>Reads monitors with their bindings as the gateway needs them.</summary>
internal sealed class StoredStations(MainDatabase database, SecretBox secrets, ILogger log)
{
    public Task<List<Station>> LoadAll(CancellationToken ct) => Read("TRUE", [], ct);

    public Task<List<Station>> LoadOfEnterprise(string id, CancellationToken ct) => Read("enterprise_id = @p0", [id], ct);

    public async Task<List<Station>> LoadInShares(HashSet<string> shares, CancellationToken ct) =>
        shares.Count == 0 ? [] : await Read($"{StationShares.ShareSql} IN ({string.Join(", ", shares.Select((_, n) => $"@p{n}"))})", [.. shares], ct);

    private async Task<List<Station>> Read(string condition, object[] values, CancellationToken ct)
    {
        var monitors = await database.Rows(
            $"""
            SELECT id, mn, name, enterprise_id, (SELECT e.name FROM registry_enterprise e WHERE e.id = m.enterprise_id), division, state, edition, medium,
              system_type, crc_mode, accept_wrong_length, accept_wrong_password, rtd_interval, min_interval, data_time_is_period_end, successor_id,
              sealed_password, sealed_key, sealed_key_before, sealed_key_next, key_since, key_wanted_by, key_sent_at, key_tries,
              (SELECT e.state FROM registry_enterprise e WHERE e.id = m.enterprise_id), key_shared
            FROM registry_monitor m WHERE {condition}
            """,
            row =>
                (Station: ReadStation(row), Password: row.GetString(17), Key: row.TextOrNull(18), KeyBefore: row.TextOrNull(19), KeyNext: row.TextOrNull(20)),
            ct,
            values
        );
        var bindingRows = await database.Rows(
            $"""
            SELECT b.monitor_id, b.outlet_id, o.name, o.code, b.codes, b.record, b."from", b.until
            FROM registry_binding b JOIN registry_outlet o ON o.id = b.outlet_id WHERE b.monitor_id IN (SELECT id FROM registry_monitor WHERE {condition})
            """,
            row => (MonitorId: row.GetString(0), Binding: ReadBinding(row)),
            ct,
            values
        );
        var bindings = bindingRows.ToLookup(row => row.MonitorId, row => row.Binding);
        var formerKeyRows = await database.Rows(
            $"""
            SELECT monitor_id, sealed_key FROM registry_former_key
            WHERE monitor_id IN (SELECT id FROM registry_monitor WHERE {condition}) ORDER BY retired_at DESC
            """,
            row => (MonitorId: row.GetString(0), Key: row.GetString(1)),
            ct,
            values
        );
        var formerKeys = formerKeyRows.ToLookup(row => row.MonitorId, row => row.Key);
        // Secrets are decrypted after the connection is released, because loading a key that is not yet known needs a connection of its own.
        return monitors.ConvertAll(row =>
        {
            var (password, key) = (Decrypt(row.Password, row.Station.Mn, "password"), Decrypt(row.Key, row.Station.Mn, "encryption key"));
            return row.Station with
            {
                Password = Encoding.ASCII.GetBytes(password ?? ""),
                PasswordLost = password is null,
                Key = Convert.FromHexString(key ?? ""),
                KeyLost = key is null,
                KeyBefore = Convert.FromHexString(Decrypt(row.KeyBefore, row.Station.Mn, "former encryption key") ?? ""),
                KeyNext = Convert.FromHexString(Decrypt(row.KeyNext, row.Station.Mn, "next encryption key") ?? ""),
                FormerKeys =
                [
                    .. formerKeys[row.Station.MonitorId].Select(each => Convert.FromHexString(Decrypt(each, row.Station.Mn, "former encryption key") ?? "")),
                ],
                Bindings = [.. bindings[row.Station.MonitorId].OrderByDescending(b => b.Record).ThenByDescending(b => b.From)],
            };
        });
    }

    private static Station ReadStation(DbDataReader row) =>
        new(
            row.GetString(0),
            row.GetString(1),
            row.GetString(2),
            row.GetString(3),
            row.GetString(4),
            row.GetString(5),
            row.ReadEnum<MonitorState>(6),
            Password: Array.Empty<byte>(),
            row.ReadEnum<ProtocolEdition>(7),
            row.ReadEnum<Medium>(8),
            row.GetString(9),
            row.ReadEnum<CrcMode>(10),
            AcceptWrongLength: row.GetBoolean(11),
            AcceptWrongPassword: row.GetBoolean(12),
            RtdInterval: TimeSpan.FromSeconds(row.GetInt32(13)),
            MinInterval: TimeSpan.FromMinutes(row.GetInt32(14)),
            row.GetBoolean(15),
            SuccessorId: row.TextOrNull(16),
            Bindings: []
        )
        {
            KeySince = row.IsDBNull(21) ? null : row.Instant(21),
            KeyWantedBy = row.TextOrNull(22),
            KeySentAt = row.IsDBNull(23) ? null : row.Instant(23),
            KeyTries = row.GetInt32(24),
            KeyShared = row.IsDBNull(26) ? null : row.GetBoolean(26),
            Idle = row.ReadEnum<EnterpriseState>(25) != EnterpriseState.Operating,
        };

    private static StationBinding ReadBinding(DbDataReader row) =>
        new(
            row.GetString(1),
            row.GetString(2),
            row.GetString(3),
            JsonSerializer.Deserialize<string[]>(row.GetString(4))!.ToFrozenSet(),
            row.GetBoolean(5),
            row.DayOrNull(6)!.Value,
            row.DayOrNull(7)
        );

    // Decrypts a secret; null when it cannot be decrypted.
    private string? Decrypt(string? sealedText, string mn, string what)
    {
        if (sealedText is null)
            return "";
        try
        {
            return secrets.Open(sealedText);
        }
        catch (System.Security.Cryptography.CryptographicException)
        {
            log.LogError("The {What} of monitor {Mn} cannot be opened: its sealing key is missing. Put the key back, or enter it again.", what, mn);
            return null;
        }
    }
}
