using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>
/// Reads the items of a register. An item gives a table of bands for each sentence of its article (before and after an order was defied), for the firm and
/// for its people, and for each kind of figure. Rows with weights or grades are read like a sheet of their own.
/// </summary>
internal static class RegisterReader
{
    private const int LongestText = 500,
        LongestLabel = 16;

    /// <summary>The rows beside one cell of the articles column.</summary>
    /// <param name="Basis">The cell.</param>
    /// <param name="Penalty">What it cites, or else what the cell above it cites.</param>
    /// <param name="Label">The text that distinguishes this part from the first; empty for the first part.</param>
    private sealed record Part(string Basis, List<Citation> Penalty, string Label, List<SheetLine> Lines);

    private sealed record Grade(SheetLine Line, string Text, FineCell Fine);

    public static IEnumerable<ReadSheet> Read(List<RegisterItem> items, string? formula)
    {
        // Two violations under one provision of a law are often a clerical error, and both tables would be offered for the same tier.
        var firstItemByCitation = new Dictionary<string, RegisterItem>();
        foreach (var item in items)
        {
            var parts = SplitParts(item);
            var first =
                parts[0].Penalty is [_, ..] cited && !firstItemByCitation.TryAdd(string.Join('；', cited), item)
                    ? firstItemByCitation[string.Join('；', cited)]
                    : null;
            string[] duplicateNotes = first is null ? [] : [$"与{first.Clause}“{ReadSheet.ShortenName(first.Act)}”引用的条款相同，请核对条、款、项是否有误。"];
            foreach (
                var sheet in item.Head.Fines.Count == 0 ? GridReader.Read(ProvinceSheet.Of(item), formula) : parts.SelectMany(part => ReadTables(item, part))
            )
                yield return sheet with
                {
                    Notes = [.. duplicateNotes, .. sheet.Notes],
                };
        }
    }

    private static List<Part> SplitParts(RegisterItem item)
    {
        var parts = new List<Part>();
        foreach (var line in item.Lines)
        {
            var cell = line.Cell(item.Head.Basis);
            if (parts.Count == 0 || (cell.Length > 0 && cell != parts[^1].Basis))
            {
                var cited = SheetFigures.ParseCitations(item.BasisOf(cell));
                var label =
                    parts.Count == 0 ? ""
                    : cited.Count > 0 ? cited[0].ToString()
                    : string.Concat(cell.Split('，', ',', '；')[0].Take(LongestLabel));
                parts.Add(new(cell, cited.Count == 0 && parts.Count > 0 ? parts[^1].Penalty : cited, label, []));
            }
            parts[^1].Lines.Add(line);
        }
        return parts;
    }

    private static List<ReadSheet> ReadTables(RegisterItem item, Part part)
    {
        var head = item.Head;
        var baseSheet = new ReadSheet(item.Clause, BuildName(item, part.Label))
        {
            Duty = SheetFigures.ParseCitations(item.JoinColumn(head.Duty)),
            Penalty = part.Penalty,
        };
        var fault =
            item.Act.Length == 0 ? "未写明违法行为。被分页拆开的行请合成一行。"
            : part.Penalty.Count == 0 ? "法律依据中未读取到条款，请填写为《法规名称》第×条第×款第×项。"
            : part.Lines.Count > GridReader.MaxRows ? $"一项违法行为不能超过{GridReader.MaxRows}行。"
            : null;
        if (fault is not null)
            return [baseSheet with { Faults = [$"{part.Lines[0].Place}：{fault}"] }];
        var tables = new List<ReadSheet>();
        foreach (var column in head.Fines)
        {
            List<string> notes =
                part.Label.Length > 0 && !part.Basis.Contains('《', StringComparison.Ordinal)
                    ? ["这些行的法律依据未注明条款，按上面各行的条款对应，请核对。"]
                    : [];
            var grades = ReadGrades(head, part, column, notes);
            var byOfPersons = grades.GroupBy(grade => grade.Fine.OfPersons).ToList();
            foreach (var partyGrades in byOfPersons)
            {
                string[] labels = [part.Label, head.Fines.Count > 1 ? head.Line.Cell(column) : "", partyGrades.Key && byOfPersons.Count > 1 ? "对个人" : ""];
                var byFigures = partyGrades.GroupBy(grade => grade.Fine.Read?.Figures).ToList();
                if (ListFaults([.. partyGrades]) is [_, ..] faults)
                    tables.Add(baseSheet with { Name = BuildName(item, labels), Faults = faults });
                else
                    tables.AddRange(
                        byFigures.Select(same =>
                            Table(
                                item,
                                baseSheet with
                                {
                                    Name = BuildName(item, [.. labels, byFigures.Count > 1 ? $"按{same.Key}计" : ""]),
                                    Notes = notes,
                                },
                                [.. same]
                            )
                        )
                    );
            }
        }
        return tables.Count > 0 ? tables : [baseSheet with { Faults = [$"{part.Lines[0].Place}：各行都没有罚款，不是罚款的裁量表，不必导入。"] }];
    }

    private static List<Grade> ReadGrades(RegisterHead head, Part part, int column, List<string> notes)
    {
        var (grades, inheritedCells, cell, grade) = (new List<Grade>(), new string[head.Circumstances.Count], "", "");
        var persons = part.Label.StartsWith('对') && FineCell.MentionsPersons(part.Label);
        foreach (var line in part.Lines)
        {
            // An empty cell before the first filled one belongs to the cell above it.
            var cells = head.Circumstances.ConvertAll(line.Cell);
            var filled = cells.FindIndex(each => each.Length > 0);
            if (filled < 0 && line.Cell(column).Length == 0)
                continue;
            inheritedCells = [.. inheritedCells.Take(Math.Max(filled, 0)), .. cells.Skip(filled)];
            var text = SheetLine.JoinCells(
                inheritedCells.Where((each, at) => head.Circumstances[at] != head.Grade || SheetFigures.ParseGrade(each ?? "") is null)
            );
            var sameGrade = head.Grade >= 0 && cell.Length > 0 && (line.Cell(head.Grade).Length == 0 || line.Cell(head.Grade) == grade);
            if (line.Cell(column).Length == 0 && sameGrade)
                notes.Add($"{line.Place}没有写罚款，按同一{head.Line.Cell(head.Grade)}上一行的罚款读入，请核对。");
            else
                (cell, grade) = (line.Cell(column), line.Cell(head.Grade));
            var fault =
                text.Length == 0 ? "有罚款而没有情节。被分页拆开的行请合成一行。"
                : text.Length > LongestText ? $"情节不能超过{LongestText}个字。"
                : cell.Length == 0 ? "有情节而没有罚款。如与上一行相同，请合并单元格；如不罚款，请填写“/”。"
                : null;
            var fines = fault is null
                ? FineCell.ParseFines(cell, head.Line.Cell(column))
                : [new(FineCell.MentionsPersons(head.Line.Cell(column)), Read: null, fault)];
            if (fines.Count == 0)
                notes.Add($"“{text}”一行没有罚款（{cell}），未列为档次。");
            grades.AddRange(fines.Select(fine => new Grade(line, text, fine with { OfPersons = persons || fine.OfPersons })));
        }
        return grades;
    }

    private static List<string> ListFaults(List<Grade> grades) =>
        [
            .. grades
                .Select(grade =>
                    grade.Fine.Fault is { } fault ? $"{grade.Line.Place}：{fault}"
                    : grades.Find(other => other.Text == grade.Text && other.Fine.Read is not null)!.Fine.Read != grade.Fine.Read
                        ? $"{grade.Line.Place}：情节“{grade.Text}”在上面已有另一个罚款数额。请填写两行的区别。"
                    : null
                )
                .OfType<string>()
                .Take(GridReader.MaxFaults),
        ];

    private static ReadSheet Table(RegisterItem item, ReadSheet sheet, List<Grade> grades)
    {
        var head = item.Head;
        var name = string.Join('、', head.Circumstances.Where(column => column != head.Grade).Select(head.Line.Cell));
        var remark = SheetLine.JoinCells([.. grades.Select(grade => grade.Line.Cell(head.Remark)), item.Below]);
        var bands = grades.Select(grade => (grade.Text, grade.Fine.Read!.Value.Band)).Distinct();
        var writtenFor = new WrittenFor(grades[0].Fine.Read!.Value.Figures, Most: null, grades[0].Fine.OfPersons);
        return sheet with
        {
            Body = SheetBody.BuildBody("bands", remark, writtenFor, [SheetBody.BuildBandFactor(name, bands)]),
            Notes = [.. sheet.Notes, .. SheetRemark.ListWarnings(remark)],
        };
    }

    private static string BuildName(RegisterItem item, params string[] labels) =>
        ReadSheet.ShortenName(item.Act) + (SheetLine.JoinCells(labels) is { Length: > 0 } label ? $"（{label}）" : "");
}
