namespace Qingjian.Platform.Core.Http;

/// <summary>Maps endpoints of a group whose handlers are compiled when their first request comes. The framework's own methods of these names compile all
/// handlers before the program answers anything, which takes most of its start. What an endpoint asks and answers is read at the start as before.</summary>
public static class LateHandlers
{
    public static RouteHandlerBuilder MapGet(this RouteGroupBuilder group, string pattern, Delegate handler) => group.Map(HttpMethods.Get, pattern, handler);

    public static RouteHandlerBuilder MapPost(this RouteGroupBuilder group, string pattern, Delegate handler) => group.Map(HttpMethods.Post, pattern, handler);

    public static RouteHandlerBuilder MapPut(this RouteGroupBuilder group, string pattern, Delegate handler) => group.Map(HttpMethods.Put, pattern, handler);

    public static RouteHandlerBuilder MapDelete(this RouteGroupBuilder group, string pattern, Delegate handler) =>
        group.Map(HttpMethods.Delete, pattern, handler);

    public static RouteHandlerBuilder MapMethods(this RouteGroupBuilder group, string pattern, IEnumerable<string> methods, Delegate handler) =>
        RouteHandlerServices.Map(group, pattern, handler, methods, RequestDelegateFactory.InferMetadata, Compile);

    private static RouteHandlerBuilder Map(this RouteGroupBuilder group, string method, string pattern, Delegate handler) =>
        group.MapMethods(pattern, [method], handler);

    private static RequestDelegateResult Compile(Delegate handler, RequestDelegateFactoryOptions options, RequestDelegateMetadataResult? inferred)
    {
        var compiled = new Lazy<RequestDelegate>(() => RequestDelegateFactory.Create(handler, options, inferred).RequestDelegate);
        return new RequestDelegateResult(http => compiled.Value(http), inferred?.EndpointMetadata ?? []);
    }
}
