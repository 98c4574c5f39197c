namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>The rows of one act in a register.</summary>
/// <param name="head">The headings above them.</param>
/// <param name="lawLine">The last line above them that names a law.</param>
internal sealed class RegisterItem(RegisterHead head, string lawLine)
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
            var ownHead = lines.Select(RegisterHead.Of).FirstOrDefault(each => each is not null);
            // A later page may continue without headings.
            var continuesRegister =
                ownHead is null && head is { Fines.Count: > 0 } && !ListReader.IsList(worksheet) && !lines.Exists(ProvinceSheet.CanBeginSheet);
            if ((continuesRegister ? head : ownHead) is { } first && lines.Exists(first.Fits))
                head = ReadLines(lines, continuesRegister ? head : null, items);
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
        head.Basis < 0 ? (SheetFigures.ParseCitations(lawLine).Count > 0 ? lawLine : Below)
        : cell.StartsWith('第') && lawLine.Count(sign => sign == '《') == 1 ? lawLine[..(lawLine.IndexOf('》', StringComparison.Ordinal) + 1)] + cell
        : cell;

    /// <summary>What the rows hold in a column, each text once.</summary>
    public string JoinColumn(int column) => string.Concat(Lines.Select(line => line.Cell(column)).Distinct());

    private static RegisterHead? ReadLines(List<SheetLine> lines, RegisterHead? head, List<RegisterItem> items)
    {
        var (lawLine, firstItemIndex, inRemark, openItem) = ("", items.Count, false, head is null ? null : items.LastOrDefault());
        foreach (var line in lines)
        {
            var (label, text) = (ProvinceSheet.LabelOf(line), string.Concat(line.Cells));
            var isSingleCell = line.Cell(0) == text;
            if (RegisterHead.Of(line) is { } headings)
                (head, firstItemIndex, inRemark) = (headings, inRemark ? items.Count : firstItemIndex, false);
            else if (inRemark = label == "remark" || (inRemark && isSingleCell && !ProvinceSheet.IsHeading(text)))
                items.Skip(firstItemIndex).ToList().ForEach(item => item.Below += ProvinceSheet.StripLabel(line));
            else if (head is null || isSingleCell || label is not null)
                lawLine = label != "duty" && text.Contains('《', StringComparison.Ordinal) ? text : lawLine;
            else
            {
                if (openItem?.IsContinuedBy(line) != true)
                    items.Add(openItem = new(head, lawLine));
                openItem.Lines.Add(line);
            }
        }
        return head;
    }

    // A cell that is empty or repeats the one above is merged with it. A different number does not by itself start a new act, because numbers may count grades
    // as well as acts.
    private bool IsContinuedBy(SheetLine line)
    {
        return IsSameOrEmpty(head.Act) && (IsSameOrEmpty(head.Number) || IsSameOrEmpty(head.Basis));

        bool IsSameOrEmpty(int column) => line.Cell(column).Length == 0 || line.Cell(column) == Lines[0].Cell(column);
    }
}
