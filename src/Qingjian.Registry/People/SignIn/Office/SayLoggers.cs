namespace Qingjian.Registry.People.SignIn.Office;

/// <summary>The security administrator declares that the bureau has no loggers, or withdraws that declaration.</summary>
internal static class SayLoggers
{
    internal sealed record Request(bool None);

    public static async Task<Refusal?> Handle(Request request, SignInDb db, RegistryDb registry, IInstallationArea area, CancellationToken ct)
    {
        if (await area.CheckCovered("这项设置", "安全管理员办理", ct) is { } refusal)
            return refusal;
        if (request.None && await registry.Monitors.IgnoreQueryFilters().AnyAsync(ct))
            return Refusal.Of("monitors-exist", "已经登记了监测设备。如不使用在线监控，请系统管理员在“系统设置”中停用该项功能。");
        (await db.LoadOrAddOffice(ct)).NoLoggers = request.None;
        await db.Commit(
            new AuditRecord("office.loggers", "account", OfficeChoice.OnlyId, request.None ? "登记本局不接收自动监测数据" : "登记本局接收自动监测数据"),
            ct
        );
        return null;
    }
}
