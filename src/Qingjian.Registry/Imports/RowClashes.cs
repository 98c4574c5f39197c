using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>A row that was handed back as a duplicate of another stays handed back after the other is imported. Checked alone, it would pass as a change to
/// that row's entity.</summary>
internal static partial class RowClashes
{
    // Every kind names the other row by ImportRow.Place.
    [GeneratedRegex("第[0-9]+行")]
    private static partial Regex RowReference { get; }

    /// <summary>Returns the row as it is stored for correction, with its clashes.</summary>
    public static ImportRow KeepClashes(this CheckedRow row) =>
        row
            .Faults.Where(fault => RowReference.IsMatch(fault.Message) && !row.Doubts.Any(doubt => doubt.Chosen is null && doubt.Column == fault.Column))
            .ToList()
            is [_, ..] clashes
            ? row.Row with
            {
                Clashes = clashes,
            }
            : row.Row;

    /// <summary>Wraps a check so that a row keeps the clashes for which it was handed back before.</summary>
    public static CheckRow WithClashes(this CheckRow check) =>
        async row => await check(row) is var one && one.IsGood && row.Clashes is { } clashes ? one with { Faults = clashes, Take = null, Changes = null } : one;
}
