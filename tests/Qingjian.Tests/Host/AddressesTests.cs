using System.Net;
using Qingjian.Host;
using Qingjian.Host.Tls;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

public sealed class AddressesTests
{
    [Theory]
    [InlineData("http://0.0.0.0:8080")]
    [InlineData("http://[::]:8080")]
    public void A_port_on_every_address_is_told_by_the_addresses_of_the_machine(string listening)
    {
        Addresses
            .ToBrowsableUrls(listening, _ => [IPAddress.Parse("192.0.2.5"), IPAddress.Parse("192.0.2.6")])
            .ShouldBe(["http://192.0.2.5:8080", "http://192.0.2.6:8080"]);
        Addresses.ToBrowsableUrls(listening, _ => []).ShouldBe(["http://127.0.0.1:8080"]);
        Addresses.ToBrowsableUrls(listening, OwnAddresses.ListReachable).ShouldNotContain(listening);
    }

    [Theory]
    [InlineData("http://127.0.0.1:8080")]
    [InlineData("https://[::1]:8443")]
    [InlineData("http://localhost:8080")]
    public void One_address_is_told_as_it_is(string listening) => Addresses.ToBrowsableUrls(listening, OwnAddresses.ListReachable).ShouldBe([listening]);
}
