using Qingjian.Ambient.Contract;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Ambient.Sites;

/// <summary>The loggers of sites, for the gateway.</summary>
internal sealed class SiteLoggers(MainDatabase database, SiteLaw law, SecretBox secrets, ILogger<SiteLoggers> log) : IOtherLoggers
{
    private sealed record Row(string Id, string Mn, string Name, string Division, SiteKind Kind, bool Closed, string SealedPassword, bool LabelsEnd);

    // The sum of the versions works as a change stamp, because sites are never removed and their versions only increase.
    public async Task<long> ReadStamp(CancellationToken ct) =>
        (await database.Rows("SELECT CAST(coalesce(sum(version), 0) AS BIGINT) FROM ambient_site", row => row.GetInt64(0), ct))[0];

    public async Task<IReadOnlyList<Station>> Read(CancellationToken ct)
    {
        var sites = await database.Rows(
            "SELECT id, mn, name, division, kind, closed, sealed_password, labels_end FROM ambient_site WHERE mn IS NOT NULL",
            row => new Row(
                row.GetString(0),
                row.GetString(1),
                row.GetString(2),
                row.GetString(3),
                row.ReadEnum<SiteKind>(4),
                row.GetBoolean(5),
                row.GetString(6),
                row.GetBoolean(7)
            ),
            ct
        );
        return [.. sites.Select(ToStation)];
    }

    private Station ToStation(Row site)
    {
        var password = DecryptPassword(site);
        return new(
            site.Id,
            site.Mn,
            site.Name,
            Station.NoEnterprise,
            "环境质量监测点位",
            site.Division,
            site.Closed ? MonitorState.Disabled : MonitorState.Active,
            Encoding.ASCII.GetBytes(password ?? ""),
            ProtocolEdition.Auto,
            site.Kind is SiteKind.Water or SiteKind.Groundwater ? Medium.Water : Medium.Air,
            law.GetNetwork(site.Kind).SystemType ?? "",
            CrcMode.Standard,
            AcceptWrongLength: false,
            AcceptWrongPassword: false,
            RtdInterval: TimeSpan.FromMinutes(1),
            MinInterval: TimeSpan.FromMinutes(5),
            site.LabelsEnd,
            SuccessorId: null,
            Bindings: []
        )
        {
            PasswordLost = password is null,
        };
    }

    private string? DecryptPassword(Row site)
    {
        try
        {
            return secrets.Open(site.SealedPassword);
        }
        catch (CryptographicException)
        {
            log.LogError("The password of the logger {Mn} cannot be opened: its sealing key is missing. Put the key back, or enter it again.", site.Mn);
            return null;
        }
    }
}
