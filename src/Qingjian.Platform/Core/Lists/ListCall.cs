using System.Reflection;
using System.Runtime.CompilerServices;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Lists;

/// <summary>One request for a list. It calls the methods of the declaration as the framework calls a handler: each parameter is resolved by its type as the
/// query, the filter, the cancellation token, or a service.</summary>
internal sealed class ListCall(ListQuery query, object filter, IServiceProvider services, CancellationToken ct)
{
    public ListQuery Query { get; private set; } = query;
    public CancellationToken Stop => ct;

    public async Task FindRenamed()
    {
        if (Query.Text is not null && services.GetService<IEnterpriseNames>() is { } names)
            Query = await Query.WithRenamed(names, ct);
    }

    /// <summary>Calls a method and waits for its result.</summary>
    /// <param name="method">Returns a value, or a task of one.</param>
    /// <param name="first">Passed to the parameter whose type it fits; null for none.</param>
    public async Task<object?> Call(Delegate method, object? first = null)
    {
        var result = Bind(method, first?.GetType())(first);
        if (result is not Task task)
            return result;
        await task;
        return method.Method.ReturnType.GetProperty(nameof(Task<>.Result))!.GetValue(task);
    }

    /// <summary>Binds all arguments of a method except the one of the given type, so that the method can be called once per row.</summary>
    public Func<object?, object?> Bind(Delegate method, Type? given)
    {
        var parameters = method.Method.GetParameters();
        var open = given is null ? -1 : Array.FindIndex(parameters, parameter => parameter.ParameterType.IsAssignableFrom(given));
        object?[] arguments = [.. parameters.Select((parameter, at) => at == open ? null : Argument(parameter.ParameterType))];
        var invoker = MethodInvoker.Create(method.Method);
        return first =>
        {
            if (open >= 0)
                arguments[open] = first;
            return invoker.Invoke(method.Target, arguments.AsSpan());
        };
    }

    /// <summary>The value of an <see cref="Outcome{T}"/> or its refusal; anything else as it is.</summary>
    public static object? Opened(object? result) => result is IUnion outcome ? outcome.Value : result;

    private object Argument(Type type) =>
        type == typeof(ListQuery) ? Query
        : type == typeof(CancellationToken) ? ct
        : type == filter.GetType() ? filter
        : services.GetRequiredService(type);
}
