using System.Reflection;

namespace Qingjian.Platform.Core.Http;

/// <summary>The steps around one handler, in this order: load the row, validate the request, expect the row's version, run the handler, signal the pages,
/// and convert the result. The handler's attributes say which of them apply.</summary>
internal sealed class HandlerSteps
{
    private readonly HandlerResults results;
    private readonly RowLoader? loader;
    private readonly int? validatedPosition;
    private readonly IReadOnlyList<string> topics;

    public HandlerSteps(MethodInfo handler, HandlerResults results)
    {
        var parameters = handler.GetParameters();
        this.results = results;
        if (parameters.SingleOrDefault(each => each.IsDefined(typeof(ByIdAttribute))) is { } row)
            loader = (RowLoader)Activator.CreateInstance(typeof(RowLoader<>).MakeGenericType(row.ParameterType), row)!;
        validatedPosition = parameters.SingleOrDefault(each => each.IsDefined(typeof(ValidatedAttribute)))?.Position;
        topics = handler.GetCustomAttribute<SignalsAttribute>()?.Topics ?? [];
    }

    /// <summary>Runs before the framework binds the handler's parameters.</summary>
    public void PrepareBinding(HttpContext http) => loader?.OfferPlaceholder(http);

    /// <summary>Runs as the endpoint's innermost filter, once the parameters are bound.</summary>
    public async ValueTask<object?> RunAround(EndpointFilterInvocationContext call, EndpointFilterDelegate handler)
    {
        // The framework runs filters even after a parameter could not be read.
        if (call.HttpContext.Response.StatusCode >= StatusCodes.Status400BadRequest)
            return await handler(call);
        if (loader is not null && !await loader.Load(call))
            return Refusal.NotFound.ToProblem();
        if (ValidateRequest(call) is { } refusal)
            return refusal.ToProblem();
        loader?.ExpectVersion(call);
        var result = results.Convert(await handler(call));
        if (result is not ProblemHttpResult)
            foreach (var topic in topics)
                call.HttpContext.RequestServices.GetRequiredService<IPageSignals>().Raise(topic);
        return result;
    }

    private Refusal? ValidateRequest(EndpointFilterInvocationContext call)
    {
        if (validatedPosition is not { } position)
            return null;
        var now = call.HttpContext.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        return FormFields.Validate(call.Arguments[position]!, BeijingTime.DayOf(now));
    }
}
