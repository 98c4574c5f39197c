using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Collects the tables that are read while one shared answer is computed.</summary>
/// <param name="personId">Who asks.</param>
internal sealed partial class TableReads(string personId)
{
    private static readonly AsyncLocal<TableReads?> CurrentReads = new();
    private readonly HashSet<string> tables = new(StringComparer.Ordinal);

    /// <summary>The collector of the answer that is being computed. It lasts until the asynchronous method that sets it ends.</summary>
    public static TableReads? Current
    {
        get => CurrentReads.Value;
        set => CurrentReads.Value = value;
    }

    public string PersonId => personId;

    /// <summary>The person reads no sealed case, so the filter of seals does not name him.</summary>
    public bool WithoutSeals { get; init; }

    /// <summary>Being a guest makes no difference to the rows that are asked for, so the filter of guests does not name him.</summary>
    public bool WithoutGuests { get; init; }

    /// <summary>A query has named the person, so the answer may be his alone.</summary>
    public bool Personal { get; set; }

    public IReadOnlyCollection<string> Tables => tables;

    /// <summary>The tables and views of a query, each as often as it is read.</summary>
    public static IEnumerable<string> FindTableNames(string sql) => TableNamePattern().Matches(sql).Select(read => read.Groups[1].Value);

    public void Add(IEnumerable<string> more)
    {
        lock (tables)
            tables.UnionWith(more);
    }

    /// <summary>Whether the text or a value of a command holds the id of the person.</summary>
    public bool IsNamedBy(DbCommand command) =>
        MentionsPerson(command.CommandText) || command.Parameters.Cast<DbParameter>().Any(each => MentionsPerson(each.Value));

    private bool MentionsPerson(object? value) =>
        value is string text
            ? text.Replace("\\", "", StringComparison.Ordinal).Contains(personId, StringComparison.OrdinalIgnoreCase)
            : value is IEnumerable<string?> many && many.Any(MentionsPerson);

    [GeneratedRegex("""\b(?:FROM|JOIN)\s+"?([a-z]\w+)""")]
    private static partial Regex TableNamePattern();

    /// <summary>Adds what each query of a module reads.</summary>
    internal sealed class ReadInterceptor : IDbCommandInterceptor
    {
        public static ReadInterceptor Instance { get; } = new();

        public DbCommand CommandInitialized(CommandEndEventData eventData, DbCommand result)
        {
            if (Current is { } reads)
            {
                reads.Add(FindTableNames(result.CommandText));
                if (reads.IsNamedBy(result))
                    reads.Personal = true;
            }
            return result;
        }
    }
}

/// <summary>Names the tables behind a view that queries read. Register one for each view, as a singleton.</summary>
/// <param name="View">Its name in the database.</param>
/// <param name="Tables">A write to one of these tables may change the view.</param>
public sealed record ViewOver(string View, params string[] Tables);
