namespace Qingjian.Platform.Core.Storage;

/// <summary>A request whose body can be read, but holds a value that stands for nothing. Its act may still refuse it, by a code that programs know. It commits
/// nothing, in any scope: where the act would take it, or breaks on it, the answer is 400.</summary>
internal sealed class UnfitBody
{
    private static readonly AsyncLocal<UnfitBody?> Present = new();
    private JsonException? fault;

    /// <summary>Stands around each request.</summary>
    public static async Task Watch(HttpContext http, RequestDelegate next)
    {
        var body = Present.Value = new();
        try
        {
            await next(http);
        }
        catch (Exception broken) when (body.fault is not null && broken is not (BadHttpRequestException or OperationCanceledException))
        {
            throw body.Refusal();
        }
        finally
        {
            // Work that the request set going may outlive it.
            body.fault = null;
        }
    }

    /// <exception cref="JsonException">There is no request to remember it.</exception>
    public static void Note(JsonException found) => (Present.Value ?? throw found).fault ??= found;

    /// <exception cref="BadHttpRequestException">The present request has such a body.</exception>
    public static void BarCommit()
    {
        if (Present.Value is { fault: not null } body)
            throw body.Refusal();
    }

    private BadHttpRequestException Refusal() => new(fault!.Message, fault);
}
