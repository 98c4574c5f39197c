namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>The rows of one act in a register.</summary>
/// <param name="head">The headings above them.</param>
/// <param name="above">The last line above them that names a law.</param>
internal sealed class RegisterItem(RegisterHead head, string above)
{
    public RegisterHead Head => head;
    public List<SheetLine> Lines { get; } = [];

    /// <summary>The remark below the register.</summary>
    public string Below { get; private set; } = "";

    /// <summary>序号2-6; empty where the rows have no number.</summary>
    public string Clause => Lines[0].Cell(head.Number) is { Length: > 0 } number ? $"序号{number}" : "";

    public string Act => Lines[0].Cell(head.Act);

    /// <summary>The items of all registers in a workbook, and the worksheets that hold none.</summary>
    public static (List<RegisterItem> Items, List<SheetTable> Others) Split(IEnumerable<SheetTable> worksheets)
    {
        var (items, others, head) = (new List<RegisterItem>(), new List<SheetTable>(), (RegisterHead?)null);
        foreach (var worksheet in worksheets)
        {
            var lines = SheetLine.Of(worksheet).ToList();
            var own = lines.Select(RegisterHead.Of).FirstOrDefault(each => each is not null);
            // A later page may continue without headings.
            var goesOn = own is null && head is { Fines.Count: > 0 } && !ListReader.IsList(worksheet) && !lines.Exists(ProvinceSheet.Begins);
            if ((goesOn ? head : own) is { } first && lines.Exists(first.Fits))
                head = Take(lines, goesOn ? head : null, items);
            else
            {
                others.Add(worksheet);
                head = null;
            }
        }
        return (items, others);
    }

    /// <summary>The text of a cell in the articles column, with the law from the title added if the cell names only the article.</summary>
    public string BasisOf(string cell) =>
        head.Basis < 0 ? (SheetFigures.Cited(above).Count > 0 ? above : Below)
        : cell.StartsWith('第') && above.Count(sign => sign == '《') == 1 ? above[..(above.IndexOf('》', StringComparison.Ordinal) + 1)] + cell
        : cell;

    /// <summary>What the rows hold in a column, each text once.</summary>
    public string Joined(int column) => string.Concat(Lines.Select(line => line.Cell(column)).Distinct());

    private static RegisterHead? Take(List<SheetLine> lines, RegisterHead? head, List<RegisterItem> items)
    {
        var (above, since, inRemark, open) = ("", items.Count, false, head is null ? null : items.LastOrDefault());
        foreach (var line in lines)
        {
            var (label, text) = (ProvinceSheet.LabelOf(line), string.Concat(line.Cells));
            var alone = line.Cell(0) == text;
            if (RegisterHead.Of(line) is { } headings)
                (head, since, inRemark) = (headings, inRemark ? items.Count : since, false);
            else if (inRemark = label == "remark" || (inRemark && alone && !ProvinceSheet.IsHeading(text)))
                items.Skip(since).ToList().ForEach(item => item.Below += ProvinceSheet.Words(line));
            else if (head is null || alone || label is not null)
                above = label != "duty" && text.Contains('《', StringComparison.Ordinal) ? text : above;
            else
            {
                if (open?.GoesOn(line) != true)
                    items.Add(open = new(head, above));
                open.Lines.Add(line);
            }
        }
        return head;
    }

    // A cell that is empty or repeats the one above is merged with it. A different number does not by itself start a new act, because numbers may count grades
    // as well as acts.
    private bool GoesOn(SheetLine line)
    {
        return Same(head.Act) && (Same(head.Number) || Same(head.Basis));

        bool Same(int column) => line.Cell(column).Length == 0 || line.Cell(column) == Lines[0].Cell(column);
    }
}
