using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Shouldly;

namespace Qingjian.Tests.Host.Faults;

/// <summary>Packets of a stack on their way through the gateway of a host.</summary>
internal static class Feed
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    /// <summary>A whole frame that wants an answer. Times are Beijing's; <paramref name="part"/> is 1 or 2 of two, or 0 for a whole packet.</summary>
    public static string Packet(string mn, int cn, DateTime sent, DateTime of, string values, int part = 0)
    {
        var flag = part == 0 ? "Flag=5" : $"Flag=7;PNUM=2;PNO={part}";
        return GatewayBench.Frame(
            FormattableString.Invariant($"QN={sent:yyyyMMddHHmmssfff};ST=31;CN={cn};PW=123456;MN={mn};{flag};CP=&&DataTime={of:yyyyMMddHHmmss};{values}&&")
        );
    }

    public static string Dust(string mn, DateTime at) => Packet(mn, 2011, at, at, "a34013-Rtd=5,a34013-Flag=N");

    /// <summary>Sends packets and waits for the answer to each.</summary>
    public static void Deliver(this TestLogger logger, IEnumerable<string> packets)
    {
        foreach (var some in packets.Chunk(200))
        {
            logger.Send(string.Concat(some));
            for (var answers = 0; answers < some.Length; )
                if (logger.Answer((int)Patience.TotalMilliseconds).ShouldNotBeNull("an answer").Contains(";CN=9014;", StringComparison.Ordinal))
                    answers++;
        }
    }

    /// <summary>The raw packets of a logger in the order in which they were stored, once all have become readings.</summary>
    public static async Task<List<(RawId Id, string Frame)>> Stored(this HostFixture host, string mn)
    {
        await Until(() => Task.FromResult(host.Services.GetRequiredService<GatewayService>().Backlog == 0), "readings of all packets");
        var store = host.Services.GetRequiredService<IRawStore>();
        List<(RawId, string)> found = [];
        for (var at = 0L; store.Next(at) is { } chunk; at = chunk.Last)
            foreach (var packet in chunk)
                if (packet.Mn == mn)
                    found.Add((packet.Id, System.Text.Encoding.ASCII.GetString(packet.Frame)));
        return found;
    }

    public static async Task Until(Func<Task<bool>> there, string what)
    {
        for (var until = Environment.TickCount64 + Patience.TotalMilliseconds; !await there(); await Task.Delay(100))
            if (Environment.TickCount64 > until)
                throw new TimeoutException($"Waited in vain: {what}.");
    }
}
