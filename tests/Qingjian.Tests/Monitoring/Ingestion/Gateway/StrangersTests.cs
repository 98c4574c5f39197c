using System.Net;
using Qingjian.Monitoring.Ingestion.Gateway;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

public class StrangersTests
{
    private static readonly IPAddress Here = IPAddress.Parse("10.0.0.1"),
        There = IPAddress.Parse("10.0.0.2");
    private static readonly DateTimeOffset Now = new(2026, 7, 1, 9, 5, 0, TimeSpan.FromHours(8));
    private readonly Strangers strangers = new();
    private readonly GatewayOptions options = new()
    {
        StrangerPacketsPerHour = 3,
        StrangerPacketsInAll = 5,
        StrangersPerDay = 4,
    };

    private int Kept(string mn, int packets, IPAddress peer, DateTimeOffset? at = null) =>
        Enumerable.Range(0, packets).Count(_ => strangers.TryKeep(mn, peer, options, at ?? Now));

    private long Dropped(string mn, IPAddress peer) => strangers.Dropped.SingleOrDefault(one => one.Mn == mn && one.Peer == peer.ToString())?.Packets ?? 0;

    [Fact]
    public void Each_MN_has_its_own_allowance_and_its_first_packet_is_kept_whatever_others_sent()
    {
        Kept("A", 10, Here).ShouldBe(3);
        Kept("B", 10, Here).ShouldBe(2);
        Kept("C", 10, There).ShouldBe(1);
        (Dropped("A", Here), Dropped("B", Here), Dropped("C", There)).ShouldBe((7, 8, 9));
        Kept("A", 10, Here, Now.AddHours(1)).ShouldBe(3);
    }

    [Fact]
    public void An_address_that_invents_MNs_is_bounded_and_its_packets_are_counted_under_none()
    {
        for (var n = 0; n < 20; n++)
            Kept($"MN{n}", 1, Here).ShouldBe(n < 4 ? 1 : 0);
        Dropped("", Here).ShouldBe(16);
        Kept("D", 1, There).ShouldBe(1);
        Kept("MN19", 1, Here, Now.AddDays(1)).ShouldBe(1);
    }

    [Fact]
    public void Packets_without_a_legible_MN_count_by_their_address()
    {
        Kept("", 5, Here).ShouldBe(3);
        Kept("", 5, There).ShouldBe(2);
        strangers.TakeDropped().Sum(one => one.Packets).ShouldBe(5);
        strangers.Dropped.ShouldBeEmpty();
    }
}
