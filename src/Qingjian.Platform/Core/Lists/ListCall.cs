using System.Reflection;
using System.Runtime.CompilerServices;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Lists;

/// <summary>One request for a list. It calls the methods of the declaration as the framework calls a handler: each parameter is resolved by its type as the
/// query, the filter, the cancellation token, or a service.</summary>
internal sealed class ListCall(ListQuery query, object filter, IServiceProvider services, CancellationToken ct)
{
    // The order by deadline is applied on top of the list's default order, so no source has to know it.
    public ListQuery Query { get; private set; } = query.Sort == UnfinishedRows.Order ? query with { Sort = null } : query;
    public bool IsByDeadline { get; } = query.Sort == UnfinishedRows.Order;
    public CancellationToken Cancellation => ct;
    public IServiceProvider Services => services;

    /// <summary>Only the rows that wait for the caller are asked for.</summary>
    public bool OnlyWaiting { get; init; }

    /// <summary>The caller is a page, which shows the number of unfinished rows beside its other tabs.</summary>
    public bool CountsUnfinished { get; init; }

    public async Task AddRenamedIds()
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
    public Func<object?, object?> Bind(Delegate method, Type? openType)
    {
        var parameters = method.Method.GetParameters();
        var openPosition = openType is null ? -1 : Array.FindIndex(parameters, parameter => parameter.ParameterType.IsAssignableFrom(openType));
        object?[] arguments = [.. parameters.Select((parameter, at) => at == openPosition ? null : ResolveArgument(parameter.ParameterType))];
        var invoker = MethodInvoker.Create(method.Method);
        return first =>
        {
            if (openPosition >= 0)
                arguments[openPosition] = first;
            return invoker.Invoke(method.Target, arguments.AsSpan());
        };
    }

    /// <summary>The value of an <see cref="Outcome{T}"/> or its refusal; anything else as it is.</summary>
    public static object? UnwrapOutcome(object? result) => result is IUnion outcome ? outcome.Value : result;

    private object ResolveArgument(Type type) =>
        type == typeof(ListQuery) ? Query
        : type == typeof(CancellationToken) ? ct
        : type == filter.GetType() ? filter
        : services.GetRequiredService(type);
}
