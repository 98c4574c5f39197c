using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Qingjian.Simulator.Models;

/// <summary>A mock of an OpenAI-compatible service on 127.0.0.1. It says what it is told to say, in one of the manners of <see cref="ModelReply"/>. It
/// writes HTTP by hand so that it can break off anywhere.</summary>
internal sealed class MockModel : IAsyncDisposable
{
    internal static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly TcpListener listener;
    private readonly CancellationTokenSource cancellation = new();
    private readonly ConcurrentQueue<(string Head, string Body)> requests = new();
    private readonly Task listening;
    private Func<string, string> answer = _ => "这是模拟服务的回答。";

    /// <param name="port">0 takes a free one.</param>
    public MockModel(int port = 0)
    {
        listener = new(IPAddress.Loopback, port);
        listener.Start();
        Address = $"http://{listener.LocalEndpoint}";
        listening = Task.Run(Listen);
    }

    public string Address { get; }
    public string Manner { get; set; } = "stream";

    /// <summary>Runs before it stops listening.</summary>
    public Func<Task>? Closing { get; set; }

    /// <summary>The bodies of the requests, with escaped characters written out.</summary>
    public IReadOnlyList<string> Received => [.. requests.Select(each => each.Body)];

    /// <summary>Their request lines and headers.</summary>
    public IReadOnlyList<string> Heads => [.. requests.Select(each => each.Head)];

    public void Says(string text) => answer = _ => text;

    /// <param name="text">Makes the answer from the user message.</param>
    public void Says(Func<string, string> text) => answer = text;

    public async ValueTask DisposeAsync()
    {
        await (Closing?.Invoke() ?? Task.CompletedTask);
        await cancellation.CancelAsync();
        await listening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        listener.Dispose();
        cancellation.Dispose();
    }

    private async Task Listen()
    {
        while (true)
            _ = Serve(await listener.AcceptTcpClientAsync(cancellation.Token), cancellation.Token);
    }

    // A caller that hangs up or sends no HTTP ends only its own task.
    private async Task Serve(TcpClient client, CancellationToken token)
    {
        using var connection = client;
        var (head, body) = await Read(client.GetStream(), token);
        var reply = new ModelReply(client.GetStream(), token);
        switch (head.Split(' ')[..2])
        {
            case ["PUT", "/answer"]:
                Says(body);
                await reply.Whole(200, "{}");
                break;
            case ["PUT", "/manner"]:
                Manner = body.Trim();
                await reply.Whole(200, "{}");
                break;
            case ["GET", "/received"]:
                await reply.Whole(200, $"[{string.Join(',', Received)}]");
                break;
            case ["POST", var path] when path.EndsWith("/v1/chat/completions", StringComparison.Ordinal):
                var request = JsonNode.Parse(body)!;
                requests.Enqueue((head, request.ToJsonString(Readable)));
                await reply.Give(Manner, request, answer($"{request["messages"]!.AsArray()[^1]!["content"]}"));
                break;
            default:
                await reply.Whole(404, "404 page not found", "text/plain");
                break;
        }
    }

    private static async Task<(string Head, string Body)> Read(Stream stream, CancellationToken token)
    {
        var (head, one) = ("", new byte[1]);
        while (!head.EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            await stream.ReadExactlyAsync(one, token);
            head += (char)one[0];
        }
        var length = head.Split("\r\n").FirstOrDefault(line => line.StartsWith("Content-Length:", StringComparison.OrdinalIgnoreCase))?.Split(':')[1];
        var body = new byte[int.Parse(length ?? "0", CultureInfo.InvariantCulture)];
        await stream.ReadExactlyAsync(body, token);
        return (head, Encoding.UTF8.GetString(body));
    }
}
