using System.Linq.Expressions;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Lists;

// Adds what the inbox knows to a list of entities with a state machine: the next step of each row, which rows wait for the caller, and which are
// unfinished.
public sealed partial class ListDefinition<T, TRow>
{
    // A source that cuts its own page cannot be narrowed afterwards.
    private static bool HasSteps(Delegate from, IServiceProvider services) =>
        RowId?.PropertyType == typeof(string)
        && Listing.TieBreaker<T>.TextId is not null
        && !IsOwnPage(from.Method.ReturnType)
        && services.GetServices<RowActions>().Any(each => each.Thing == typeof(T));

    private static bool IsOwnPage(Type result) => result == typeof(Page<T>) || (result.GenericTypeArguments is [var inner] && IsOwnPage(inner));

    private static async Task<object?> KeepWaiting(object? found, Delegate from, ListCall call)
    {
        if (!call.OnlyWaiting || !HasSteps(from, call.Services))
            return found;
        var ids = await call.Services.GetRequiredService<INextSteps>().ListWaitingIds(typeof(T), call.Cancellation);
        return found switch
        {
            IQueryable<T> rows => rows.Where(IdField.Is(id => EF.Parameter(ids).Contains(id))),
            IEnumerable<T> entities => entities.IntersectBy(ids, IdField.Compile()),
            _ => found,
        };
    }

    private static async Task<UnfinishedRows<T>?> FindUnfinished(object? found, Delegate from, ListCall call)
    {
        if (!(call.CountsUnfinished || call.IsByDeadline || call.Query.State == UnfinishedRows.Tab) || !HasSteps(from, call.Services))
            return null;
        var isUnderWay = (Expression<Func<T, bool>>)call.Services.GetServices<RowActions>().First(each => each.Thing == typeof(T)).IsUnderWay.Value;
        return new(isUnderWay, await call.Services.GetRequiredService<INextSteps>().ListOpenSteps(typeof(T), call.Cancellation), found is not IQueryable<T>);
    }

    private static string GetRowId(TRow row) => (string)RowId!.GetValue(row)!;

    private async Task<List<RowCells>> BuildCells(IReadOnlyList<TRow> rows, Delegate from, ListCall call)
    {
        var cells = columns.BuildCells(rows);
        if (rows.Count == 0 || !HasSteps(from, call.Services))
            return cells;
        List<string> ids = [.. rows.Select(GetRowId)];
        var steps = await call.Services.GetRequiredService<INextSteps>().Find(ids, call.Cancellation);
        return [.. cells.Zip(ids, (cell, id) => cell with { Next = steps.GetValueOrDefault(id) })];
    }
}
