using System.IO.Pipelines;
using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

namespace Qingjian.Platform.Messaging.Assistant;

/// <summary>Evens out how compatible services differ from OpenAI's. The client library throws on an empty role or an unknown finish reason, passes over
/// an error within a stream, and reads nothing from a service that does not stream.</summary>
internal sealed class CompatibleService(HttpMessageHandler inner, bool hasKey, CancellationToken ct) : DelegatingHandler(inner)
{
    private const int LongestEvent = 1_000_000;
    private const string LimitField = "max_completion_tokens",
        OldLimitField = "max_tokens",
        UsageField = "stream_options",
        Temperature = "temperature",
        TopP = "top_p";

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var body = JsonNode.Parse(await request.Content!.ReadAsStringAsync(ct))!.AsObject();
        Rename(body, LimitField, OldLimitField);
        // Without temperature and top_p, Ollama uses 1.0 for both. Much lower values make reasoning models repeat themselves.
        (body[Temperature], body[TopP]) = (0.6, 0.95);
        while (true)
        {
            using var outgoing = new HttpRequestMessage(HttpMethod.Post, request.RequestUri);
            outgoing.Content = new StringContent(body.ToJsonString(), new System.Net.Http.Headers.MediaTypeHeaderValue("application/json"));
            outgoing.Headers.Authorization = hasKey ? request.Headers.Authorization : null;
            outgoing.Headers.Add("Accept", "application/json, text/event-stream");
            outgoing.Headers.Add("User-Agent", "Qingjian");
            var answer = await base.SendAsync(outgoing, ct);
            if (answer.IsSuccessStatusCode)
            {
                var pipe = new Pipe();
                _ = Relay(answer, pipe.Writer);
                return new(HttpStatusCode.OK) { Content = new StreamContent(pipe.Reader.AsStream()) };
            }
            using (answer)
            {
                var (status, errorText) = (
                    (int)answer.StatusCode,
                    ExtractError(await Events(answer, ct).Select(each => Parse(each.Json)).FirstOrDefaultAsync(ct))
                );
                // Each change can be made only once.
                if (
                    status is not (400 or 422)
                    || !(
                        TryDropField(UsageField)
                        || TryDropField(TopP)
                        || TryDropField(Temperature)
                        || (ErrorMentions("unsupported") && Rename(body, OldLimitField, LimitField))
                    )
                )
                    throw new ModelServiceException(ModelRefusals.FromServiceError(status, errorText), $"HTTP {status} {errorText}".Trim());

                bool TryDropField(string field) => ErrorMentions(field) && body.Remove(field);
                bool ErrorMentions(string word) => errorText.Contains(word, StringComparison.OrdinalIgnoreCase);
            }
        }
    }

    private static bool Rename(JsonObject body, string from, string to) => body[from] is { } value && body.Remove(from) && body.TryAdd(to, value);

    // Whatever goes wrong here is thrown to the reader of the pipe.
    private async Task Relay(HttpResponseMessage answer, PipeWriter writer)
    {
        using (answer)
            try
            {
                var begun = false;
                await foreach (var (json, streamed) in Events(answer, ct).TakeWhile(each => each.Json != "[DONE]"))
                {
                    var payload = Parse(json) ?? throw new ModelServiceException(begun || json[0] == '{' ? ModelRefusals.Cut : ModelRefusals.Unreadable);
                    begun = true;
                    await writer.WriteAsync(Encoding.UTF8.GetBytes($"data: {BuildChunk(payload, streamed)}\n\n"), ct);
                }
                await writer.CompleteAsync();
            }
            catch (Exception fault)
            {
                await writer.CompleteAsync(fault);
            }
    }

    // Gateways label the content wrongly, so the lines themselves show whether it is a stream. Lines that are not part of a stream are returned last, as one
    // text.
    private static async IAsyncEnumerable<(string Json, bool Streamed)> Events(HttpResponseMessage answer, [EnumeratorCancellation] CancellationToken ct)
    {
        // Latin-1 keeps the bytes, which are decoded once their line is complete.
        using var reader = new StreamReader(await answer.Content.ReadAsStreamAsync(ct), Encoding.Latin1, detectEncodingFromByteOrderMarks: false);
        var charset = answer.Content.Headers.ContentType?.CharSet;
        var (buffer, rest, plain) = (new char[4096], "", new StringBuilder());
        for (var count = 1; count > 0; )
        {
            count = await reader.ReadAsync(buffer, ct);
            var lines = (rest + (count == 0 ? "\n" : new string(buffer, 0, count))).Split('\n', '\r');
            rest = lines[^1];
            foreach (var line in lines[..^1].Select(DecodeLine))
                if (line.Split(':', 2, StringSplitOptions.TrimEntries) is var parts && parts is ["data", { Length: > 0 } data])
                    yield return (data, true);
                else if (parts[0] is not ("" or "data" or "event" or "id" or "retry"))
                    plain.Append(line);
            if (rest.Length + plain.Length > LongestEvent)
                throw new ModelServiceException(ModelRefusals.Endless);
        }
        if (plain.Length > 0)
            yield return (plain.ToString(), false);

        // A line holds few characters, which may fit both encodings, so the earlier lines count too.
        string DecodeLine(string line)
        {
            var bytes = Encoding.Latin1.GetBytes(line);
            charset = System.Text.Unicode.Utf8.IsValid(bytes) ? charset : "GBK";
            return EncodedText.ReadResponse(bytes, charset);
        }
    }

    private static string BuildChunk(JsonObject payload, bool streamed)
    {
        var choice = (payload["choices"] as JsonArray)?.FirstOrDefault();
        if ((payload["error"] is JsonObject || choice is null) && ExtractError(payload) is { Length: > 0 } errorText && payload["usage"] is null)
            throw new ModelServiceException(ModelRefusals.FromServiceError(200, errorText), errorText);
        if (choice is null && !streamed)
            throw new ModelServiceException(ModelRefusals.Unreadable);
        var part = FindField(choice, "delta") ?? FindField(choice, "message");
        if (FindText(part, "refusal") is { } refusal)
            throw new ModelServiceException(ModelRefusals.Declined, refusal);
        var finish = FindText(choice, "finish_reason") switch
        {
            null or "null" => streamed ? null : "stop",
            "stop" or "eos" or "eos_token" => "stop",
            "length" => "length",
            "content_filter" or "sensitive" => "content_filter",
            var other => throw new ModelServiceException(ModelRefusals.Cut, $"finish_reason {other}"),
        };
        var delta = new JsonObject { ["content"] = FindText(part, "content") ?? "" };
        if ((FindText(part, "reasoning_content") ?? FindText(part, "reasoning")) is { } reasoning)
            delta["reasoning_content"] = reasoning;
        var chunk = new JsonObject { ["choices"] = new JsonArray(new JsonObject { ["delta"] = delta, ["finish_reason"] = finish }) };
        if (Count("prompt_tokens") is { } input && Count("completion_tokens") is { } output)
            chunk["usage"] = new JsonObject { ["prompt_tokens"] = input, ["completion_tokens"] = output };
        return chunk.ToJsonString();

        int? Count(string name) => FindField(payload["usage"], name) is JsonValue value && value.TryGetValue(out int count) ? count : null;
    }

    // OpenAI nests the error, older vLLM does not, and some send a bare text.
    private static string ExtractError(JsonObject? payload)
    {
        var error = payload?["error"] as JsonObject ?? payload;
        var errorText =
            $"{FindText(error, "code")} {FindText(error, "message") ?? FindText(error, "msg") ?? FindText(error, "error") ?? error?["detail"]?.ToString()}".Trim();
        return errorText[..Math.Min(errorText.Length, 4000)];
    }

    private static JsonNode? FindField(JsonNode? node, string name) => (node as JsonObject)?[name];

    private static string? FindText(JsonNode? node, string name) =>
        FindField(node, name) is JsonValue value && value.TryGetValue(out string? text) && text.Length > 0 ? text : null;

    private static JsonObject? Parse(string json)
    {
        try
        {
            return JsonNode.Parse(json) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
