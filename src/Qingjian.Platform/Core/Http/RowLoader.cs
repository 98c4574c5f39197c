using System.Reflection;
using System.Runtime.CompilerServices;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>Supplies the handler's parameter that is marked with <see cref="ByIdAttribute"/>. The framework binds it as a service, to a placeholder. The
/// row replaces that once all other parameters are bound, so a malformed request costs no query.</summary>
internal abstract class RowLoader
{
    public abstract void OfferPlaceholder(HttpContext http);

    /// <summary>Puts the row among the handler's arguments. Returns false if the caller may see no row with the route's id.</summary>
    public abstract Task<bool> Load(EndpointFilterInvocationContext call);

    public abstract void ExpectVersion(EndpointFilterInvocationContext call);
}

internal sealed class RowLoader<T>(ParameterInfo parameter) : RowLoader
    where T : class
{
    private static readonly object Placeholder = RuntimeHelpers.GetUninitializedObject(typeof(T));

    private readonly ByIdAttribute byId = parameter.GetCustomAttribute<ByIdAttribute>()!;

    public override void OfferPlaceholder(HttpContext http) => http.RequestServices = new ServicesWithPlaceholder(http.RequestServices);

    public override async Task<bool> Load(EndpointFilterInvocationContext call)
    {
        var http = call.HttpContext;
        var id = (string)http.Request.RouteValues["id"]!;
        var rows = byId.GetDb(http).Set<T>();
        var query = HttpMethods.IsGet(http.Request.Method) ? rows.AsNoTracking() : rows;
        if (await query.FirstOrDefaultAsync(each => EF.Property<string>(each, "Id") == id, http.RequestAborted) is not { } row)
            return false;
        call.Arguments[parameter.Position] = row;
        return true;
    }

    public override void ExpectVersion(EndpointFilterInvocationContext call)
    {
        if (!byId.ChecksVersion)
            return;
        var version = call.Arguments.OfType<IRequest>().Single().Version;
        byId.GetDb(call.HttpContext).ExpectVersion(call.GetArgument<IVersioned>(parameter.Position), version);
    }

    private sealed class ServicesWithPlaceholder(IServiceProvider services) : IServiceProvider
    {
        public object? GetService(Type serviceType) => serviceType == typeof(T) ? Placeholder : services.GetService(serviceType);
    }
}
