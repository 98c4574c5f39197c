using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;
using Qingjian.Simulator.Plants;
using Shouldly;

namespace Qingjian.SystemTests.Loggers;

/// <summary>Sends one packet after the other and notes the wait for each answer. It has a thread and a blocking socket of its own, so the waits are the
/// gateway's, however busy this process is.</summary>
internal sealed class WatchedLogger(Plant plant, int port)
{
    // HJ 212 on a wired link: after 5 s and 3 re-sends a logger calls the link unusable.
    private const int GivesUpAfterMilliseconds = 20_000;
    private readonly ConcurrentQueue<TimeSpan> waits = new();

    public IReadOnlyCollection<TimeSpan> Waits => waits;

    /// <summary>Fails when it is cut off, gets no answer, or gets one that it has not asked for.</summary>
    public Task Run(CancellationToken ct) => Task.Factory.StartNew(() => Talk(ct), ct, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private void Talk(CancellationToken ct)
    {
        using var line = new TcpClient("127.0.0.1", port) { NoDelay = true, ReceiveTimeout = GivesUpAfterMilliseconds };
        using var heard = new StreamReader(line.GetStream());
        for (var number = 0; !ct.WaitHandle.WaitOne(50); number++)
        {
            var since = Stopwatch.GetTimestamp();
            line.Client.Send(Numbered.Packet(plant, number));
            string answer;
            // The numbered packets are a week old: the host wants to set such a clock.
            do answer = heard.ReadLine().ShouldNotBeNull("the connection of the normal logger was cut");
            while (answer.Contains("CN=1012;", StringComparison.Ordinal));
            waits.Enqueue(Stopwatch.GetElapsedTime(since));
            answer.ShouldContain($"QN={Numbered.Qn(number)};ST=91;CN=9014;");
        }
    }
}
