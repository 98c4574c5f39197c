using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Ambient.Sites;

/// <summary>Sets, changes or removes a site's logger.</summary>
internal static class SetLogger
{
    private const int LongestMn = 32,
        LongestPassword = 64;

    /// <param name="Mn">The MN as it appears in the packets; empty removes the logger.</param>
    /// <param name="Password">PW; null leaves the stored one as it is.</param>
    /// <param name="LabelsEnd">Whether the logger labels hours by their end.</param>
    /// <param name="Units">The units by factor code, where the logger does not use the HJ 212 unit.</param>
    internal sealed record Request(long Version, string Mn, string? Password = null, bool LabelsEnd = false, IReadOnlyDictionary<string, string>? Units = null)
        : IRequest;

    [Signals(Site.Topic)]
    public static async Task<Refusal?> Handle(
        [ById<AmbientDb>(ChecksVersion = true)] Site site,
        Request request,
        AmbientDb db,
        SiteLaw law,
        IStations stations,
        SecretBox secrets,
        CancellationToken ct
    )
    {
        if (site.CheckMayManage(db.Caller) is { } refusal)
            return refusal;
        var (mn, password) = (UserInput.ToHalfWidth(request.Mn).ToUpperInvariant(), request.Password?.Trim());
        var audit = new AuditRecord("site.logger", "site", site.Id, mn.Length == 0 ? $"取消{site.Name}的数采仪" : $"设置{site.Name}的数采仪{mn}");
        if (mn.Length == 0)
            (site.Mn, site.SealedPassword) = (null, null);
        else
        {
            if (ValidateLogger(mn, password, request, site, law.GetNetwork(site.Kind)) is { } fault)
                return fault;
            // Another process of the installation may have registered this MN a moment ago.
            await stations.Refresh(ct);
            if (stations.Find(mn) is { } other && other.MonitorId != site.Id)
                return Refusal.OfField("site-mn-known", "mn", $"MN {mn}已登记在企业或其他点位，同一MN不能重复登记，请核对设备。");
            if (mn != site.Mn)
                audit.Publish(new MonitorRegistered(site.Id, mn));
            (site.Mn, site.LabelsEnd, site.SentIn) = (mn, request.LabelsEnd, request.Units ?? new Dictionary<string, string>());
            site.SealedPassword = password is null ? site.SealedPassword : secrets.Seal(password);
        }
        await db.Commit(audit, ct);
        await stations.Refresh(ct);
        return null;
    }

    private static Refusal? ValidateLogger(string mn, string? password, Request request, Site site, SiteLaw.Network network)
    {
        if (network.SystemType is null)
            return Refusal.Of("site-no-logger", "HJ 212没有该类点位的系统编码，数据请用文件或接口报送。");
        if (!FitsHeader(mn, LongestMn))
            return Refusal.OfField("site-mn", "mn", $"MN应与报文中的写法一致：最多{LongestMn}位字母、数字或符号，不含逗号、分号和&。");
        if (password is null ? site.SealedPassword is null : password.Length == 0 || !FitsHeader(password, LongestPassword))
            return Refusal.OfField("site-password", "password", $"请按报文填写访问密码（PW）：最多{LongestPassword}位字母、数字或符号，不含逗号、分号和&。");
        return request.Units?.FirstOrDefault(pair => network.Find(pair.Key)?.ListUnits().Contains(pair.Value) != true).Key is { } code
            ? Refusal.OfField("site-unit", "units", $"因子{code}没有该单位，请从列表中选择。")
            : null;
    }

    private static bool FitsHeader(string text, int max) => text.Length <= max && text.All(sign => sign is >= '!' and <= '~' and not (',' or ';' or '&'));
}
