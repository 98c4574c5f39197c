using System.Net;
using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>Somebody of the demo city at the pages' own interface: signed in with name and password, or a plant's system with a token.
/// Either asks to be bound by every rule, as the pages do.</summary>
internal sealed class Person : IDisposable
{
    private readonly HttpClient http;
    private readonly SemaphoreSlim signingIn = new(1);
    private object? account;
    private int sessions;

    // A busy machine may take minutes to answer, and giving up would leave a matter half done.
    private Person(Uri pages)
    {
        http = new HttpClient(new SocketsHttpHandler { CookieContainer = new CookieContainer() }) { BaseAddress = pages, Timeout = TimeSpan.FromMinutes(10) };
    }

    /// <summary>Signs in with the first request, and again whenever the session has ended.</summary>
    public static Person Of(Uri pages, string name, string password)
    {
        var person = new Person(pages) { account = new { name, password } };
        person.http.DefaultRequestHeaders.Add("X-Requested-With", "qingjian");
        return person;
    }

    public static Person System(Uri pages, string token)
    {
        var system = new Person(pages);
        system.http.DefaultRequestHeaders.Add("Authorization", $"Bearer {token}");
        return system;
    }

    public Task<JsonElement> Get(string path, CancellationToken ct) => Send(HttpMethod.Get, path, null, ct);

    /// <summary>The rows of one page of a list.</summary>
    public async Task<List<JsonElement>> Rows(string list, CancellationToken ct) => [.. (await Get(list, ct)).GetProperty("items").EnumerateArray()];

    public async Task<bool> SeesAny(string list, CancellationToken ct) => (await Rows(list, ct)).Count > 0;

    /// <summary>The id of the first row that a search for these words finds.</summary>
    public async Task<string> Find(string list, string words, CancellationToken ct) =>
        await Rows($"{list}?q={words}", ct) is [var first, ..] ? first.Text("id") : throw new KeyNotFoundException($"{list} has nothing on {words}.");

    /// <summary>Adds a row to a list and answers its path.</summary>
    public async Task<string> Add(string list, object body, CancellationToken ct) => $"{list}/{(await Post(list, body, ct)).Text("id")}";

    public Task<JsonElement> Post(string path, object body, CancellationToken ct) => Send(HttpMethod.Post, path, body, ct);

    public Task<JsonElement> Put(string path, object body, CancellationToken ct) => Send(HttpMethod.Put, path, body, ct);

    public Task Delete(string path, CancellationToken ct) => Send(HttpMethod.Delete, path, null, ct);

    /// <summary>Takes an action on the current version, and once more if somebody changed the entity between the read and the action.</summary>
    public async Task<JsonElement> Take(string thing, string act, object fields, CancellationToken ct)
    {
        try
        {
            return await Try();
        }
        catch (HttpRequestException fault) when (fault.Message.Contains("changed-by-other", StringComparison.Ordinal))
        {
            return await Try();
        }

        async Task<JsonElement> Try()
        {
            var (read, body) = (await Get(thing, ct), JsonSerializer.SerializeToNode(fields)!);
            body["version"] = (read.TryGetProperty("version", out var version) ? version : read.GetProperty("case").GetProperty("version")).GetInt64();
            return await Post($"{thing}/{act}", body, ct);
        }
    }

    /// <summary>Uploads a drawing of the folder <c>Pictures</c>, and answers its id.</summary>
    public async Task<string> Upload(string picture, CancellationToken ct)
    {
        using var form = new MultipartFormDataContent();
        form.Add(new StreamContent(typeof(Person).Assembly.GetManifestResourceStream(picture)!), "file", picture == "paper.jpg" ? "扫描件.jpg" : picture);
        return (await Send(HttpMethod.Post, "api/files/", form, ct)).GetProperty("id").GetString()!;
    }

    /// <summary>Uploads a CSV table and takes it, unless the check hands a row back.</summary>
    public async Task<JsonElement> Import(string kind, string title, string table, CancellationToken ct)
    {
        using var file = new StringContent(table);
        using var form = new MultipartFormDataContent { { file, "file", $"{title}.csv" } };
        var batch = await Post($"api/imports/{kind}", form, ct);
        if (batch.GetProperty("bad").GetInt32() > 0)
        {
            var faults = batch.GetProperty("rows").EnumerateArray().SelectMany(row => row.GetProperty("faults").EnumerateArray());
            throw new HttpRequestException($"{title}: {string.Join(' ', faults.Take(5))}");
        }
        return await Post($"api/imports/batches/{batch.Text("id")}/take", new { }, ct);
    }

    public void Dispose()
    {
        http.Dispose();
        signingIn.Dispose();
    }

    private async Task<JsonElement> Send(HttpMethod method, string path, object? body, CancellationToken ct)
    {
        if (account is null)
            return await Ask(method, path, body, ct);
        var session = await SessionAfter(0, ct);
        try
        {
            return await Ask(method, path, body, ct);
        }
        catch (HttpRequestException fault) when (fault.StatusCode is HttpStatusCode.Unauthorized)
        {
            await SessionAfter(session, ct);
            return await Ask(method, path, body, ct);
        }
    }

    // Several offices act as one person at a time, and an account has only a few sessions: the first to ask signs in for all.
    private async Task<int> SessionAfter(int ended, CancellationToken ct)
    {
        await signingIn.WaitAsync(ct);
        try
        {
            if (sessions == ended)
            {
                await Ask(HttpMethod.Post, "api/session", account, ct);
                sessions++;
            }
            return sessions;
        }
        finally
        {
            signingIn.Release();
        }
    }

    private async Task<JsonElement> Ask(HttpMethod method, string path, object? body, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(method, path) { Content = body is null ? null : body as HttpContent ?? JsonContent.Create(body) };
        using var answer = await http.SendAsync(request, ct);
        // An upload belongs to the caller, and may be sent again.
        request.Content = null;
        var text = await answer.Content.ReadAsStringAsync(ct);
        if (!answer.IsSuccessStatusCode)
            throw new HttpRequestException($"{method} {path}: {(int)answer.StatusCode} {text}", null, answer.StatusCode);
        return text.Length == 0 ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }
}
