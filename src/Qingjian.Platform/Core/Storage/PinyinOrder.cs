using System.Linq.Expressions;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Query.SqlExpressions;
using SQLitePCL;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Sorts texts by their bytes in GB 18030, where the 3,755 common characters are in pinyin order and the others come before and after them. No ICU
/// collation is available on every server, and SQLite has none.</summary>
internal static class PinyinOrder
{
    private const string FunctionName = "pinyin_order";

    private static readonly Encoding Gb18030 = CodePagesEncodingProvider.Instance.GetEncoding("GB18030")!;

    /// <summary>Makes an order sort by pinyin if its key is a text; returns any other order unchanged.</summary>
    public static Expression<Func<T, object?>> ApplyTo<T>(Expression<Func<T, object?>> order) =>
        (order.Body is UnaryExpression { NodeType: ExpressionType.Convert } widened ? widened.Operand : order.Body) is var key && key.Type == typeof(string)
            ? Expression.Lambda<Func<T, object?>>(Expression.Call(((Delegate)ToSortKey).Method, key), order.Parameters)
            : order;

    public static void Map(ModelBuilder model) =>
        model
            .HasDbFunction(((Delegate)ToSortKey).Method)
            .HasTranslation(arguments => new SqlFunctionExpression(FunctionName, arguments, nullable: true, [true], typeof(string), arguments[0].TypeMapping));

    /// <summary>The function stays registered on the native connection. PostgreSQL gets it from a migration.</summary>
    public static void AddTo(SqliteConnection connection) =>
        raw.sqlite3_create_function(connection.Handle, FunctionName, 1, raw.SQLITE_DETERMINISTIC, null, (context, _, arguments) =>
            raw.sqlite3_result_text(context, ToSortKey(raw.sqlite3_value_text(arguments[0]).utf8_to_string()))
        );

    private static string? ToSortKey(string? text) => text is null ? null : Convert.ToHexStringLower(Gb18030.GetBytes(text));
}
