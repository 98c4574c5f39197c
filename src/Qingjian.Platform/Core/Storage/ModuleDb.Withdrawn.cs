using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore.Query;

namespace Qingjian.Platform.Core.Storage;

/// <summary>An entity that can be withdrawn as entered by mistake. From then on no query finds it, except those of its own page.</summary>
public interface IWithdrawable;

/// <summary>Marks an entity as withdrawn. The entity's own row stays.</summary>
public sealed class Withdrawal
{
    /// <summary>The state label of a withdrawn entity in lists of all kinds.</summary>
    public const string Word = "已撤回";

    /// <summary>Id of the entity.</summary>
    public required string Id { get; init; }

    /// <summary>When it was withdrawn.</summary>
    public DateTimeOffset At { get; init; }
}

// Hides entities that were entered by mistake, so that no list, count or deadline finds them.
public abstract partial class ModuleDb
{
    // Read by the query filters at each query.
    internal string? OpenedId => caller.OpenedId;

    /// <summary>The marks of withdrawn entities, for a query that ignores the filters.</summary>
    public DbSet<Withdrawal> Withdrawals => Set<Withdrawal>();

    // The page of a withdrawn entity also finds what was withdrawn with it.
    private LambdaExpression? ExcludeWithdrawn(Type entity, LambdaExpression? scope)
    {
        if (!typeof(IWithdrawable).IsAssignableFrom(entity))
            return scope;
        Expression<Func<string, bool>> isVisible = id =>
            !Withdrawals.Select(mark => mark.Id).Contains(id) || (!IsAbsent(OpenedId) && Withdrawals.Any(mark => mark.Id == OpenedId));
        var row = scope?.Parameters[0] ?? Expression.Parameter(entity, "row");
        var body = ReplacingExpressionVisitor.Replace(isVisible.Parameters[0], Expression.Property(row, nameof(Withdrawal.Id)), isVisible.Body);
        return Expression.Lambda(scope is null ? body : Expression.AndAlso(scope.Body, body), row);
    }
}
