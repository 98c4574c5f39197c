using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>Holds back a row that has a value in an unread column which may change its meaning, until a person confirms that the column does not
/// matter.</summary>
internal static class UnreadColumns
{
    private const string NotNeeded = "不影响，不读这一列";

    /// <summary>The columns of a sheet that hold back every row with a value in them. For measurements, that is any unknown column.</summary>
    public static List<Heading> FindBlockingHeadings(SheetLayout sheet, IImportKind kind, IReadOnlyList<TemplateColumn> columns) =>
        [
            .. sheet.Headings.Where(heading => heading.IsOpen && (kind is IExportKind || ImportTable.MayChangeMeaning(heading.Title))),
            .. from heading in sheet.Headings
            join column in columns on heading.Column equals column.Title
            where heading.Unit is null && IsInOtherUnit(sheet, heading, column)
            select heading with
            {
                Title = $"{heading.Title}（多数数值异常偏大，请为该列选定单位）",
            },
        ];

    // Where most figures of a column are impossible in its unit, the few possible ones are in the other unit too.
    private static bool IsInOtherUnit(SheetLayout sheet, Heading heading, TemplateColumn column) =>
        column.Most is { } max
        && Amounts.ExtractUnit(heading.Title).Length == 0
        && sheet.Below.Select(row => UserInput.ReadNumber(row.Cell(heading.At)).Try(out var number, out _) ? number : 0).Where(number => number > 0).ToList()
            is var numbers
        && numbers.FindAll(number => number > max) is var tooLarge
        && tooLarge.Count < numbers.Count
        && 2 * tooLarge.Count > numbers.Count
        && tooLarge.Distinct().Skip(2).Any();

    /// <summary>Wraps a check so that it asks a question for each such unread column. No question is asked for a row that is skipped whatever the
    /// answer.</summary>
    public static CheckRow WithUnreadColumnCheck(this CheckRow check) =>
        async row =>
        {
            var checkedRow = await check(row);
            if (row.Unread is not { } unread || ImportTally.OutcomeOf(checkedRow) == RowOutcome.Known)
                return checkedRow;
            List<CellDoubt> doubts =
            [
                .. unread.Select(heading => new CellDoubt(
                    -1,
                    heading,
                    [NotNeeded],
                    "该列未读取，可能影响各行的含义。如需读取，请在原表上方选定读法；如未显示原表，请重新选择该文件。",
                    row.Settled?.Any(word => word.Column < 0 && word.Typed == heading) == true ? NotNeeded : null
                )),
            ];
            List<CellRemark> faults =
            [
                .. doubts
                    .Where(doubt => doubt.Chosen is null)
                    .Select(doubt => new CellRemark(-1, $"“{doubt.Typed}”列未读取，请选定读法，或确认其不影响各行的含义。")),
            ];
            return checkedRow with
            {
                Doubts = [.. checkedRow.Doubts, .. doubts],
                Faults = [.. checkedRow.Faults, .. faults],
                Take = faults.Count == 0 ? checkedRow.Take : null,
            };
        };
}
