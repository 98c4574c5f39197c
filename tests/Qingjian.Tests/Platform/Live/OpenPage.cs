using System.Net.ServerSentEvents;
using System.Text.Json;

namespace Qingjian.Tests.Platform.Live;

/// <summary>Somebody's stream of live signals.</summary>
internal sealed class OpenPage(HttpClient who, Stream line) : IDisposable
{
    private readonly IAsyncEnumerator<SseItem<string>> events = SseParser.Create(line).EnumerateAsync().GetAsyncEnumerator();

    private sealed record Said(string Topic, string[]? Ids);

    public static async Task<OpenPage> Of(Task<HttpClient> person) => new(await person, await (await person).GetStreamAsync("/api/live"));

    /// <summary>The topics that came until one of them, each with the ids that it named.</summary>
    public async Task<Dictionary<string, string[]>> Until(string last)
    {
        Dictionary<string, string[]> heard = [];
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        while (!heard.ContainsKey(last) && await events.MoveNextAsync().AsTask().WaitAsync(limit.Token))
        {
            var (topic, ids) = JsonSerializer.Deserialize<Said>(events.Current.Data, JsonSerializerOptions.Web)!;
            heard[topic] = [.. heard.GetValueOrDefault(topic, []).Union(ids ?? [])];
        }
        return heard;
    }

    public void Dispose()
    {
        line.Dispose();
        who.Dispose();
    }
}
