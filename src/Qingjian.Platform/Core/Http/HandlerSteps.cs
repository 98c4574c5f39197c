using System.Reflection;
using Qingjian.Platform.Core.Storage;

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

    /// <summary>Loads the row before the framework binds the parameters, which then finds it among the request's services.</summary>
    public Task LoadRowThen(HttpContext http, RequestDelegate bindAndRun) => loader is null ? bindAndRun(http) : loader.LoadThen(http, bindAndRun);

    public async ValueTask<object?> RunAround(EndpointFilterInvocationContext call, EndpointFilterDelegate handler)
    {
        // The framework runs filters even after a parameter could not be read.
        if (call.HttpContext.Response.StatusCode >= StatusCodes.Status400BadRequest)
            return await handler(call);
        var services = call.HttpContext.RequestServices;
        if (
            validatedPosition is { } body
            && FormFields.Validate(call.Arguments[body]!, BeijingTime.DayOf(services.GetRequiredService<TimeProvider>().GetUtcNow())) is { } refusal
        )
            return refusal.ToProblem();
        loader?.ExpectVersion(call);
        var result = results.Convert(await handler(call));
        if (result is not ProblemHttpResult)
            foreach (var topic in topics)
                services.GetRequiredService<IPageSignals>().Raise(topic);
        return result;
    }

    private abstract class RowLoader
    {
        public abstract Task LoadThen(HttpContext http, RequestDelegate next);

        public abstract void ExpectVersion(EndpointFilterInvocationContext call);
    }

    private sealed class RowLoader<T>(ParameterInfo parameter) : RowLoader
        where T : class
    {
        private readonly ByIdAttribute byId = parameter.GetCustomAttribute<ByIdAttribute>()!;

        public override async Task LoadThen(HttpContext http, RequestDelegate next)
        {
            var id = (string)http.Request.RouteValues["id"]!;
            var rows = byId.GetDb(http).Set<T>();
            var query = HttpMethods.IsGet(http.Request.Method) ? rows.AsNoTracking() : rows;
            if (await query.FirstOrDefaultAsync(each => EF.Property<string>(each, "Id") == id, http.RequestAborted) is not { } row)
            {
                await Refusal.NotFound.ExecuteAsync(http);
                return;
            }
            http.RequestServices = new ServicesWithRow(http.RequestServices, row);
            await next(http);
        }

        public override void ExpectVersion(EndpointFilterInvocationContext call)
        {
            if (!byId.ChecksVersion)
                return;
            var version = call.Arguments.OfType<IRequest>().Single().Version;
            byId.GetDb(call.HttpContext).ExpectVersion((IVersioned)call.Arguments[parameter.Position]!, version);
        }

        private sealed class ServicesWithRow(IServiceProvider services, T row) : IServiceProvider
        {
            public object? GetService(Type serviceType) => serviceType == typeof(T) ? row : services.GetService(serviceType);
        }
    }
}
