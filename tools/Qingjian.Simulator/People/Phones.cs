using System.Net;
using System.Net.Sockets;
using System.Text;
using Qingjian.Simulator.Loggers;

namespace Qingjian.Simulator.People;

/// <summary>The demo city's gateway of text messages and the chat of its 24-hour watch: receives what the program sends, counts it and reports it.</summary>
internal sealed class Phones(int port, Tally tally)
{
    private static readonly byte[] Taken = Encoding.UTF8.GetBytes("""{"errcode":0,"errmsg":"ok"}""");

    public string Address { get; } = $"http://127.0.0.1:{port}";

    /// <summary>Listens until stopped. A port that is taken leaves the messages undelivered, as it would in reality.</summary>
    public async Task Run(CancellationToken ct)
    {
        using var listener = new HttpListener();
        listener.Prefixes.Add($"{Address}/");
        try
        {
            listener.Start();
        }
        catch (Exception fault) when (fault is HttpListenerException or SocketException)
        {
            Console.Error.WriteLine($"No messages are taken: port {port}: {fault.Message}");
            return;
        }
        await using var end = ct.Register(listener.Stop);
        while (!ct.IsCancellationRequested)
        {
            HttpListenerContext call;
            try
            {
                call = await listener.GetContextAsync();
            }
            catch (Exception fault) when (fault is HttpListenerException or ObjectDisposedException or InvalidOperationException)
            {
                return;
            }
            Interlocked.Increment(ref tally.Messages);
            call.Response.ContentType = "application/json";
            call.Response.Close(Taken, willBlock: false);
        }
    }
}
