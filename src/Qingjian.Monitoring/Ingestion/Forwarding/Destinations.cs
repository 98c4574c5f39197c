using System.Net;
using System.Net.NetworkInformation;
using Qingjian.Monitoring.Ingestion.Gateway;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Checks whether packets may go to an address. It is called when a platform is saved and again on connecting, because the setting may have changed
/// since.</summary>
internal sealed class Destinations(IOptions<ForwardingOptions> options, IOptions<GatewayOptions> gatewayOptions, GatewayService gateway)
{
    public Outcome<IPEndPoint> Find(string addressText, int port)
    {
        if (addressText.Contains('/', StringComparison.Ordinal) || Networks.ParseNetwork(addressText)?.BaseAddress is not { } address)
            return Refusal.OfField("relay-address", "address", "请填写平台的 IP 地址，如 10.20.0.8；端口另填，不能用域名。");
        if (address.IsIPv4MappedToIPv6)
            address = address.MapToIPv4();
        if (!Networks.Allow(options.Value.Networks, address))
            return Refusal.OfField(
                "relay-network",
                "address",
                $"{address} 不在允许转发的网段内。报文带有数采仪的密码，请运维人员将其加入 Forwarding:Networks 后重启。"
            );
        if ((port == gateway.Port || port == gatewayOptions.Value.Port) && IsOurs(address))
            return Refusal.OfField("relay-loop", "port", "这是本系统接收数采仪报文的端口，请填写上级平台的地址和端口。");
        return new IPEndPoint(address, port);
    }

    private static bool IsOurs(IPAddress address) =>
        IPAddress.IsLoopback(address)
        || address.Equals(IPAddress.Any)
        || address.Equals(IPAddress.IPv6Any)
        || NetworkInterface.GetAllNetworkInterfaces().SelectMany(card => card.GetIPProperties().UnicastAddresses).Any(each => each.Address.Equals(address));
}
