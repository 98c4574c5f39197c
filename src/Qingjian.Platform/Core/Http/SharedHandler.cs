using System.Reflection;

namespace Qingjian.Platform.Core.Http;

/// <summary>Maps the endpoints of a route group, and runs the <see cref="HandlerSteps"/> around each handler that can refuse. Each handler is compiled when its
/// first request comes: the framework's own methods of these names compile all before the program answers anything, which takes most of its start.</summary>
public static class SharedHandler
{
    public static RouteHandlerBuilder MapGet(this RouteGroupBuilder group, string pattern, Delegate handler) =>
        group.MapMethods(pattern, [HttpMethods.Get], handler);

    public static RouteHandlerBuilder MapPost(this RouteGroupBuilder group, string pattern, Delegate handler) =>
        group.MapMethods(pattern, [HttpMethods.Post], handler);

    public static RouteHandlerBuilder MapPut(this RouteGroupBuilder group, string pattern, Delegate handler) =>
        group.MapMethods(pattern, [HttpMethods.Put], handler);

    public static RouteHandlerBuilder MapDelete(this RouteGroupBuilder group, string pattern, Delegate handler) =>
        group.MapMethods(pattern, [HttpMethods.Delete], handler);

    public static RouteHandlerBuilder MapMethods(this RouteGroupBuilder group, string pattern, IEnumerable<string> methods, Delegate handler) =>
        RouteHandlerServices.Map(group, pattern, handler, methods, InferMetadata, CompileLater);

    private static RequestDelegateMetadataResult InferMetadata(MethodInfo handler, RequestDelegateFactoryOptions? options)
    {
        var inferred = RequestDelegateFactory.InferMetadata(handler, options);
        HandlerResults.Find(handler)?.Describe(options!.EndpointBuilder!.Metadata);
        return inferred;
    }

    private static RequestDelegateResult CompileLater(Delegate handler, RequestDelegateFactoryOptions options, RequestDelegateMetadataResult? inferred)
    {
        // What was inferred holds 5 KB of the framework's working state for each endpoint, so it is dropped, and inferred again for those that are called.
        var compiled = new Lazy<RequestDelegate>(() => Compile(handler, options));
        return new RequestDelegateResult(http => compiled.Value(http), inferred?.EndpointMetadata ?? []);
    }

    private static RequestDelegate Compile(Delegate handler, RequestDelegateFactoryOptions options)
    {
        if (HandlerResults.Find(handler.Method) is not { } results)
            return RequestDelegateFactory.Create(handler, options).RequestDelegate;
        var steps = new HandlerSteps(handler.Method, results);
        options.EndpointBuilder!.FilterFactories.Add((_, next) => call => steps.RunAround(call, next));
        var bindAndRun = RequestDelegateFactory.Create(handler, options).RequestDelegate;
        return http =>
        {
            steps.PrepareBinding(http);
            return bindAndRun(http);
        };
    }
}
