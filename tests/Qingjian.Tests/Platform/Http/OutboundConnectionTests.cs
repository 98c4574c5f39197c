using System.Net;
using System.Net.Sockets;
using Qingjian.Platform.Core.Http;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Http;

/// <summary>Resolver and connector are fakes: whatever the line decides, nothing is dialled.</summary>
public sealed class OutboundConnectionTests
{
    private readonly List<string> dialled = [];
    private int lookUps;

    public static TheoryData<string> InnerHosts =>
        [
            .. """
                127.0.0.1 127.255.255.254 127.1 2130706433 0x7f000001 0x7f.0.0.1 0177.0.0.1 017700000001 127.0.0.1. １２７.０.０.１ 0 0.0.0.0 0.1.2.3
                10.0.0.1 10.255.255.255 172.16.0.1 172.31.255.255 192.168.0.1 3232235521 100.64.0.1 100.127.255.255 100.100.100.200
                169.254.0.1 169.254.169.254 0xa9fea9fe 168.63.129.16 192.0.0.8 192.0.2.1 192.88.99.1 198.18.0.1 198.19.255.255 198.51.100.1 203.0.113.1
                224.0.0.1 239.255.255.250 240.0.0.1 255.255.255.255
                [::] [::1] [0:0:0:0:0:0:0:1] [::127.0.0.1] [::ffff:127.0.0.1] [::ffff:a00:1] [::ffff:169.254.169.254] [::ffff:0:10.0.0.1]
                [64:ff9b::7f00:1] [64:ff9b::192.168.0.1] [64:ff9b:1::a00:1] [2002:7f00:1::] [2002:a9fe:a9fe::1] [2001:0:102:304::f5ff:fffe] [2001:db8::1]
                [fe80::1] [fe80::1%251] [fec0::1] [fc00::1] [fd00:ec2::254] [ff02::1] [100::1] [3fff::1]
                localhost LOCALHOST. inner.example public.example@127.0.0.1
                """.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries),
        ];

    [Theory]
    [MemberData(nameof(InnerHosts))]
    public async Task An_inner_address_is_not_dialled_in_any_form(string host)
    {
        (await Call($"https://{host}/", "", "127.0.0.1", "::1", "10.0.0.1")).ShouldBeOfType<RefusedAddressException>();
        dialled.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("https://11.0.0.1/", "", "11.0.0.1:443")]
    [InlineData("https://172.32.0.1:8443/", "", "172.32.0.1:8443")]
    [InlineData("https://100.128.0.1/", "", "100.128.0.1:443")]
    [InlineData("https://[::ffff:11.0.0.1]/", "", "11.0.0.1:443")]
    [InlineData("https://[64:ff9b::b00:1]/", "", "[64:ff9b::b00:1]:443")]
    [InlineData("https://[2400::1]/", "", "[2400::1]:443")]
    [InlineData("http://11.0.0.1/", "", "")]
    [InlineData("http://11.0.0.1/", "10.0.0.0/8", "")]
    [InlineData("http://10.5.0.7/", "10.5.0.7", "10.5.0.7:80")]
    [InlineData("https://[::ffff:10.5.0.7]/", "10.5.0.0/24", "10.5.0.7:443")]
    [InlineData("https://10.5.1.7/", "10.5.0.0/24", "")]
    [InlineData("https://100.100.100.200/", "100.64.0.0/10", "")]
    [InlineData("https://127.0.0.1/", "0.0.0.0/1", "")]
    public async Task Public_addresses_are_dialled_by_https_and_listed_ones_also_in_plain(string url, string networks, string expected)
    {
        await Call(url, networks);
        string.Join(' ', dialled).ShouldBe(expected);
    }

    [Fact]
    public async Task A_name_is_resolved_once_and_only_its_checked_addresses_are_dialled()
    {
        (await Call("https://both.example/", "", "10.0.0.1", "11.0.0.1", "::ffff:127.0.0.1", "11.0.0.2")).ShouldBeOfType<SocketException>();
        (lookUps, string.Join(' ', dialled)).ShouldBe((1, "11.0.0.1:443 11.0.0.2:443"));
    }

    [Fact]
    public void A_guarded_handler_follows_no_redirect_and_asks_no_proxy()
    {
        using var handler = new OutboundConnection("").Guard(new(), httpsOnly: true);
        (handler.AllowAutoRedirect, handler.UseProxy).ShouldBe((false, false));
    }

    private async Task<Exception?> Call(string url, string networks, params string[] named)
    {
        var line = new OutboundConnection(networks)
        {
            Resolve = (_, _) =>
            {
                lookUps++;
                return Task.FromResult(Array.ConvertAll(named, IPAddress.Parse));
            },
            Dial = (where, _) =>
            {
                dialled.Add(where.ToString());
                throw new SocketException((int)SocketError.ConnectionRefused);
            },
        };
        var handler = line.Guard(new() { UseProxy = false }, httpsOnly: true);
        // Without it the handler would dial by itself.
        handler.ConnectCallback.ShouldNotBeNull();
        using var http = new HttpClient(handler);
        return (await Should.ThrowAsync<HttpRequestException>(http.GetAsync(url))).InnerException;
    }
}
