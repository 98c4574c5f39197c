using System.Net.Sockets;
using Qingjian.Hj212;
using Qingjian.Simulator.Plants;

namespace Qingjian.Simulator.Loggers;

/// <summary>A new logger of 2025 asks for its MN (1001) once a minute until the host gives it one (1002).</summary>
internal static class Enrol
{
    /// <returns>The plant with its MN; null when it was stopped before.</returns>
    public static async Task<Plant?> Run(Plant plant, string number, string host, int port, TimeProvider clock, CancellationToken ct)
    {
        try
        {
            while (true)
                try
                {
                    return await Ask(plant, number, host, port, clock, ct);
                }
                catch (Exception fault) when (fault is TimeoutException or SocketException or IOException)
                {
                    await Task.Delay(TimeSpan.FromSeconds(3), clock, ct);
                }
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    private static async Task<Plant> Ask(Plant plant, string number, string host, int port, TimeProvider clock, CancellationToken ct)
    {
        var given = new TaskCompletionSource<HostRequest>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var link = await Link.Open(
            host,
            port,
            (heard, _) => Task.FromResult(heard.Command == 1002 && heard.Field("i23005-Info") == number && given.TrySetResult(heard)),
            null,
            ct
        );
        var hardware = new DataArea()
            .Value("i23005", Suffix.Info, number)
            .Value("i23006", Suffix.Info, "SIMULATOR")
            .Value("i23007", Suffix.Info, "020000000001")
            .Value("i23008", Suffix.Info, "020000000002");
        await link.SendAndWait(Frames.Of(plant with { Mn = "" }, 1001, Times.ToLocal(clock.GetUtcNow()), hardware), ct);
        var request = await given.Task.WaitAsync(TimeSpan.FromMinutes(1), clock, ct);
        var enrolled = plant with { Mn = request.Mn };
        await link.Send(Frames.Of(enrolled, 9011, request.Qn, new DataArea().Field("QnRtn", 1), answerWanted: false), ct);
        await link.Send(Frames.Of(enrolled, 9012, request.Qn, new DataArea().Field("ExeRtn", 1), answerWanted: false), ct);
        return enrolled;
    }
}
