using System.Net;

namespace Qingjian.Monitoring.Ingestion.Gateway.Addresses;

/// <summary>核实来源地址: an engineer finds that an address is the monitor's own, or takes that back.</summary>
internal static class ConfirmAddress
{
    /// <param name="Address">IPv4 or IPv6.</param>
    /// <param name="Note">How it was found out, e.g. 电话核实运维单位.</param>
    internal sealed record Request(string Address, string Note);

    public static void Map(IEndpointRouteBuilder app)
    {
        var links = app.MapGroup("/api/links").WithTags("monitors");
        links.MapPost("/{id}/addresses", Confirm).Requires(Permission.ManageMonitors).WithSummary("确认数采仪的来源地址");
        links.MapPost("/{id}/addresses/withdraw", Withdraw).Requires(Permission.ManageMonitors).WithSummary("撤回对来源地址的确认");
    }

    [Signals("links")]
    private static async Task<Refusal?> Confirm(
        string id,
        Request request,
        VisibleStations stations,
        GatewayDb db,
        LoadAddresses known,
        CallerContext caller,
        CancellationToken ct
    )
    {
        if (stations.Find(id) is not { } station)
            return Refusal.NotFound;
        if (ParseRequest(request, out var address) is { } why)
            return why;
        var text = address.ToString();
        if (await db.ConfirmedAddresses.AnyAsync(row => row.MonitorId == id && row.Address == text, ct))
            return null;
        db.ConfirmedAddresses.Add(
            new ConfirmedAddress
            {
                Id = NewId.Make(),
                Division = station.Division,
                EnterpriseId = station.EnterpriseId,
                MonitorId = id,
                Mn = station.Mn,
                Address = text,
                ConfirmedBy = caller.Current.Name,
                ConfirmedAt = db.Now,
                Note = request.Note.Trim(),
            }
        );
        await db.Commit(new AuditRecord("monitor.address.confirm", "monitor", id, $"核实 {station.Mn} 的来源地址 {text}") { Reason = request.Note.Trim() }, ct);
        await known.AnnounceChange(ct);
        return null;
    }

    [Signals("links")]
    private static async Task<Refusal?> Withdraw(string id, Request request, VisibleStations stations, GatewayDb db, LoadAddresses known, CancellationToken ct)
    {
        if (stations.Find(id) is not { } station)
            return Refusal.NotFound;
        if (ParseRequest(request, out var address) is { } why)
            return why;
        var text = address.ToString();
        if (await db.ConfirmedAddresses.SingleOrDefaultAsync(row => row.MonitorId == id && row.Address == text, ct) is not { } row)
            return Refusal.NotFound;
        db.ConfirmedAddresses.Remove(row);
        await db.Commit(
            new AuditRecord("monitor.address.withdraw", "monitor", id, $"撤销 {station.Mn} 的来源地址 {text}") { Reason = request.Note.Trim() },
            ct
        );
        await known.AnnounceChange(ct);
        return null;
    }

    private static Refusal? ParseRequest(Request request, out IPAddress address)
    {
        if (!IPAddress.TryParse(request.Address?.Trim(), out address!))
            return Refusal.OfField("address-shape", "address", "请填写一个 IP 地址，如 10.20.3.4。");
        return string.IsNullOrWhiteSpace(request.Note) ? Refusal.OfField("address-note", "note", "请填写核实方式，例如“已电话联系运维单位核对”。") : null;
    }
}
