using System.Text.Json.Nodes;

namespace Qingjian.SystemTests.Running;

/// <summary>A person of the demo city at work, over HTTP alone and with the headers of the pages.</summary>
internal sealed class Desk : IDisposable
{
    public const string DemoPassword = "Qingjian-Demo-2026";
    private readonly HttpClient http;

    private Desk(Uri address)
    {
        http = new HttpClient { BaseAddress = address };
        http.DefaultRequestHeaders.Add("X-Requested-With", "qingjian");
    }

    /// <summary>Signs in with a demo account.</summary>
    public static async Task<Desk> Of(string account, HostProcess host)
    {
        var desk = new Desk(new Uri($"http://127.0.0.1:{host.HttpPort}"));
        await desk.Post("/api/session", new { name = account, password = DemoPassword });
        return desk;
    }

    public async Task<JsonNode> Get(string path) => await Body(await http.GetAsync(path));

    public async Task<JsonNode> Post(string path, object body) => await Body(await http.PostAsJsonAsync(path, body));

    /// <summary>A button that asks nothing and answers nothing; whether it was taken.</summary>
    public async Task<bool> Press(string path) => (await http.PostAsync(path, null)).IsSuccessStatusCode;

    /// <summary>Stores a file; its id.</summary>
    public async Task<string> Upload(string name, byte[] content)
    {
        using var form = new MultipartFormDataContent { { new ByteArrayContent(content), "file", name } };
        return (await Body(await http.PostAsync("/api/files", form)))["id"]!.ToString();
    }

    public Task<byte[]> Download(string path) => http.GetByteArrayAsync(path);

    /// <summary>Looks at a list until a row is as wanted.</summary>
    public async Task<JsonNode> Await(string path, Func<JsonNode, bool> wanted, string what)
    {
        JsonNode? found = null;
        var last = "";
        await Patience.Until(
            async () =>
            {
                var page = await Get(path);
                last = page.ToJsonString();
                found = page["items"]!.AsArray().FirstOrDefault(row => wanted(row!));
                return found is not null;
            },
            what,
            () => $"{path} shows {last[..Math.Min(last.Length, 2000)]}"
        );
        return found!;
    }

    private static async Task<JsonNode> Body(HttpResponseMessage answer)
    {
        var text = await answer.Content.ReadAsStringAsync();
        if (!answer.IsSuccessStatusCode)
            throw new InvalidOperationException($"{answer.RequestMessage!.Method} {answer.RequestMessage.RequestUri} gave {(int)answer.StatusCode}: {text}");
        return JsonNode.Parse(text)!;
    }

    public void Dispose() => http.Dispose();
}
