using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Qingjian.Bench;

/// <summary>Sends HTTP requests to an installation, and times a request that is repeated.</summary>
internal static class Asking
{
    /// <summary>Calls that count, after one that does not.</summary>
    public const int Times = 40;

    /// <summary>Prints the median and the 95th percentile beside the goal, in milliseconds.</summary>
    public static async Task Say<T>(string what, int? goal, Func<Task<T>> call)
    {
        await call();
        var taken = new List<double>();
        for (var time = 0; time < Times; time++)
        {
            var watch = Stopwatch.StartNew();
            await call();
            taken.Add(watch.Elapsed.TotalMilliseconds);
        }
        taken.Sort();
        Console.WriteLine(
            FormattableString.Invariant(
                $"{what}: p50 {taken[Times / 2]:0} ms, p95 {taken[Times * 95 / 100]:0} ms{(goal is { } max ? $" (goal {max} ms)" : "")}"
            )
        );
    }

    /// <exception cref="InvalidOperationException">The program refused the request.</exception>
    public static async Task<JsonNode> Read(HttpResponseMessage answer)
    {
        var text = await answer.Content.ReadAsStringAsync();
        return answer.IsSuccessStatusCode
            ? JsonNode.Parse(text.Length == 0 ? "{}" : text)!
            : throw new InvalidOperationException($"{answer.RequestMessage?.RequestUri}: {text}");
    }

    /// <summary>Runs an action on the current version of an entity.</summary>
    public static async Task<JsonNode> Take(HttpClient who, string thing, string act, object fields)
    {
        var body = JsonSerializer.SerializeToNode(fields)!;
        body["version"] = (await Read(await who.GetAsync(thing)))["version"]!.GetValue<long>();
        return await Read(await who.PostAsJsonAsync($"{thing}/{act}", body));
    }
}
