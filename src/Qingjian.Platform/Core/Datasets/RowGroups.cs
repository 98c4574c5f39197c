using System.Linq.Expressions;

namespace Qingjian.Platform.Core.Datasets;

/// <summary>Splits the expression that creates a counted row in two: the columns that the wanted fields need, and the expression that builds these fields from
/// the columns.</summary>
internal sealed class RowGroups
{
    private const long DayMillis = 86_400_000;

    // Instants are stored as milliseconds since 1970. With this added, they count from the first Beijing midnight of the calendar.
    private static readonly long SinceFirstDay = (DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber * DayMillis) + (DayMillis / 3);

    public RowGroups(LambdaExpression counted, RowFields fields)
    {
        var (stored, initialiser) = (counted.Parameters[0], counted.Body as MemberInitExpression);
        var (construction, times) = (initialiser?.NewExpression ?? (NewExpression)counted.Body, Expression.Parameter(typeof(int)));
        var arguments = construction
            .Constructor!.GetParameters()
            .Zip(construction.Arguments, (field, value) => IsWanted(field.Name!) ? value : Expression.Default(value.Type));
        var bindings = (initialiser?.Bindings ?? []).Where(field => IsWanted(field.Member.Name));
        var timesBinding = Expression.Bind(typeof(CountedRow).GetProperty(nameof(CountedRow.Times))!, times);
        var finder = new ColumnFinder(stored);
        var row = finder.Visit(Expression.MemberInit(construction.Update(arguments), bindings.Append(timesBinding)));

        var columns = finder.Columns.Values.ToList();
        Key = Expression.Lambda(columns.Select(column => column.Value).Reverse().Aggregate(MakePair), stored);
        var key = Expression.Parameter(Key.ReturnType);
        var (steps, rest) = (new List<Expression>(), (Expression)key);
        foreach (var (variable, _) in columns[..^1])
        {
            steps.Add(Expression.Assign(variable, Expression.Property(rest, nameof(Pair<,>.First))));
            rest = Expression.Property(rest, nameof(Pair<,>.Rest));
        }
        steps.AddRange([Expression.Assign(columns[^1].Variable, rest), row]);
        Row = Expression.Lambda(Expression.Block(typeof(CountedRow), columns.Select(column => column.Variable), steps), key, times);

        // A query needs something to group by, and every row has an area.
        bool IsWanted(string field) => field == nameof(CountedRow.Division) || fields.Has(field);
    }

    /// <summary>Maps a stored row to the key that the database groups it by.</summary>
    public LambdaExpression Key { get; }

    /// <summary>Maps a group's key and size to the counted row.</summary>
    public LambdaExpression Row { get; }

    private static Expression MakePair(Expression rest, Expression first)
    {
        var pair = typeof(Pair<,>).MakeGenericType(first.Type, rest.Type);
        return Expression.MemberInit(
            Expression.New(pair),
            Expression.Bind(pair.GetProperty(nameof(Pair<,>.First))!, first),
            Expression.Bind(pair.GetProperty(nameof(Pair<,>.Rest))!, rest)
        );
    }

    private static DateOnly? FromDayNumber(long? number) => number is { } known ? DateOnly.FromDayNumber((int)known) : null;

    // Nested, it holds any number of columns.
    private sealed class Pair<TFirst, TRest>
    {
        public required TFirst First { get; init; }
        public required TRest Rest { get; init; }
    }

    // Puts a variable in the place of each column.
    private sealed class ColumnFinder(ParameterExpression stored) : ExpressionVisitor
    {
        public OrderedDictionary<string, (ParameterExpression Variable, Expression Value)> Columns { get; } = [];

        protected override Expression VisitMember(MemberExpression node) =>
            node.Expression == stored ? GetColumnVariable(node.Member.Name, node) : base.VisitMember(node);

        protected override Expression VisitMethodCall(MethodCallExpression node)
        {
            if (node is not { Method.Name: nameof(BeijingTime.DayOf), Arguments: [var given] })
                return base.VisitMethodCall(node);
            var instant = given is MemberExpression { Member.Name: nameof(Nullable<>.Value), Expression: { } nullable } ? nullable : given;
            if (instant is not MemberExpression column || column.Expression != stored)
                return base.VisitMethodCall(node);
            var millis = Expression.Convert(Expression.Convert(column, typeof(object)), typeof(long));
            var number = Expression.Divide(Expression.Add(millis, Expression.Constant(SinceFirstDay)), Expression.Constant(DayMillis));
            var day = GetColumnVariable($"day of {column.Member.Name}", Expression.Convert(number, typeof(long?)));
            return Expression.Convert(Expression.Call(((Delegate)FromDayNumber).Method, day), node.Type);
        }

        private ParameterExpression GetColumnVariable(string name, Expression value)
        {
            Columns.TryAdd(name, (Expression.Variable(value.Type), value));
            return Columns[name].Variable;
        }
    }
}
