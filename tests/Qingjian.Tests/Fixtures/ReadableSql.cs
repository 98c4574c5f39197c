using System.Collections;
using System.Data.Common;
using System.Text.RegularExpressions;

namespace Qingjian.Tests.Fixtures;

/// <summary>A statement with its values in place, for a person who wants to see its plan. Nothing runs this text.</summary>
internal static class ReadableSql
{
    public static string Of(DbCommand command)
    {
        // In one pass, because a large commit has ten thousand values.
        var values = command.Parameters.Cast<DbParameter>().ToLookup(each => $"@{each.ParameterName.TrimStart('@')}", each => Literal(each.Value));
        return Regex.Replace(command.CommandText, @"@\w+", name => values[name.Value].FirstOrDefault(name.Value));
    }

    private static string Literal(object? value) =>
        value switch
        {
            null or DBNull => "NULL",
            string text => $"'{text}'",
            DateOnly day => $"'{day:O}'",
            IEnumerable many => $"'{{{string.Join(',', many.Cast<object>())}}}'",
            _ => $"{value}",
        };
}
