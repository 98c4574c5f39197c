using System.Collections.Immutable;
using System.Linq.Expressions;
using System.Reflection;

namespace Qingjian.Platform.Core.Datasets;

/// <summary>The fields of counted rows that a query reads. Rows that agree in these fields need not be distinguished.</summary>
public sealed class RowFields
{
    private readonly ImmutableHashSet<string>? names;

    private RowFields(ImmutableHashSet<string>? names) => this.names = names;

    /// <summary>Every field: the rows are read one by one.</summary>
    public static RowFields All { get; } = new(null);

    /// <summary>Whether it is <see cref="All"/>.</summary>
    public bool IsAll => names is null;

    /// <summary>Some properties by name.</summary>
    public static RowFields Named(params string[] names) => new([.. names]);

    /// <summary>The fields that an expression reads from its row. This is all fields where it passes the row on, or reads a calculated property.</summary>
    public static RowFields ReadBy(LambdaExpression expression)
    {
        var finder = new Finder(expression.Parameters[0]);
        finder.Visit(expression.Body);
        return finder.Found;
    }

    /// <summary>These and some others.</summary>
    public RowFields Union(RowFields more) => names is null || more.names is null ? All : new(names.Union(more.names));

    /// <summary>Whether each of some fields is among these.</summary>
    public bool Covers(RowFields other) => names is null || (other.names is not null && names.IsSupersetOf(other.names));

    /// <summary>Whether a property is among these.</summary>
    public bool Has(string name) => names?.Contains(name) != false;

    private sealed class Finder(ParameterExpression row) : ExpressionVisitor
    {
        public RowFields Found { get; private set; } = Named();

        protected override Expression VisitMember(MemberExpression node)
        {
            if (node.Expression != row || node.Member is not PropertyInfo { CanWrite: true })
                return base.VisitMember(node);
            Found = Found.Union(Named(node.Member.Name));
            return node;
        }

        protected override Expression VisitParameter(ParameterExpression node)
        {
            Found = node == row ? All : Found;
            return node;
        }
    }
}

/// <summary>An expression over the rows of one dataset. It is compiled when it is first used.</summary>
internal sealed class RowExpression<TRow, TValue>(Expression<Func<TRow, TValue>> expression)
    where TRow : CountedRow
{
    private Func<TRow, TValue>? compiled;

    public RowFields Reads { get; } = RowFields.ReadBy(expression);

    public TValue Evaluate(CountedRow row) => (compiled ??= expression.Compile())((TRow)row);
}
