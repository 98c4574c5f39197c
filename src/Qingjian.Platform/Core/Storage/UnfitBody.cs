namespace Qingjian.Platform.Core.Storage;

/// <summary>A request whose body can be parsed but holds a meaningless value. Its action may still refuse it, with a code that client programs know. The
/// request commits nothing, in any scope: where the action would accept it, or fails on it, the response is 400.</summary>
internal sealed class UnfitBody
{
    private static readonly AsyncLocal<UnfitBody?> Current = new();
    private JsonException? fault;

    /// <summary>Middleware that wraps each request.</summary>
    public static async Task Watch(HttpContext http, RequestDelegate next)
    {
        var body = Current.Value = new();
        try
        {
            await next(http);
        }
        catch (Exception broken) when (body.fault is not null && broken is not (BadHttpRequestException or OperationCanceledException))
        {
            throw body.ToBadRequest();
        }
        finally
        {
            // Work that the request started may outlive it.
            body.fault = null;
        }
    }

    /// <exception cref="JsonException">There is no current request in which to record the fault.</exception>
    public static void Note(JsonException found) => (Current.Value ?? throw found).fault ??= found;

    /// <exception cref="BadHttpRequestException">The current request's body holds a meaningless value.</exception>
    public static void ThrowIfUnfit()
    {
        if (Current.Value is { fault: not null } body)
            throw body.ToBadRequest();
    }

    private BadHttpRequestException ToBadRequest() => new(fault!.Message, fault);
}
