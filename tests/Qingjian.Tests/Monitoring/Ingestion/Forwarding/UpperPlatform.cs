using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;

namespace Qingjian.Tests.Monitoring.Ingestion.Forwarding;

/// <summary>An upper platform on loopback. It holds its port from the start, and refuses calls until it is opened.</summary>
internal sealed class UpperPlatform : IDisposable
{
    private readonly Socket listener = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly ConcurrentQueue<Socket> lines = new();

    public UpperPlatform() => listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    public int Port => ((IPEndPoint)listener.LocalEndPoint!).Port;

    /// <summary>Every frame as it came, with the number of its connection.</summary>
    public ConcurrentQueue<(int Line, string Frame)> Heard { get; } = new();

    public Func<string, bool> Answers { get; set; } = _ => true;

    /// <summary>Its answers name no monitor.</summary>
    public bool Of2005 { get; init; }

    /// <summary>Said on each new connection.</summary>
    public string Greeting { get; init; } = "";

    /// <summary>What it has of a monitor, each frame where it came first.</summary>
    public List<string> Of(string mn) => [.. Heard.Select(each => each.Frame).Where(frame => frame.Contains(mn, StringComparison.Ordinal)).Distinct()];

    public UpperPlatform Open()
    {
        listener.Listen();
        _ = Accept();
        return this;
    }

    private async Task Accept()
    {
        for (var number = 0; ; number++)
            _ = Serve(await listener.AcceptAsync(), number);
    }

    private async Task Serve(Socket line, int number)
    {
        lines.Enqueue(line);
        using var reader = new StreamReader(new NetworkStream(line));
        line.Send(Encoding.ASCII.GetBytes(Greeting));
        while (await reader.ReadLineAsync() is { } text)
        {
            Heard.Enqueue((number, text + "\r\n"));
            if (Regex.Match(text, @"QN=(\d+);.*MN=(\w+);Flag=5") is { Success: true, Groups: var head } && Answers(text + "\r\n"))
                line.Send(Encoding.ASCII.GetBytes(Answer(head[1].Value, head[2].Value)));
        }
    }

    private string Answer(string qn, string mn) =>
        GatewayBench.Frame(Of2005 ? $"ST=91;CN=9014;CP=&&QN={qn};CN=2011&&" : $"QN={qn};ST=91;CN=9014;PW=123456;MN={mn};Flag=4;CP=&&&&");

    public void Dispose()
    {
        listener.Dispose();
        foreach (var line in lines)
            line.Dispose();
    }
}
