using System.Diagnostics.CodeAnalysis;
using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.EntityFrameworkCore.Query.Internal;

namespace Qingjian.Tests.Fixtures.BothStores;

/// <summary>Where a query takes its rows from.</summary>
/// <param name="OnlyReads">No update, no delete, and no SQL of our own, which may be either.</param>
/// <param name="IsForSqlite">It asks SQLite's catalogue.</param>
[SuppressMessage("Usage", "EF1001", Justification = "Only internal nodes tell the SQL that a query begins with.")]
internal sealed record Roots(bool OnlyReads, bool IsForSqlite)
{
    public static Roots Of(Expression query)
    {
        List<string> written = [];
        new Visitor(root =>
        {
            if (((root as FromSqlQueryRootExpression)?.Sql ?? (root as SqlQueryRootExpression)?.Sql) is { } sql)
                written.Add(sql);
            return root;
        }).Visit(query);
        var changes = query is MethodCallExpression { Method.Name: "ExecuteUpdate" or "ExecuteDelete" };
        return new(!changes && written.Count == 0, written.Exists(sql => sql.Contains("sqlite_", StringComparison.Ordinal)));
    }

    /// <summary>The same query on the tables of another context.</summary>
    public static Expression Moved(Expression query, DbContext to) =>
        new Visitor(root =>
            root is EntityQueryRootExpression { EntityType: var type } table
                ? table.UpdateEntityType(to.Model.FindEntityType(type.Name) ?? to.GetService<IAdHocMapper>().GetOrAddEntityType(type.ClrType))
                : root
        ).Visit(query);

    private sealed class Visitor(Func<QueryRootExpression, Expression> change) : ExpressionVisitor
    {
        protected override Expression VisitExtension(Expression node) => node is QueryRootExpression root ? change(root) : base.VisitExtension(node);
    }
}
