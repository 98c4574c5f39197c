using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.EntityFrameworkCore.Storage;

#pragma warning disable EF9100 // Experimental: a change of Entity Framework would break the build, and not a query.

namespace Qingjian.Platform.Core.Storage;

/// <summary>Takes the constants of a query's reading code as they are given. Entity Framework also keeps a way to find each of them again, for queries that
/// are compiled with the program, and by itself compiles that way to machine code for a single call.</summary>
internal sealed class GivenConstants(
    ShapedQueryCompilingExpressionVisitorDependencies dependencies,
    RelationalShapedQueryCompilingExpressionVisitorDependencies relational,
    RelationalCommandBuilderDependencies commands
) : RelationalLiftableConstantProcessor(dependencies, relational, commands)
{
    public static void AddTo(DbContextOptionsBuilder builder) => builder.ReplaceService<ILiftableConstantProcessor, GivenConstants>();

    protected override ConstantExpression InlineConstant(LiftableConstantExpression liftableConstant) =>
        Expression.Constant(liftableConstant.OriginalExpression.Value, liftableConstant.Type);
}
